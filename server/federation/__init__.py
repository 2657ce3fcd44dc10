"""Traffic between installations: `cell` sends and polls, `committee` receives and answers."""

"""The roster over the years: proposed changes, handing over, party groups and reminders."""

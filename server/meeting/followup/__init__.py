"""What follows from a cell's sessions: open tasks, petitions and their answers, the calendar."""

"""The month of a cell's secretary: its tasks, and what needs attention."""

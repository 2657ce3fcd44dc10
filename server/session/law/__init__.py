"""Session law: every command, who may give it and when, and the events that it produces."""

"""Pure logic of a meeting: event log, minutes, rules of procedure and screen views."""

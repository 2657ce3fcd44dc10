"""The running session: takes commands, appends to the log, updates sockets and the media engine."""

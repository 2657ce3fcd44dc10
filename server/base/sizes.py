"""The unit of limits on files and memory."""

MB = 1024 * 1024  # bytes

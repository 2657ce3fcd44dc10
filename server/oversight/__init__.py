"""The upper committee's work: dashboard, session checks, statistics, messages, exports."""

"""The record of a session: the one source of the figures in documents and summaries. Pure."""

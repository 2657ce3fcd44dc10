"""The event log: event types, the hash chain, and the state that the events fold into."""

"""The database, the blob store, and the tables and queries that several features share."""

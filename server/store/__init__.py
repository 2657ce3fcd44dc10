"""The database and the blob store. No other package imports SQLAlchemy."""

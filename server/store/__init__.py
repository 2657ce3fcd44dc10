"""Tables and queries, a file for each area: the only place that knows SQLAlchemy."""

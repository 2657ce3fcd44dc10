"""A Party body's monthly statistics, and the signed monthly summary that it sends upwards."""

"""What the application uses as well: care of connections, who may read figures, overload."""

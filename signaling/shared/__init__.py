"""Code shared by the engine, the application and the recorder: the settings reader, connection
limits, metrics authentication and overload tracking."""

"""Code shared by the media engine, the application and the recorder."""

"""The settings of single areas; `server.config` reads and combines them."""

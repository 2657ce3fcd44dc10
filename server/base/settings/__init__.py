"""Settings grouped by feature; `server.config` reads and combines them."""

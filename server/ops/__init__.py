"""Running an installation: set-up, process supervision, monitoring, backups and upgrades."""

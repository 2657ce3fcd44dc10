"""Running for years: the installation's condition, alarms, backups, upgrades, keys."""

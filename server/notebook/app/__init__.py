"""The installed app: a device's push subscription, and what it may keep for offline reading."""

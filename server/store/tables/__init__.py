"""The tables that several features share. Other tables are in a feature's `tables.py`."""

"""Cells, their members and roles, and the rulings of bodies."""

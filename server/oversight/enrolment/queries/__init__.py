"""Queries for enrolling members' devices at the committee."""

"""Queries for sign-in, second factors and account recovery."""

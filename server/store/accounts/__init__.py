"""Queries for people, accounts, sign-ins, permissions, messages and access logs."""

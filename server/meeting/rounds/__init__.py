"""Rounds of party groups: who meets in which group, the month, and the summary."""

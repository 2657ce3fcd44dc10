"""The voting rules of a Party cell as pure functions: who counts, what passes, which ballots are
valid.

Nothing here reads a clock, a socket, a disk or a random source.
"""

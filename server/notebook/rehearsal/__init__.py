"""Rehearsals: practice sessions on the real screens, which have no effect and are deleted."""

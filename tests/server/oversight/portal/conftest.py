"""Fixtures: a paired cell installation and committee installation."""

from tests.support.peers import cell_side, committee, pair

__all__ = ["cell_side", "committee", "pair"]

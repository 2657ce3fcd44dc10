"""A cell with the members of the session tests' roster, and its committee."""

from tests.support.peers import cell_side, committee, pair

__all__ = ["cell_side", "committee", "pair"]

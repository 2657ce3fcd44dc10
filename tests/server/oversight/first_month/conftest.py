"""A cell and its committee."""

from tests.support.peers import cell_side, committee, pair

__all__ = ["cell_side", "committee", "pair"]

"""Fixtures: a cell's installation paired with its committee's."""

from tests.support.peers import cell_side, committee, pair

__all__ = ["cell_side", "committee", "pair"]

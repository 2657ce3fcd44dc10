"""Fixtures: a cell's installation and its committee's, running and paired."""

from tests.support.peers import cell_side, committee, pair, province

__all__ = ["cell_side", "committee", "pair", "province"]

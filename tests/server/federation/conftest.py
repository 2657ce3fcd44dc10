"""A cell's installation and its upper committee's, running and enrolled."""

from tests.support.peers import cell_side, committee, pair, province

__all__ = ["cell_side", "committee", "pair", "province"]

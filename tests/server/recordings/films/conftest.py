"""Fixtures: a paired cell and committee, and real media files."""

from tests.support.peers import cell_side, committee, pair
from tests.support.recorded import media

__all__ = ["cell_side", "committee", "media", "pair"]

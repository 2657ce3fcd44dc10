"""A sealed recording with the recorder's true statements, reported to the upper committee."""

from tests.support.peers import cell_side, committee, pair

__all__ = ["cell_side", "committee", "pair"]

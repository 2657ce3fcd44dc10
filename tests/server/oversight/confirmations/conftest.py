"""A committee with a real mail server, and a cell that reports to it."""

from tests.server.oversight.confirmations.mailing import committee, office
from tests.support.peers import cell_side, pair

__all__ = ["cell_side", "committee", "office", "pair"]

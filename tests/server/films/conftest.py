"""The two installations of the submission tests, and real media."""

from tests.server.recordings.conftest import media
from tests.server.submission.conftest import cell_side, committee, pair

__all__ = ["cell_side", "committee", "media", "pair"]

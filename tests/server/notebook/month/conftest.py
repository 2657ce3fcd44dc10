"""The cell of the convening tests."""

from tests.server.meeting.convening.conftest import cell

__all__ = ["cell"]

"""Logs exceptions from the handlers of packets.

An exception costs only the packet that raised it. Every loop over a batch catches it, calls
`report` and continues, because the other packets belong to other clients and to the recorder.
"""

import logging
import traceback

log = logging.getLogger(__name__)

_reported: set[tuple[type, str, int]] = set()


def report(error: Exception) -> None:
    """Logs an exception once for each line that raises it, so that no client can fill the log."""
    *_, (frame, line) = traceback.walk_tb(error.__traceback__)
    origin = type(error), frame.f_code.co_filename, line
    if origin not in _reported:
        _reported.add(origin)
        log.error("a media packet could not be handled", exc_info=error)

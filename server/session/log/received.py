"""Reads a received log as entries for the session law, with the verifier's parser."""

from collections.abc import Iterator
from functools import lru_cache

from server.session.log.chain import Entry
from server.session.log.events import Convened
from server.verify.chain import malformed_field, parse_content, parse_line
from server.verify.malformed import Malformed
from server.verify.source import lines_of


def iter_log_entries(log: bytes) -> Iterator[Entry]:
    """Yields a log's entries without verifying their hashes. Raises Malformed at a bad one."""
    return map(_parse_entry, lines_of(log))


@lru_cache(maxsize=2)  # several checks of one report need them
def parse_log_entries(log: bytes) -> tuple[Entry, ...]:
    """Returns a log's entries without verifying their hashes. Raises Malformed."""
    return tuple(iter_log_entries(log))


def convened_of(log: bytes) -> Convened:
    """Parses the log's first entry. Raises one of `DATA_ERRORS`."""
    event = _parse_entry(log.partition(b"\n")[0]).logged().event
    if not isinstance(event, Convened):
        raise Malformed(f"the log begins with {event.TYPE}")
    return event


def _parse_entry(line: bytes) -> Entry:
    row = parse_line(line)
    if (field := malformed_field(row["type"], parse_content(row))) is not None:
        raise Malformed(f"entry {row['seq']} at {field}")
    return Entry(**row)

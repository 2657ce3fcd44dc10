"""Hash chain validation of log headers received from another installation."""

from collections.abc import Sequence
from typing import Any

from voting.errors import VotingError
from voting.signing import statement_hash

FIELDS = frozenset({"session", "seq", "prev", "type", "time", "actor", "payload_hash", "hash"})
GENESIS = "0" * 64


class BadHeaders(Exception):
    """Log headers are malformed or do not form a chain. `seq` is the first invalid one."""

    def __init__(self, seq: int) -> None:
        super().__init__(f"header {seq}")
        self.seq = seq


def check_hash_chain(session: str, headers: Sequence[dict[str, Any]]) -> None:
    """Raises BadHeaders unless each header's hash is correct and links to the previous one."""
    previous_header: dict[str, Any] | None = None
    for index, header in enumerate(headers):
        expected_seq = previous_header["seq"] + 1 if previous_header else header.get("seq", 0)
        if not _is_well_formed(session, header) or header["seq"] != expected_seq:
            raise BadHeaders(expected_seq if isinstance(expected_seq, int) else index)
        if previous_header is not None and header["prev"] != previous_header["hash"]:
            raise BadHeaders(expected_seq)
        if expected_seq == 1 and header["prev"] != GENESIS:
            raise BadHeaders(expected_seq)
        previous_header = header


def _is_well_formed(session: str, header: dict[str, Any]) -> bool:
    if set(header) != FIELDS or header["session"] != session:
        return False
    if type(header["seq"]) is not int or header["seq"] < 1:
        return False
    content = {name: value for name, value in header.items() if name != "hash"}
    try:
        return bool(statement_hash(content) == header["hash"])
    except VotingError:
        return False

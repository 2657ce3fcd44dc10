"""Signs officers' decisions on reports, and detects database rows that contradict them."""

import json
from dataclasses import asdict, dataclass, replace
from datetime import datetime
from typing import Any

from server.accounts.access import queries as access_log
from server.base.keys import Keyring
from server.base.times import from_text, to_millisecond, to_text
from server.federation.queries import holdings, own_records
from server.federation.tables import SignedDecision
from server.store.accounts import accounts
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import peers, verdicts
from server.store.tables.oversight import InboxRow, ReviewState
from server.verify.malformed import DATA_ERRORS
from voting.signing import PublicKey


@dataclass(frozen=True, slots=True)
class Decision:
    state: ReviewState = "received"
    note: str = ""
    account: str | None = None
    at: datetime | None = None
    name: str = ""  # of the officer, at that time

    def columns(self) -> dict[str, object]:
        who = {"reviewed_by": self.account, "reviewed_at": self.at}
        return {"state": self.state, "review_note": self.note, **who}

    def is_in(self, row: InboxRow) -> bool:
        at = row.reviewed_at and to_millisecond(row.reviewed_at)
        stored = row.state, row.review_note, row.reviewed_by, at
        return stored == (self.state, self.note, self.account, self.at)


def sign_decision(conn: Connection, keys: Keyring, report: InboxRow) -> None:
    """Signs the officer's review that this transaction has written to the report's inbox row."""
    row = peers.inbox_row(conn, report.peer_id, report.session_id)
    assert row is not None
    assert row.reviewed_at is not None
    statement = {
        "purpose": "report-decision",
        "session": row.session_id,
        "sha256": row.sha256,
        "state": row.state,
        "note": row.review_note,
        "reviewed_at": to_text(row.reviewed_at),
        "account": row.reviewed_by,
        "name": access_log.name_of(conn, row.reviewed_by or ""),
    }
    signed_decision = SignedDecision(
        row.session_id,
        row.sha256,
        json.dumps(statement),
        keys.seal.key_id,
        keys.seal.sign(statement),
    )
    replaced = own_records.decision(conn, row.session_id, row.sha256)
    if replaced and replaced.signature:
        peers.save_former_decision(conn, asdict(replaced))
    own_records.put_decision(conn, signed_decision)


def signed_decision(conn: Connection, keys: Keyring, row: InboxRow) -> Decision | None:
    """Returns a report's verified review; None if it predates signing or its key is lost.

    A missing or invalid signature counts as "not decided".
    """
    stored = own_records.decision(conn, row.session_id, row.sha256)
    if stored is None:
        return Decision()
    key = next((key for key in keys.public_keys if key.key_id == stored.key_id), None)
    if key is None:
        return None
    record = verified_record(stored, key)
    if record is None:
        return Decision()
    at = from_text(record["reviewed_at"])
    return Decision(record["state"], record["note"], record["account"], at, record["name"])


def verified_record(stored: SignedDecision, key: PublicKey) -> dict[str, Any] | None:
    """Returns a stored decision's statement, or None unless the key signed it for that report."""
    try:
        record: dict[str, Any] = json.loads(stored.body)
        about = record["purpose"], record["session"], record["sha256"]
        is_signed = key.verify(record, stored.signature)
    except DATA_ERRORS:
        return None
    is_about_report = about == ("report-decision", stored.session_id, stored.sha256)
    return record if is_signed and is_about_report else None


async def with_signed_decision[Report: InboxRow](services: CoreServices, row: Report) -> Report:
    """Returns a received report's row, repaired if it contradicts the officer's signed decision."""
    signed = await services.database.read(signed_decision, services.keys, row)
    if signed is None or signed.is_in(row):
        return row
    valid = await services.database.write(repair_decision, services.keys, row, services.clock())
    return replace(row, **valid.columns()) if valid else row  # type: ignore[arg-type]


def repair_decision(
    conn: Connection, keys: Keyring, report: InboxRow, now: datetime
) -> Decision | None:
    """Resets a report's row to the officer's signed decision, and records any mismatch.

    The row is locked, since an officer may just have decided.
    """
    row = peers.inbox_row(conn, report.peer_id, report.session_id, lock=True)
    signed = signed_decision(conn, keys, report)
    if row and signed and row.sha256 == report.sha256 and not signed.is_in(row):
        holdings.restore(conn, row, signed.columns())
        record_fault(conn, row, "decision", now)
    return signed


def record_fault(conn: Connection, row: InboxRow, part: own_records.Part, now: datetime) -> None:
    """Permanently records a database inconsistency for a session, and notifies administrators.

    Nobody is notified of access log entries lost through a known restore.
    """
    if not own_records.add_fault(conn, row.session_id, part, now):
        return
    verdicts.mark_stale(conn, row.peer_id, row.session_id)
    if part != "access_restored":
        followed = peers.followed_row(conn, row.peer_id, row.session_id)
        params = {"session": followed.title if followed else row.session_id}
        accounts.replace_notices(
            conn, "database_fault", accounts.administrator_ids(conn), params, now
        )

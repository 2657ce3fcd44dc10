"""Checks or imports one uploaded list, and stores the outcome. The job runs it as a program."""

import json
import sys
import zlib
from contextlib import closing
from datetime import datetime
from pathlib import Path

import structlog

from server.accounts.people.lists.organisation import Source
from server.accounts.people.models import MemberKind
from server.base.errors import Refused
from server.base.keys import Keyring, new_id
from server.base.logs import configure
from server.ops.onboarding import sheets
from server.ops.onboarding.importing import ListFile, check_list, import_list
from server.ops.onboarding.models import ListSummary
from server.ops.onboarding.outcome import Outcome
from server.ops.onboarding.queries import list_imports
from server.ops.onboarding.queries.list_imports import StoredList
from server.store.caller import Actor
from server.store.database import Connection, Database

KINDS: dict[str, MemberKind] = {"official": "official", "probationary": "probationary"}
log = structlog.get_logger()


def handle_list(database: Database, keys: Keyring, list_id: str, now: datetime) -> None:
    """Checks or imports an uploaded member list and stores the outcome. Blocks.

    It needs no second factor, because the importer gave one when confirming.
    """
    stored_list = database.write_blocking(list_imports.find, id=list_id)
    ciphertext = database.write_blocking(list_imports.content, list_id, "file")
    if stored_list is None or ciphertext is None or stored_list.state not in list_imports.BUSY:
        return
    data = keys.decrypt(ciphertext, f"list/{stored_list.id}")
    file = ListFile(
        name=stored_list.file_name,
        data=data,
        kind=KINDS.get(stored_list.kind),
        offices=stored_list.offices,
        cell_name=stored_list.cell_name,
        cell_id=stored_list.cell_id,
    )
    actor = Actor(stored_list.account_id, now, new_id, stepped_up_at=now)

    def record_imported(conn: Connection, outcome: Outcome) -> None:
        if not _record(conn, keys, stored_list, "imported", outcome, now):
            raise Refused("list_overtaken")

    try:
        if stored_list.state == "checking":
            outcome = check_list(database, actor, file)
            is_written = False
        else:
            expected_counts = ListSummary.model_validate(stored_list.summary).counts
            outcome, is_written = import_list(
                database, actor, file, expected_counts, record_imported
            )
    except Refused as refusal:
        outcome = Outcome()
        is_written = False
        outcome.refuse(Source(), refusal.message)
    if not is_written:
        database.write_blocking(_record, keys, stored_list, "checked", outcome, now)


def findings_of(keys: Keyring, list_id: str, ciphertext: bytes) -> bytes:
    return zlib.decompress(keys.decrypt(ciphertext, f"findings/{list_id}"))


def _record(
    conn: Connection,
    keys: Keyring,
    stored_list: StoredList,
    state: list_imports.State,
    outcome: Outcome,
    now: datetime,
) -> bool:
    """Stores an import's state and findings, and deletes the file if it is no longer needed."""
    compressed_sheet = zlib.compress(sheets.findings_sheet(outcome.ordered()))
    values: dict[str, object] = {
        "state": state,
        "summary": outcome.summary().model_dump(mode="json"),
        "findings": keys.encrypt(compressed_sheet, f"findings/{stored_list.id}"),
        "changed_at": now,
    }
    if state == "imported" or outcome.has_errors:
        values["file"] = None
    return list_imports.advance(conn, stored_list.id, stored_list.state, values)


def main() -> None:
    configure("worker")
    url, keys_dir, list_id, now = json.load(sys.stdin)
    with closing(Database(url)) as database:
        try:
            handle_list(
                database, Keyring.open(Path(keys_dir)), list_id, datetime.fromisoformat(now)
            )
        except Exception:
            log.exception("list_import_crashed")
            sys.exit(1)


if __name__ == "__main__":
    main()

"""Scheduling of archive integrity checks, and repeated requests, on both databases."""

from datetime import UTC, datetime, timedelta
from types import SimpleNamespace

from sqlalchemy import LargeBinary

from server.archive import queries as archive_queries
from server.archive.fixity import TABLE_CHECKS
from server.archive.fixity_job import run_due_fixity_checks
from server.archive.queries import ArchiveTotals
from server.base.texts import say
from server.documents.issuing.queries import issuing
from server.documents.issuing.signature_status import update_signature_summary
from server.recordings.queries import films
from server.store.archive import disposals
from server.store.blob_inventory import InventoriedBlobs
from server.store.blobs import LocalBlobs
from server.store.columns import whole_schema
from server.store.database import Connection, Database
from server.store.tables import meeting as meeting_tables
from server.store.tables.people import cell

NOW = datetime(2027, 1, 5, tzinfo=UTC)
LATER = NOW + timedelta(days=1)


async def test_damaged_session_is_rechecked_sooner_and_repeat_filing_keeps_first_date(
    database: Database,
):
    def work(conn: Connection) -> None:
        conn.execute(cell.insert(), {"id": "c", "name": "Chi bộ", "created_at": NOW})
        session = dict.fromkeys(("starts_at", "created_at", "closed_at"), NOW)
        session |= {"id": "s", "cell_id": "c", "mode": "online", "stage": "closed"}
        conn.execute(meeting_tables.session.insert(), session)
        assert archive_queries.due_for_fixity_check(conn, NOW, LATER, LATER) == []
        assert archive_queries.due_for_fixity_check(conn, LATER, NOW, NOW) == ["s"]
        archive_queries.record_fixity_check(conn, "s", 3, [], NOW)
        assert archive_queries.due_for_fixity_check(conn, LATER, NOW, LATER) == []
        archive_queries.record_fixity_check(conn, "s", 3, ["Mất."], NOW)
        assert archive_queries.due_for_fixity_check(conn, LATER, NOW, LATER) == ["s"]
        assert (archive_queries.count_damaged(conn), archive_queries.damaged(conn)[0].faults) == (
            1,
            ["Mất."],
        )
        assert archive_queries.archive_totals(conn, None) == ArchiveTotals(
            sessions=1, waiting=0, files=3, last_at=NOW
        )
        assert [len(archive_queries.sessions_of_cell(conn, cell)) for cell in ("c", "other")] == [
            1,
            0,
        ]
        for at in (NOW, LATER):
            archive_queries.add_filing(conn, "s", {"place": "archive", "reference": "3", "at": at})
            films.request_film(conn, "s", "video", "Chung", at)
        assert archive_queries.transferred(conn)["s"].at == films.next_queued(conn).asked_at == NOW

        for values in ({"asked": {"name": "Chung"}}, {"hold": None}):
            disposals.change(conn, "s", "papers", values)
        assert [row.asked for row in disposals.pending(conn)] == [{"name": "Chung"}]
        assert disposals.on_hold(conn, "peer") == []
        issuing.put_owed(conn, "s", {"minutes": 1}, NOW)
        update_signature_summary(conn, "peer", "s")
        assert issuing.owed(conn, "s").signatures == "missing"

    await database.write(work)


def test_every_signed_or_encrypted_table_has_integrity_check_or_is_exempt():
    def sealed(column) -> bool:
        named = column.name in ("hash", "signature", "sealed", "certificate")
        return named or isinstance(column.type, LargeBinary)

    otherwise = {"event", "dispatch"}  # the log comes first; dispatches are read with the store
    otherwise |= {"restore_statement"}  # verified at each use; a damaged one explains nothing
    otherwise |= {"register_entry"}  # verified by each verdict, and when the register is shown
    otherwise |= {"box_ballot"}  # compared with the log's hash by each count and each verdict
    otherwise |= {"peer_destruction"}  # only the peer that wrote it can decrypt it
    otherwise |= {"audit"}  # the job `security_log_check` verifies its chain
    otherwise |= {"former_decision"}  # verified before it is written to the report folder
    passing = {"box_secret", "caption", "list_import", "parcel_piece"}
    replaceable = {"factor", "member_device", "passkey", "signing_key"}  # owners make new ones
    protected = {name for name, table in whole_schema().tables.items() if any(map(sealed, table.c))}
    assert protected == {*TABLE_CHECKS, *otherwise, *passing, *replaceable}
    assert all(say(f"archive.part.{name}") for name in TABLE_CHECKS)


async def test_integrity_check_names_lost_or_corrupt_blobs_but_not_deleted_ones(
    database: Database, tmp_path
):
    disk = LocalBlobs(tmp_path / "blobs")
    blobs = InventoriedBlobs(disk, database)

    async def faults_after(days: int) -> list[str]:
        now = NOW + timedelta(days=days)
        await run_due_fixity_checks(
            SimpleNamespace(database=database, blobs=blobs, clock=lambda: now)
        )
        return (await database.read(archive_queries.last_full_fixity_check)).faults

    await disk.put("document/d1/1.webp", b"of an earlier version")
    await disk.put("others/file", b"not ours")
    for name in ("novel/a/1", "novel/A/1", "novel/replaced", "novel/deleted"):
        await blobs.put(name, b"first")
    await blobs.put_if_absent("novel/once", b"first")
    assert await faults_after(0) == []

    await blobs.put("novel/replaced", b"second")
    await blobs.delete("novel/deleted")
    await blobs.clear("novel/a")
    await disk.delete("novel/A/1")
    for name in ("document/d1/1.webp", "others/file", "novel/once"):
        await disk.put(name, b"rot")
    await blobs.put_if_absent("novel/once", b"second")
    assert await faults_after(29) == []
    named = [fault.split()[-1] for fault in await faults_after(31)]
    assert named == ["document/d1/1.webp.", "novel/A/1.", "novel/once."]
    assert await database.read(archive_queries.count_damaged) == 1
    await disk.put("novel/A/1", b"first")
    assert len(await faults_after(33)) == 2

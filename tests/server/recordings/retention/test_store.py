"""Database queries for recording retention and disk space, on both databases."""

from datetime import timedelta

from server.base.times import to_text
from server.recordings.queries import status as status_store
from server.recordings.retention import status as retention_status
from server.recordings.storage import disk_space
from server.store.archive import retention
from server.store.caller import Actor
from server.store.database import Connection, Database
from server.store.tables.meeting import session
from server.store.tables.people import cell, member
from tests.support.desk import NOW


def seed(conn: Connection) -> None:
    conn.execute(cell.insert().values(id="c", name="Chi bộ bản Thử", created_at=NOW))
    for n in range(10):
        who = {"id": f"m{n}", "cell_id": "c", "phone": str(n), "kind": "official"}
        conn.execute(member.insert().values(**who, created_at=NOW))
    for name, days, stage, mode in (
        ("old", -2000, "closed", "online"),
        ("running", 0, "items", "online"),
        ("soon", 2, "convened", "online"),
        ("together", 3, "convened", "in_room"),
        ("draft", 20, "draft", "online"),
        ("late", 30, "convened", "online"),
    ):
        when = {"starts_at": NOW + timedelta(days=days), "created_at": NOW}
        conn.execute(session.insert().values(id=name, cell_id="c", stage=stage, mode=mode, **when))
    status_store.finish(conn, "old", {"head": ""}, NOW - timedelta(days=2000))
    status_store.begin(conn, "running", NOW)


async def test_queries_give_disk_need_and_recordings_awaiting_upload_or_on_hold(database: Database):
    await database.write(seed)
    read, per_session = database.read, 10 * disk_space.MIN_MINUTES * disk_space.PER_PERSON_MINUTE
    needs = [
        await read(disk_space.bytes_needed, False, NOW, of) for of in ("", "draft", "together")
    ]
    assert [need // per_session for need in needs] == [1, 2, 0]
    assert [row.session_id for row in await read(retention.unmoved)] == ["running", "old"]
    administrator = Actor("a", NOW, str)
    assert (
        await read(retention_status.list_pending_and_due, administrator)
    ).recordings == []  # not accepted
    hold = {"account": "b", "name": "Lò Thị Thử", "time": to_text(NOW), "reason": "Có đơn {x}"}
    await database.write(retention.change, "old", {"hold": hold})
    [held] = (await read(retention_status.list_pending_and_due, administrator)).recordings
    assert (held.state, held.acts) == ("held", [])
    assert held.sentences[-1].endswith("Lý do: Có đơn {x}.")
    assert await read(retention.to_destroy) == []

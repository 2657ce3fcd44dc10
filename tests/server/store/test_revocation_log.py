"""The queries for revocations, on both databases."""

from datetime import UTC, datetime

from server.ops.recovery.queries import REAPPLY
from server.store import comparisons, revocations
from server.store.database import Connection, Database
from server.store.federation import peers, subjects

NOW = datetime(2027, 3, 1, tzinfo=UTC)


def test_revocations_shared_with_peer_exclude_those_held_for_other_peers(database: Database):
    def check(conn: Connection) -> None:
        times = {"enrolled_at": NOW, "confirmed_at": NOW}
        peers.put_peer(conn, {"id": "a", "kind": "cell", "key_id": "k", **times})
        local = [revocations.record(conn, kind, "not in the backup", NOW) for kind in REAPPLY]
        revocations.hold(conn, "a", "2027-02", "of-a", "00")
        revocations.hold(conn, "b", "2027-03", "of-b", "00")
        assert list(comparisons.changed(conn, "a", 9)) == ["2027-03"]
        assert subjects.page_after(conn, [revocations.months("a")], "", 9) == ["2027-02", "2027-03"]
        assert revocations.shared_ids(conn, "a", "2027-03") == {row.id for row in local}
        assert revocations.held(conn, "a", "2027-03", ["of-b"]) == {}
        assert not revocations.add(conn, local[0])
        assert not any(REAPPLY[row.kind](conn, row, NOW) for row in local)

    database.write_blocking(check)

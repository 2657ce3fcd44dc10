"""The queries for revocations, on both databases."""

from datetime import UTC, datetime, timedelta
from itertools import permutations

import pytest

from server.ops.recovery.queries import REAPPLY
from server.ops.recovery.revocations import reapply
from server.store import comparisons, revocations
from server.store.archive import retention
from server.store.database import Connection, Database
from server.store.federation import peers, subjects
from server.store.tables.federation import RevocationRow, revocation

NOW = datetime(2027, 3, 1, tzinfo=UTC)
DETAIL = {"number": "1", "what": "papers", "peer": "a", "cell": "c", "body": "", "officers": "{}"}
DETAIL |= {"session": "s", "hash": "h"}


def test_revocations_shared_with_peer_exclude_those_held_for_other_peers(database: Database):
    def check(conn: Connection) -> None:
        times = {"enrolled_at": NOW, "confirmed_at": NOW}
        peers.put_peer(conn, {"id": "a", "kind": "cell", "key_id": "k", **times})
        local = [
            revocations.record(conn, kind, "not in the backup", NOW, **DETAIL) for kind in REAPPLY
        ]
        revocations.hold(conn, "a", "2027-02", "of-a", "00")
        revocations.hold(conn, "b", "2027-03", "of-b", "00")
        assert list(comparisons.changed(conn, "a", 9)) == ["2027-03"]
        assert subjects.page_after(conn, [revocations.months("a")], "", 9) == ["2027-02", "2027-03"]
        assert revocations.shared_ids(conn, "a", "2027-03") == {row.id for row in local}
        assert revocations.held(conn, "a", "2027-03", ["of-b"]) == {}
        assert not revocations.add(conn, local[0])
        assert [row.kind for row in local if REAPPLY[row.kind](conn, row, NOW)] == ["assignment"]

    database.write_blocking(check)


def decide(conn: Connection, reason: str, at: datetime) -> None:
    """Places a hold, or lifts it if there is no reason."""
    hold = {"account": "a", "name": "An", "time": "", "reason": reason} if reason else {}
    retention.change(conn, "s", {"hold": hold or None})
    revocations.record_state(conn, "recording_hold", "s", at, peer="", **hold)


def lose_all(conn: Connection) -> list[RevocationRow]:
    rows = [RevocationRow(*row) for row in conn.execute(revocation.select())]
    conn.execute(revocation.delete())
    retention.change(conn, "s", {"hold": None})
    revocations.begin_epoch(conn, NOW)
    return rows


def reason_after(conn: Connection, *returned: RevocationRow) -> str:
    for row in returned:
        if revocations.add_returned(conn, row) and (whole := revocations.whole(conn, row)):
            reapply(conn, [whole], NOW)
    return str((retention.lock_row(conn, "s").hold or {}).get("reason", ""))


def test_last_decision_wins_in_any_order_of_arrival_though_the_clock_went_back(database: Database):
    def check(conn: Connection, reasons: list[str], records: int) -> None:
        lose_all(conn)
        for days, reason in enumerate(reasons):
            decide(conn, reason, NOW - timedelta(days))
        lost = lose_all(conn)
        assert len(lost) == records
        for order in permutations(lost):
            assert reason_after(conn, *order) == reasons[-1]
            lose_all(conn)

    database.write_blocking(check, ["first", "", "second"], 3)
    database.write_blocking(check, ["first", ""], 2)
    database.write_blocking(check, ["", "ệ" * 300], 4)


def test_decision_after_restore_outlasts_later_dated_record_and_next_restore(database: Database):
    def check(conn: Connection) -> None:
        decide(conn, "", NOW + timedelta(days=400))
        lost = lose_all(conn)
        decide(conn, "after the restore", NOW)
        assert reason_after(conn, *lost) == "after the restore"
        assert reason_after(conn, *lose_all(conn)) == "after the restore"

    database.write_blocking(check)


def test_card_codes_leave_room_for_revocations(database: Database, monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setattr(revocations, "CARD_CODES_UP_TO", 2)

    def check(conn: Connection) -> None:
        for number in (1, 2, 3):
            assert revocations.omits_card_codes(conn, NOW) == (number == 3)
            revocations.record_card_code(conn, "card", number, NOW)
        revocations.record(conn, "factor", "card", NOW)
        assert len(revocations.shared_ids(conn, "a", "2027-03")) == 3

    database.write_blocking(check)

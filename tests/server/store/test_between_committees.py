"""The queries for peers' health, pairing codes and referrals, on both databases."""

from datetime import UTC, datetime, timedelta

from server.ops.queries import health
from server.oversight.dispatches import queries as dispatches_queries
from server.oversight.exchange import queries as exchange_queries
from server.store.database import Connection, Database
from server.store.federation import dispatches, peers
from server.store.tables.federation import ReferralRow

NOW = datetime(2031, 3, 3, 12, tzinfo=UTC)
EARLIER = NOW - timedelta(hours=3)


def test_silent_since_lists_cells_that_made_contact_before_but_not_recently(database: Database):
    def check(conn: Connection) -> None:
        for name in ("quiet", "calling", "polled", "never", "above"):
            kind = "committee" if name == "above" else "cell"
            times = {"enrolled_at": EARLIER, "confirmed_at": EARLIER}
            peers.put_peer(conn, {"id": name, "name": name, "kind": kind, "key_id": name, **times})
        for name in ("quiet", "calling", "above"):
            health.record_report(conn, name, {"release": "0.3.0"}, EARLIER)
        dispatches.put_cells(conn, "polled", {"cell": "Chi bộ"})
        health.record_contacts(conn, {"calling": NOW})
        assert health.silent_since(conn, NOW - timedelta(hours=1)) == ("polled", "quiet")
        (calling,) = (row for row in health.contacts(conn) if row.id == "calling")
        assert (calling.seen_at, calling.report) == (NOW, {"release": "0.3.0"})

    database.write_blocking(check)


def test_new_pairing_code_replaces_only_earlier_code_of_same_party_body(database: Database):
    def check(conn: Connection) -> None:
        for code, body in (("first", "east"), ("other", "west"), ("second", "east")):
            peers.put_code(conn, code, NOW, body)
        usable = [
            code for code in ("first", "other", "second") if peers.use_code(conn, code, EARLIER)
        ]
        assert [peers.body_of_code(conn, code) for code in usable] == ["west", "east"]

    database.write_blocking(check)


def test_petition_referral_and_dispatch_forwarding_are_idempotent(database: Database):
    def check(conn: Connection) -> None:
        row = ReferralRow("r", "p", "c", "s", "k1", "Chi bộ", "Sửa cầu", [{"by": "An"}], "b", NOW)
        assert [dispatches_queries.create(conn, row) for _ in range(2)] == [True, False]
        assert dispatches_queries.lock(conn, "r") == row
        assert dispatches_queries.open_or_answered_since(conn, NOW) == [row]
        dispatches_queries.change(conn, "r", {"answered_at": EARLIER})
        assert not dispatches_queries.open_or_answered_since(conn, NOW)
        assert dispatches_queries.count_open(conn, "p") == 0

        first, second = ("p", "c"), ("lower", "")
        assert exchange_queries.claim_forwarding(conn, "d", [first]) == [first]
        assert exchange_queries.claim_forwarding(conn, "d", [first, second]) == [second]
        assert exchange_queries.forwarded_to(conn, ["d"]) == {"d": {first, second}}
        assert exchange_queries.received(conn, NOW) == []
        assert exchange_queries.count_undelivered(conn, {"lower": ""}.keys()) == {}

    database.write_blocking(check)

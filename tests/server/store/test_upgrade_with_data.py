"""Migrating an older database keeps its rows and backfills the new columns.

The tests read one database, which got each test's rows at the version that they belong to.
"""

from collections.abc import Iterator
from contextlib import closing
from datetime import UTC, date, datetime, timedelta
from typing import Any

import pytest
from sqlalchemy import column, select, table

from server.accounts.identity.queries import control
from server.accounts.messages.queries import notices
from server.base.account_control import Giver, may
from server.recordings.queries.transcripts import finished_transcripts
from server.store.accounts import permissions
from server.store.accounts.rulings import standing_rulings
from server.store.columns import whole_schema
from server.store.database import Connection, Database
from server.store.schema import upgrade

pytestmark = pytest.mark.core

NOW, DAY = datetime(2025, 3, 3, tzinfo=UTC), date(2025, 3, 3)


def put(conn: Connection, name: str, /, **values: Any) -> None:
    """Inserts a row using only the given columns, so that it works on an older schema."""
    columns = [column(key, whole_schema().tables[name].c[key].type) for key in values]
    conn.execute(table(name, *columns).insert().values(values))


def fill(conn: Connection) -> None:
    put(conn, "installation", id="own", created_at=NOW)
    put(conn, "account", id="a", phone="0900000101", disabled=False, created_at=NOW)
    ruled = {"key": "k", "value": 1, "effective_from": DAY, "date": DAY}
    put(conn, "ruling", id="r", account_id="a", created_at=NOW, **ruled)
    for peer, kind in (("above", "committee"), ("below", "cell")):
        put(conn, "peer", id=peer, kind=kind, key_id="", enrolled_at=NOW)
        about = {"cell_id": "c", "session_id": "", "kind": "finding", "about": ""}
        put(conn, "dispatch", id=peer, peer_id=peer, kept_at=NOW, **about)
    put(conn, "cell", id="c", created_at=NOW)
    who = {"cell_id": "c", "phone": "0900000101", "kind": "official"}
    put(conn, "member", id="m", created_at=NOW, **who)
    session = {"cell_id": "c", "stage": "convened", "head_seq": 0, "mode": "online"}
    put(conn, "session", id="s", starts_at=NOW, created_at=NOW, **session)
    times = {"starts_at": NOW, "due_at": NOW, "next_try_at": NOW}
    what = {"kind": "summons", "way": "sms", "state": "waiting"}
    put(conn, "message", id="sms", session_id="s", member_id="m", **what, **times)
    for number, state in enumerate(("received", "accepted")):
        of = {"peer_id": "below", "session_id": state}
        came = {"sha256": "new", "blob": "", "receipt": "", "received_at": NOW}
        put(conn, "inbox", number=number, state=state, **of, **came)
        for seq in range(number + 1):
            put(conn, "access_line", session_id=state, seq=seq, prev="", hash=f"h{seq}", body="")
    put(conn, "inbox_former", sha256="old", received_at=NOW, **of)


async def test_migration_keeps_rows_and_backfills_new_columns(upgraded: Database) -> None:
    async def rows(name: str, *columns: str) -> set[tuple[Any, ...]]:
        query = select(*whole_schema().tables[name].c[columns])
        return await upgraded.read(lambda conn: {tuple(row) for row in conn.execute(query)})

    assert [ruling.id for ruling in await upgraded.read(standing_rulings)] == ["r"]
    assert await rows("dispatch", "id", "body_id") == {("above", "above"), ("below", "own")}
    assert await rows("message", "member_id", "state", "recipient") == {("m", "waiting", "")}
    decided = await rows("signed_decision", "session_id", "sha256")
    assert decided == {("accepted", "new"), ("accepted", "old")}
    assert await rows("access_head", "session_id", "head") == {
        ("received", "h0"),
        ("accepted", "h1"),
    }


# An account's entries in cells 0, 1 and 2, the oldest first, and the cell that manages it after.
HISTORIES = {
    "stays": "0",
    "left stays": "1",
    "left left": "1",
    "stays stays": "0",
    "guest stays": "1",
    "stays returned": "1",
    "left stays stays": None,
}


def fill_histories(conn: Connection) -> None:
    for cell_id in "012":
        put(conn, "cell", id=cell_id, created_at=NOW)
    for history in HISTORIES:
        put(conn, "account", id=history, phone=history, disabled=False, created_at=NOW)
        for place, state in enumerate(history.split()):
            at = NOW + timedelta(days=place)
            ids = {"id": f"{history} {place}", "account_id": history, "cell_id": str(place)}
            standing = {
                "temporary": "here" if state == "guest" else "none",
                "left_at": at.date() if state == "left" else None,
            }
            put(conn, "member", phone=history, kind="official", created_at=at, **ids, **standing)
            if state == "returned":
                asked = {"asked_by": history, "asked_at": at, "decided_at": at, "change": {}}
                put(conn, "approval", kind="return", state="approved", **ids, **asked)


async def test_migration_keeps_memberships_and_assigns_managing_cell(upgraded: Database):
    for history, managing in HISTORIES.items():
        account = await upgraded.read(control.load, history)
        assert (account.home and account.home.cell_id) == managing, history
        opened = await upgraded.read(permissions.memberships, history)
        assert len(opened) == sum(state != "left" for state in history.split())
        if managing is None:
            assert not account.is_released
            assert not may(Giver("leader", frozenset({("secretary", "1")})), "vouch", account)
            assert may(Giver("administrator", cells=frozenset("12")), "consent", account)


def fill_notice_and_transcript(conn: Connection) -> None:
    put(conn, "cell_notice", id="n", cell_id="c", peer_id="above", sent_at=NOW, reported=1)
    put(conn, "notice_recipient", notice_id="n", member_id="m", read_at=NOW)
    sent = {"stage": "logged", "places": {}, "sealed": b"words", "held_at": NOW}
    put(conn, "transcript", session_id="s", peer_id="", cell_id="c", **sent)


async def test_migration_keeps_notices_and_transcripts(upgraded: Database) -> None:
    assert [row.read_at for row in await upgraded.read(notices.recipients, ["n"])] == [NOW]
    finished = await upgraded.read(lambda conn: dict(finished_transcripts(conn, "above", ["s"])))
    assert finished == {"s": "2025-03-03T00:00:00.000Z"}


AWAY, BACK = "tại chi bộ → tạm thời ở nơi khác", "tạm thời ở nơi khác → tại chi bộ"


def fill_standings(conn: Connection) -> None:
    def first_of(month: int) -> datetime:
        return datetime(2025, month, 1, tzinfo=UTC) - timedelta(hours=6)

    put(conn, "cell", id="dated", name="Chi bộ (1)", created_at=NOW)
    members = {
        "undated": {"temporary": "elsewhere", "exempt": True},
        "later": {"created_at": first_of(4)},
        "admitted": {"created_at": first_of(6), "admitted_on": date(2025, 5, 19)},
        "was away": {"exempt": True},
        "returned": {"created_at": first_of(9)},
        "mistake": {},
        "contradicted": {},
        "namesake": {"temporary": "elsewhere"},
        "other": {"temporary": "elsewhere", "name": "namesake"},
    }
    for name, more in members.items():
        row = {"id": name, "name": name, "phone": name, "created_at": NOW} | more
        put(conn, "member", cell_id="dated", kind="official", **row)
    confirmed = {"cell_id": "dated", "entered_by": "a", "entered_at": NOW, "date": DAY}
    put(conn, "roster_change", id="r", kind="admission", member_id="admitted", **confirmed)
    for name, month, text in (
        ("was away", 5, f"họ tên; nơi sinh hoạt {AWAY}"),
        ("was away", 7, f"miễn công tác và sinh hoạt không → có; nơi sinh hoạt {BACK}"),
        ("returned", 9, "ngày thôi sinh hoạt tại chi bộ 10/06/2025 → để trống"),
        ("mistake", 5, f"nơi sinh hoạt {AWAY}"),
        ("mistake", 5, f"nơi sinh hoạt {BACK}"),
        ("contradicted", 5, f"nơi sinh hoạt {AWAY}"),
        ("namesake", 5, f"nơi sinh hoạt {AWAY}"),
    ):
        subject = f"{name} (Chi bộ (1)): {text}"
        put(conn, "audit", at=first_of(month), action="member.change", subject=subject)


async def test_migration_dates_only_periods_with_recorded_days(upgraded: Database) -> None:
    query = select(whole_schema().tables["member_period"])
    assert await upgraded.read(lambda conn: set(map(tuple, conn.execute(query)))) == {
        ("later", "membership", date(2025, 4, 1), "not_yet"),
        ("admitted", "membership", date(2025, 5, 19), "not_yet"),
        ("was away", "temporary", date(2025, 5, 1), "none"),
        ("was away", "temporary", date(2025, 7, 1), "elsewhere"),
        ("was away", "exempt", date(2025, 7, 1), "no"),
        ("returned", "membership", date(2025, 6, 10), "member"),
        ("returned", "membership", date(2025, 9, 1), "transferred"),
    }


def fill_decoded(conn: Connection) -> None:
    for key, peer_id in (("own", ""), ("received", "below")):
        values = {"cell_id": "c", "held_at": NOW, "stage": "logged", "places": {}}
        put(conn, "transcript", session_id=key, peer_id=peer_id, **values)
    for result in ("real", "noise"):
        results = {"microphone": {"p01": "real", "p02": result}, "camera": {"p01": "still"}}
        put(conn, "recording_sample", peer_id="p", session_id=result, files=1, results=results)


async def test_migration_repeats_what_the_old_opus_decoder_may_have_spoilt(upgraded: Database):
    def due(conn: Connection) -> set[str]:
        texts = whole_schema().tables["transcript"].c
        samples = whole_schema().tables["recording_sample"].c
        return {
            *conn.scalars(select(texts.session_id).where(texts.remake_due)),
            *conn.scalars(select(samples.session_id).where(samples.retry_at < NOW)),
        }

    assert await upgraded.read(due) == {"s", "own", "noise"}


def fill_reminders(conn: Connection) -> None:
    held = {"cell_id": "c", "stage": "closed", "head_seq": 0, "mode": "online"}
    for kind in ("group", "monthly"):
        put(conn, "session", id=kind, kind=kind, starts_at=NOW, created_at=NOW, **held)
    for code, link, documents in (
        ("to_sign_late", "/phien/group/ky", "quyết định, thông báo"),
        ("to_sign", "/phien/group/van-ban", "biên bản, thông báo, kết luận"),
        ("turn_to_sign", "/phien/monthly/ky", "thông báo"),
    ):
        params = {"link": link, "documents": documents}
        put(conn, "notice", id=code, account_id="a", code=code, params=params, created_at=NOW)


async def test_migration_withdraws_reminders_of_what_a_group_cannot_sign(upgraded: Database):
    notice = whole_schema().tables["notice"]
    query = select(notice.c.params).where(notice.c.code.contains("to_sign"), notice.c.id != "other")
    kept = await upgraded.read(lambda conn: conn.scalars(query).all())
    assert {params["link"]: params["documents"] for params in kept} == {
        "/phien/group/van-ban": "biên bản, kết luận",
        "/phien/monthly/ky": "thông báo",
    }


def fill_ballots(conn: Connection) -> None:
    session = {"cell_id": "c", "stage": "closed", "head_seq": 2, "mode": "online"}
    put(conn, "session", id="voted", starts_at=NOW, created_at=NOW, **session)
    request = '{"data": {"box": "at-cell", "slip": {"form": "classes"}}}'
    for seq, body in enumerate((request, "damaged"), 1):
        header = dict.fromkeys(("prev", "time", "actor", "payload_hash", "hash"), "")
        put(conn, "event", session_id="voted", seq=seq, type="box-requested", **header)
        put(conn, "event_payload", session_id="voted", seq=seq, salt="", body=body)
    box = {"peer_id": "below", "session_id": "voted", "stage": "counted", "created_at": NOW}
    put(conn, "committee_box", id="at-committee", slip='{"form": "election"}', **box)
    for name in ("at-cell", "at-committee", "unknown"):
        put(
            conn,
            "box_ballot",
            box=name,
            hash="h",
            session_id="voted",
            received_at=NOW,
            counted=True,
        )


async def test_migration_finds_the_form_of_stored_ballots(upgraded: Database) -> None:
    query = select(*whole_schema().tables["box_ballot"].c["box", "form"])
    forms = await upgraded.read(lambda conn: {row.box: row.form for row in conn.execute(query)})
    assert forms == {"at-cell": "classes", "at-committee": "election", "unknown": ""}


def fill_resets(conn: Connection) -> None:
    recovered = {"administrator_id": "a", "approved_at": NOW}
    put(conn, "reset", id="recovery", account_id="a", requested_at=NOW, **recovered)
    for name, days in (("earlier", -1), ("later", 1)):
        put(conn, "reset", id=name, account_id="a", requested_at=NOW + timedelta(days=days))
        waits = {"code": "reset_waits", "params": {"request": name}}
        put(conn, "notice", id=name, account_id="a", created_at=NOW, **waits)


async def test_migration_closes_resets_that_a_recovery_overtook(upgraded: Database) -> None:
    def closed(conn: Connection) -> list[list[str]]:
        tables = whole_schema().tables
        times = tables["reset"].c.closed_at, tables["notice"].c.seen_at
        return [list(conn.scalars(select(at.table.c.id).where(at == NOW))) for at in times]

    assert await upgraded.read(closed) == [["earlier"], ["earlier"]]


def fill_linked_notices(conn: Connection) -> None:
    for name, code, link in (
        ("dispatch", "dispatch_permit", "/chi-bo/c1?phan=above"),
        ("other", "to_sign", "/phien/s"),
    ):
        params = {"title": "Số 12", "link": link}
        put(conn, "notice", id=name, account_id="a", code=code, params=params, created_at=NOW)


async def test_migration_leads_notices_of_dispatches_to_their_page(upgraded: Database) -> None:
    notice = whole_schema().tables["notice"]
    query = select(*notice.c["id", "params"]).where(notice.c.id.in_(("dispatch", "other")))
    assert await upgraded.read(lambda conn: dict(map(tuple, conn.execute(query)))) == {
        "dispatch": {"title": "Số 12", "link": "/thong-bao/cap-tren?chi-bo=c1"},
        "other": {"title": "Số 12", "link": "/phien/s"},
    }


FILLS = {
    "0030": [fill],
    "0058": [fill_histories, fill_notice_and_transcript],
    "0065": [fill_standings],
    "0069": [fill_reminders],
    "0079": [fill_ballots],
    "0088": [fill_decoded, fill_resets, fill_linked_notices],
}


@pytest.fixture(
    scope="module", params=["sqlite", pytest.param("postgres", marks=pytest.mark.postgres)]
)
def upgraded(
    request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[Database]:
    if request.param == "sqlite":
        url = f"sqlite:///{tmp_path_factory.mktemp('upgraded')}/chibo.db"
    else:
        url = request.getfixturevalue("postgres_cluster").create("upgraded_with_data")
    with closing(Database(url)) as database:
        for version, fills in FILLS.items():
            upgrade(database, version)
            for add_rows in fills:
                database.write_blocking(add_rows)
        upgrade(database)
        yield database

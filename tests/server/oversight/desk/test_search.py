"""Full-text search: matching, access control and the access log."""

import json
import unicodedata
from datetime import UTC, datetime
from hashlib import sha256
from typing import Any

import httpx

from server.accounts.access.audit_models import ReadingRecord
from server.accounts.access.tables import access_line
from server.base.access_scope import AccessScope
from server.base.search_terms import Passage, excerpt, matches, parse_query
from server.documents.search import queries as search_queries
from server.documents.search.log_passages import passages_of
from server.federation.protocol.client import parse_response
from server.oversight.desk import queries as desk_queries
from server.oversight.desk.indexing import Indexer
from server.oversight.desk.queries import UnsummarisedSession
from server.store.database import Connection, Database
from server.store.tables.oversight import summary
from server.store.tables.people import member
from tests.server.oversight.portal.grants import CASES, standing
from tests.support.correspondence import DOSSIER, OPINION, of_cell
from tests.support.installations import Pair, ok
from tests.support.meeting import Meeting, at_vote
from tests.support.working import concluded

TEXTS = ("Đảng viên Hoà làm đường", "Đang dạng hóa cây trồng", "Đường làm xong, số 12-NQ/CB 1e5")
FINDS = {
    "dang": [0, 1],
    "ĐẢNG": [0],
    "đang": [1],
    "hòa": [0],
    unicodedata.normalize("NFD", "đường"): [0, 2],
    "Ðường lam": [0, 2],
    '"lam duong"': [0],
    "“đường làm”": [2],
    "12-nq 1e5": [2],
    "duong OR cay": [],
    "cay* & !(trong):' --\"": [1],
    "中文": [],
}


async def test_database_search_and_in_memory_matcher_agree_on_diacritics(database: Database):
    now, reach = (
        datetime.now(UTC),
        search_queries.SearchScope(AccessScope("me", {}), set(), set(), set()),
    )
    row = dict.fromkeys(desk_queries.NAMED, "a") | {"starts_at": now, "version": 1}
    await database.write(desk_queries.put, UnsummarisedSession(**row), 1, None)
    await database.write(search_queries.put, "a", [Passage("task", "đảng 中文, replaced", now)])
    await database.write(search_queries.put, "a", [Passage("task", text, now) for text in TEXTS])
    for typed, expected in FINDS.items():
        rows = await database.read(search_queries.find, parse_query(typed), reach, None, 0, 9)
        assert [TEXTS.index(row.text) for row in rows] == expected, typed
        assert [n for n, text in enumerate(TEXTS) if matches(text, parse_query(typed))] == expected


def test_search_matches_spelling_and_number_variants() -> None:
    for text, other, same in (
        ("05-NQ/CB ngày 03/02", "5-NQ/CB ngày 3/2", True),
        ("5.000.000đ cho 300m", "5000000 đ cho 300 m", True),
        ("Quy định xử lý kỷ luật", "qui định xử lí kỉ luật", True),
        ("chi 1 500 000 đồng", "chi 1.500.000 đồng", True),
        ("1,500,000", "1\u00a0500\u00a0000", True),
        ("tay", "tai", False),
        ("kỳ", "kỉ", False),
        ("5.000", "5", False),
        ("2.5", "25", False),
    ):
        assert (
            matches(text, parse_query(f'"{other}"')) == matches(other, parse_query(text)) == same
        ), text
    assert excerpt("Chi 5.000đ", parse_query("5000")) == ["Chi ", "5.000", "đ"]


def test_search_finds_numbers_dates_and_amounts_in_any_format() -> None:
    for text, hits, misses in (
        ("Số 01-NQ/CB", ("01-NQ/CB", "01-NQ", "1-nq/cb", "NQ 01"), ("11-NQ", "01-BB/CB")),
        ("Số 07-NQ/CB · ngày 01 tháng 3 năm 2027", ("7-NQ", "1/3/2027"), ("01-NQ/CB", "3/1/2027")),
        ("hạn 20/01/2027", ("20/1/2027", "20.01.2027", "20 tháng 1 năm 2027"), ("1/20/2027",)),
        ("2027-01-20", ("20/01/2027", "2027-01-20"), ("21/01/2027",)),
        ("thu 1 500 000 đồng", ("1.500.000", "1 500 000", "1500000"), ("150000",)),
        ("ngày 20 500 000 đồng", ("500.000", "ngày 20"), ()),
        ("1.500.000đ/hộ", ("1.500.000đ/hộ", "1 500 000"), ("500.000",)),
    ):
        assert [typed for typed in (*hits, *misses) if matches(text, parse_query(typed))] == [*hits]


async def test_search_omits_document_hit_that_repeats_session_log_hit(database: Database) -> None:
    now = datetime.now(UTC)
    reach = search_queries.SearchScope(AccessScope("me", {}), set(), set(), set())
    session = dict.fromkeys(desk_queries.NAMED, "a") | {"starts_at": now, "version": 1}
    await database.write(desk_queries.put, UnsummarisedSession(**session), 1, None)
    await database.write(search_queries.put, "a", [Passage("opinion", OPINION, now)])
    row = Passage("document", f"{OPINION} · 20/01/2027", now)
    await database.write(search_queries.put_documents, "a", [row])
    for typed, kind, expected in (
        ("duong ong", None, ["opinion"]),
        ("duong ong", "document", ["document"]),
        ("duong ong 20/1/2027", None, ["document"]),
    ):
        rows = await database.read(search_queries.find, parse_query(typed), reach, kind, 0, 9)
        assert [row.kind for row in rows] == expected


def test_search_excerpt_is_centred_on_match() -> None:
    first, hit, last = excerpt("mở " * 300 + "Nước sạch" + " hết" * 300, parse_query("nuoc sach"))
    assert (first[:5], hit, last[-6:]) == ("… mở ", "Nước sạch", " hết …")


def test_note_never_read_aloud_is_indexed_as_not_visible_to_members() -> None:
    m = at_vote().give("p03", "note", text=OPINION, person="p02", item="i2")
    assert [row.text for row in passages_of(m.state, []) if not row.told] == [OPINION]


def test_task_is_searchable_by_deadline() -> None:
    m = concluded()  # one task due 2026-12-25, and a withdrawn one
    log = [entry.logged() for entry in m.entries]
    tasks = [row.text for row in passages_of(m.state, log) if row.kind == "task"]
    for typed, count in (("25/12/2026", 1), ("25 tháng 12 năm 2026", 1), ("26/12/2026", 0)):
        assert sum(matches(text, parse_query(typed)) for text in tasks) == count, typed


async def hits(who: httpx.AsyncClient, text: str = "duong ong", **more: Any) -> Any:
    return ok(await who.post("/api/search", json={"text": text, **more}))["hits"]


async def test_officer_search_respects_access_and_is_logged(pair: Pair, reported: Meeting):
    committee = pair[1]
    async with await committee.officer("administrator") as admin, await committee.officer() as me:
        (hit,) = await hits(me)
        assert hit["pieces"] == ["", "Đường ống", " nước đầu bản bị vỡ"]
        moment = round(reported.state.notes[0].at.timestamp() * 1000)
        assert (hit["name"], hit["link"]) == ("Đảng viên 02", f"/ho-so/s1?luc={moment}")
        assert await hits(me, "nuoc", kind="resolution") == await hits(admin) == []
        line = ok(await me.get(DOSSIER))["access"]["lines"][0]
        assert (line["act"], line["about"]) == ("searched", "")
        record = ok(await admin.get("/api/admin/searches"))
        assert [row["about"] for row in record["lines"]] == ["duong ong", "nuoc", "duong ong"]
        assert record["intact"]
        assert (await me.post("/api/search", json={"text": "?!"})).json()["code"] == "search_empty"
        for assigned, grant in CASES:
            await standing(committee, assigned, grant)
            assert bool(await hits(me)) == (await me.get(DOSSIER)).is_success, (assigned, grant)


async def test_members_search_only_sessions_they_were_summoned_to(pair: Pair, reported: Meeting):
    async with (
        await of_cell(pair[0], "deputy") as leader,
        await of_cell(pair[0], "member", "p04") as summoned,
        await of_cell(pair[0], "member") as newcomer,
        await pair[0].officer() as officer,
    ):
        assert (await hits(leader))[0]["link"].startswith("/phien/s1/ban-ghi?luc=")
        assert (await hits(summoned))[0]["link"] == "/phien/s1"
        assert await hits(newcomer) == await hits(officer) == []
        leave = member.update().values(left_at=datetime.now(UTC).date())
        await pair[0].services.database.write(lambda conn: conn.execute(leave))
        assert await hits(leader) == await hits(summoned) == []


async def test_upgrade_indexes_documents_of_earlier_sessions(pair: Pair, reported):
    def as_release_0_2_0_left_it(conn: Connection) -> None:
        search_queries.put_documents(conn, "s1", ())
        conn.execute(summary.update().values(reckoning=3))

    for side in pair:
        await side.services.database.write(as_release_0_2_0_left_it)
        await Indexer(side.services).index()
    async with (
        await of_cell(pair[0], "deputy") as leader,
        await of_cell(pair[0], "member", "p04") as summoned,
        await pair[1].officer() as officer,
    ):
        for reader in (leader, officer):
            assert [hit["name"] for hit in await hits(reader, "BC/CB")] == ["Báo cáo"]
        assert await hits(summoned, "BC/CB") == []


def store_search_with_words(conn: Connection) -> None:
    """Writes the session's first access as release 0.6.0 did."""
    body = (
        '{"about":"Sen vắng","account":"a","act":"searched","name":"Mến",'
        '"time":"2026-12-01T12:00:00.000Z"}'
    )
    covered = {"body": body, "prev": "0" * 64, "seq": 1, "session_id": "s1"}
    encoded = json.dumps(covered, ensure_ascii=False, separators=(",", ":")).encode()
    conn.execute(access_line.insert().values(**covered, hash=sha256(encoded).hexdigest()))


async def test_session_logs_say_who_searched_but_not_for_what(pair: Pair, reported: Meeting):
    for side in pair:
        await side.services.database.write(store_search_with_words)
    async with (
        await of_cell(pair[0], "deputy") as leader,
        await of_cell(pair[0], "member", "p04") as summoned,
        await pair[1].officer() as officer,
    ):
        assert await hits(leader)
        assert await hits(officer)
        shown = ok(await summoned.get("/api/sessions/s1/access"))
        records = shown["cell"], shown["committee"], ok(await officer.get(DOSSIER))["access"]
    for record in records:
        assert [line["about"] for line in record["lines"] if line["act"] == "searched"] == ["", ""]
        assert record["intact"]


def test_search_words_from_a_committee_are_dropped() -> None:
    line = {"at": "2026-12-01T12:00:00Z", "name": "Mến", "act": "searched", "about": "Sen vắng"}
    answer = httpx.Response(200, json={"lines": [line], "intact": True})
    assert "Sen" not in parse_response(answer, ReadingRecord).model_dump_json()

"""The officers' board: one tile per cell with its state, the most urgent first."""

from datetime import UTC, datetime, timedelta
from typing import Any

from server.base.access_scope import AccessScope
from server.oversight.portal.board import CellInstallation, build_board, month_start
from server.oversight.portal.live_board import filter_board
from server.store.federation.peers import BoardSession
from server.store.federation.verdicts import StoredMarks

NOW = datetime(2026, 12, 10, 3, 0, tzinfo=UTC)
PEERS = [CellInstallation(f"peer{n}", f"Chi bộ {n}") for n in range(1, 8)]


def row(n: int, stage: str, starts: timedelta, **more: Any) -> BoardSession:
    columns = {
        "peer_id": f"peer{n}",
        "session_id": f"s{n}",
        "cell_id": f"cell{n}",
        "cell_name": f"Chi bộ {n}",
        "title": "Sinh hoạt tháng 12",
        "starts_at": NOW + starts,
        "stage": stage,
        "status": {},
        "heard_at": NOW,
        "for_month": None,
        "opened_at": None,
        "earlier_sittings": None,
        "review": None,
        "received_at": None,
        "corrected": False,
        "seq": 0,
        "head": "",
        "peer_name": "",
        "signatures": None,
        "sign_by": None,
    }
    return BoardSession(**columns | more)


RUNNING = {
    "opened": True,
    "item": "5. Nghị quyết",
    "present": 16,
    "base": 20,
    "needed": 11,
    "recorder": "recording",
    "results": [{"title": "x", "arithmetic": "13/20, cần 11: thông qua", "passed": True}],
}
HOUR, DAY = timedelta(hours=1), timedelta(days=1)
ROWS = [
    row(1, "closed", -DAY, review="accepted", received_at=NOW - HOUR, status=RUNNING),
    row(2, "convened", DAY),
    row(3, "items", -HOUR, status=RUNNING),
    row(4, "closed", -5 * DAY, review="returned", received_at=NOW - HOUR, status=RUNNING),
    row(5, "closed", -2 * DAY - 9 * HOUR, status=RUNNING),
    row(6, "abandoned", -HOUR, status={"opened": False}),
]


def states(rows: list[BoardSession], now: datetime = NOW) -> dict[str, str]:
    return {tile.name: tile.state for tile in build_board("Đảng ủy", PEERS, rows, 2, now).tiles}


def test_board_sorts_cells_by_urgency():
    board = build_board("Đảng ủy xã Thử", PEERS, ROWS, 2, NOW)
    assert [tile.state for tile in board.tiles] == [
        "late",
        "returned",
        "in_session",
        "due",
        "reported",
        "idle",
        "idle",
    ]
    assert (board.committee, board.month) == ("Đảng ủy xã Thử", "12/2026")
    assert board.tiles[0].hours_late == 9


def test_board_shows_live_counts_only_with_recent_status():
    tile = build_board("", PEERS, ROWS, 2, NOW).tiles[2]
    assert (tile.present, tile.base, tile.needed, tile.item) == (16, 20, 11, "5. Nghị quyết")
    assert tile.arithmetic == "13/20, cần 11: thông qua"
    silent = [row(3, "items", -HOUR, status=RUNNING, heard_at=NOW - 2 * HOUR)]
    tile = build_board("", PEERS, silent, 2, NOW).tiles[0]
    assert (tile.state, tile.present, tile.recorder) == ("in_session", None, "")


def test_board_marks_report_late_only_after_deadline():
    rows = [row(5, "closed", -2 * DAY, status=RUNNING)]
    assert states(rows)["Chi bộ 5"] == "due"
    assert states(rows, NOW + timedelta(seconds=1))["Chi bộ 5"] == "late"
    never_opened = [row(2, "convened", -3 * DAY)]
    assert states(never_opened)["Chi bộ 2"] == "late"


def test_cell_tile_shows_upcoming_session_rather_than_reported_one():
    rows = [ROWS[0], row(1, "convened", DAY, session_id="next")]
    tiles = build_board("", PEERS[:1], rows, 2, NOW).tiles
    assert [(tile.state, tile.session_id) for tile in tiles] == [("due", "next")]


def test_unreviewed_report_stays_listed_after_next_session_is_convened():
    old = row(1, "closed", -40 * DAY, review="received", received_at=NOW - 39 * DAY, status=RUNNING)
    rows = [
        row(1, "convened", DAY, session_id="next"),
        row(1, "closed", -DAY, session_id="s2", review="received", received_at=NOW, status=RUNNING),
        old,
        row(1, "closed", -70 * DAY, session_id="s0", review="accepted", received_at=NOW - 69 * DAY),
    ]
    board = build_board("", PEERS[:1], rows, 2, NOW)
    assert [tile.session_id for tile in board.tiles] == ["next"]
    assert [tile.session_id for tile in board.waiting] == ["s1", "s2"]
    assert [past.session_id for past in board.tiles[0].dossiers] == ["s2", "s1", "s0"]
    # A month that is over is no tile of this one, and its dossier can still be opened.
    [idle] = build_board("", PEERS[:1], rows[3:], 2, NOW).tiles
    assert (idle.state, [past.session_id for past in idle.dossiers]) == ("idle", ["s0"])


def test_idle_cell_gets_own_tile_on_shared_installation():
    for review in ("received", "accepted"):
        old = row(1, "closed", -30 * DAY, review=review, received_at=NOW - 30 * DAY)
        new = row(2, "closed", -DAY, peer_id="peer1", review=review, received_at=NOW)
        tiles = build_board("", PEERS[:1], [old, new], 2, NOW).tiles
        assert [(tile.name, tile.state, tile.has_reported) for tile in tiles] == [
            ("Chi bộ 2", "reported", True),
            ("Chi bộ 1", "idle", False),
        ]


def test_cell_stays_marked_reported_while_next_session_is_due():
    done = row(1, "closed", -DAY, review="accepted", received_at=NOW, status=RUNNING)
    [tile] = build_board(
        "", PEERS[:1], [done, row(1, "convened", DAY, session_id="s9")], 2, NOW
    ).tiles
    assert (tile.state, tile.has_reported, tile.overdue) == ("due", True, False)


def test_session_not_opened_on_time_is_marked_overdue():
    [tile] = build_board("", PEERS[:1], [row(1, "waiting", -HOUR)], 2, NOW).tiles
    assert (tile.state, tile.has_reported, tile.overdue) == ("due", False, True)


def test_board_shows_document_number_of_received_report():
    numbered = {**RUNNING, "number": "Số 05-BC/CB"}
    here = row(1, "closed", -DAY, review="received", received_at=NOW, status=numbered)
    assert [tile.number for tile in build_board("", PEERS[:1], [here], 2, NOW).tiles] == [
        "Số 05-BC/CB"
    ]
    assert build_board("", PEERS[:1], [ROWS[0]], 2, NOW).tiles[0].number == ""


def test_installation_without_sessions_shows_as_idle():
    assert states([])["Chi bộ 7"] == "idle"


def test_month_start_uses_vietnam_time_zone():
    assert month_start(datetime(2026, 11, 30, 17, 30, tzinfo=UTC)).astimezone(UTC) == datetime(
        2026, 11, 30, 17, 0, tzinfo=UTC
    )


def marks(n: int, *tones: str) -> StoredMarks:
    three = [{"tone": tone, "headline": tone, "sentence": ""} for tone in tones]
    return StoredMarks(f"peer{n}", f"s{n}", NOW, three)


REPORTED = [
    row(n, stage, -DAY, review="received", received_at=NOW - (9 - n) * HOUR, status=RUNNING)
    for n, stage in enumerate(("closed", "abandoned", "closed"), start=1)
]
MARKS = [marks(1, "good", "good", "open"), marks(3, "open", "bad", "open")]


def test_review_queue_puts_bad_verdicts_and_abandoned_sessions_first():
    board = build_board("Đảng ủy", PEERS[:3], REPORTED, 2, NOW, MARKS)
    tasks = [(tile.session_id, tile.broken_off) for tile in board.waiting]
    assert tasks == [("s3", False), ("s2", True), ("s1", False)]
    for tile in (board.waiting[0], board.tiles[2]):
        assert [answer.tone for answer in tile.verdict.answers] == ["open", "bad", "open"]


def test_board_hides_verdicts_from_officer_without_access():
    cells = {past.session_id: (past.peer_id, past.cell_id) for past in REPORTED}
    scope = AccessScope("me", {cell: {"other": "Hà Thị Mến"} for cell in cells.values()})
    board = filter_board(build_board("Đảng ủy", PEERS[:3], REPORTED, 2, NOW, MARKS), scope, cells)
    assert [(tile.verdict, tile.broken_off) for tile in board.tiles] == [(None, False)] * 3
    assert [tile.name for tile in board.tiles] == ["Chi bộ 1", "Chi bộ 2", "Chi bộ 3"]


def test_same_named_cells_are_labelled_with_their_installation():
    peers = [CellInstallation(f"peer{n}", f"Máy {n}", spki=f"AAA{n}") for n in (1, 2, 3)]
    names = ("Chi bộ Nà Lúa", "chi bo na lua", "Chi bộ Gốc Đa")
    rows = [row(n, "convened", n * DAY, cell_name=name) for n, name in enumerate(names, start=1)]
    first, second, third = (t.installation for t in build_board("", peers, rows, 2, NOW).tiles)
    assert (first[:7], second[:7], third) == ("Máy 1, ", "Máy 2, ", "")
    assert first[7:] != second[7:]


def test_tile_and_dossiers_have_the_day_of_the_opening():
    accepted = {"review": "accepted", "received_at": NOW}
    rows = [
        row(1, "closed", -3 * DAY, opened_at=NOW - DAY, **accepted),
        row(1, "closed", -40 * DAY, opened_at=NOW - 38 * DAY, session_id="old", **accepted),
    ]
    [tile] = build_board("Đảng ủy", PEERS[:1], rows, 2, NOW).tiles
    assert (tile.starts_at, tile.meets_at) == (NOW - 3 * DAY, NOW - DAY)
    assert [dossier.meets_at for dossier in tile.dossiers] == [NOW - 38 * DAY]

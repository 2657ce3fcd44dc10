"""Computing a monthly summary's figures from stored reports, on both databases."""

from dataclasses import replace
from datetime import date
from types import SimpleNamespace

import pytest

from server.oversight.confirmations.tables import confirmation, confirmation_answer
from server.oversight.desk.figures import compute_figures
from server.oversight.desk.queries import put_figures
from server.oversight.monthly_summaries import files, views
from server.oversight.monthly_summaries import queries as monthly_summaries_queries
from server.oversight.monthly_summaries.drafting import load_draft
from server.oversight.monthly_summaries.figures import MonthTrend, behind
from server.oversight.monthly_summaries.loading import load_figures, load_months
from server.oversight.monthly_summaries.topics import classify, keywords
from server.oversight.monthly_summaries.views import earlier_months
from server.store.bodies import tree
from server.store.database import Connection, Database
from server.store.tables.accounts import account, installation
from server.store.tables.oversight import inbox
from server.store.tables.people import role
from tests.server.oversight.monthly_summaries.reports import (
    ABSENT,
    LONG_AGO,
    MONTH,
    PEER,
    add_body,
    add_cell,
    announce,
    report,
    sheet_of,
)
from tests.support.meeting import AGENDA, meeting
from tests.support.working import BROUGHT

TODAY = date(2025, 4, 10)


def province(conn: Connection) -> None:
    conn.execute(
        installation.insert().values(
            id="root", name="Tỉnh ủy Thử", kind="committee", created_at=LONG_AGO
        )
    )
    tree.create_root(conn, "root", "Tỉnh ủy Thử")
    for body in ("A", "B"):
        add_body(conn, body, "root")
    for name, body in (("above", None), ("of A", "A")):
        conn.execute(account.insert().values(id=name, phone=name, name=name, created_at=LONG_AGO))
        grant = {"id": name, "account_id": name, "role": "officer", "body_id": body}
        conn.execute(role.insert().values(**grant, granted_at=LONG_AGO))


def dispute(conn: Connection, session_id: str, person: str, *outcomes: str) -> None:
    asked = {"id": person, "session_id": session_id, "person_id": person, "person": person}
    conn.execute(
        confirmation.insert().values(**asked, statement={}, sampled=False, expires_at=LONG_AGO)
    )
    for n, outcome in enumerate(outcomes):
        answer = {"id": f"{person}{n}", "confirmation_id": person, "answer": "disputed"}
        rest = {"way": "call", "shown": {}, "about": "", "at": LONG_AGO, "outcome": outcome}
        conn.execute(confirmation_answer.insert(), answer | rest)


def figures_of(conn: Connection, body: str, month: str = MONTH):
    return load_figures(conn, load_months(conn, body, month, TODAY), body)


def assert_same_a_month_later(conn: Connection, *bodies: str) -> None:
    """Asserts that a month's totals stay the same when computed, faster, as an earlier month."""
    for body in bodies:
        now = MonthTrend.from_row(figures_of(conn, body).counts, month=MONTH)
        assert figures_of(conn, body, "2025-04").earlier[0] == now


@pytest.fixture
def conn_test(database: Database):
    """Runs a check in one transaction, on a province with the communes A and B."""
    return lambda check: database.write_blocking(lambda conn: (province(conn), check(conn)))


def test_monthly_figures_give_each_cells_progress_and_session_totals(conn_test):
    def check(conn: Connection) -> None:
        for cell in "abcdefgh":
            add_cell(conn, cell, "A")
        texts = ("Xin sửa đường ống nước", "Đề nghị làm đường bê tông")
        first = report(conn, "a", "2025-03-01", 18, petitions=texts, score_reckoned=90)
        dispute(conn, first, "p1", "unfounded", "")
        dispute(conn, first, "p2", "upheld")
        report(conn, "a", "2025-03-20", 3, kind="committee")
        report(conn, "a", "2025-04-01")
        report(conn, "a", "2025-02-28", 10)
        report(conn, "b", "2025-03-31", 12, "bad", tasks_due=5, tasks_done=2)
        report(conn, "c", "2025-03-03", None, None)
        report(conn, "d", "2025-03-03", 20, "open", kind="thematic")
        announce(conn, "e", "2025-03-03", "closed")
        announce(conn, "f", "2025-03-03", "convened", opened=False)
        announce(conn, "g", "2025-03-03", "abandoned", opened=False)

        figures = figures_of(conn, "A")
        assert [row.progress for row in figures.own_cells] == [
            *("met", "met", "unread", "partial", "unreported", "convened", "silent", "silent")
        ]
        assert figures.counts.model_dump() == {
            "cells": 8,
            "met": 2,
            "bodies_missing": 0,
            "sessions": 5,
            "unreported": 1,
            "unmeasured": 1,
            "expected": 60,
            "attended": 50,
            "scored": 1,
            "score_sum": 90,
            "sound": 2,
            "unchecked": 2,
            "doubtful": 0,
            "bad": 1,
            "disputes": 2,
            "disputes_open": 1,
            "tasks_due": 5,
            "tasks_done": 2,
            "petitions": {"roads": 1, "water": 1},
            "petitions_open": 2,
        }
        assert (figures.earlier[0].month, figures.earlier[0].attended) == ("2025-02", 10)
        assert [row.month for row in figures.earlier] == ["2025-02", "2025-01"], "paired in January"
        assert earlier_months(conn, "A", MONTH, TODAY).months == figures.earlier
        assert figures_of(conn, "root").counts == figures.counts
        assert figures_of(conn, "B").cells == []
        assert_same_a_month_later(conn, "A", "root")
        assert ABSENT not in figures.model_dump_json()

        for figure in ("sound", "unchecked", "bad", "unmeasured"):
            rows = [row for cell in behind(figure, figures.cells) for row in cell.sessions]
            assert len(rows) == getattr(figures.counts, figure)
        assert [row.cell_id for row in behind("not_met", figures.cells)] == list("cdefgh")
        monthly_summaries_queries.choose_topic(conn, first, "k0", "roads")
        assert figures_of(conn, "A").counts.petitions == {"roads": 2}
        conn.execute(inbox.update().filter_by(session_id=first).values(number=10**6))
        assert figures_of(conn, "A").counts.sound == 1, "a corrected report is not checked yet"

    conn_test(check)


def test_session_counts_for_committee_its_cell_belonged_to_then(conn_test):
    def check(conn: Connection) -> None:
        for cell in "abc":
            add_cell(conn, cell, "A")
            tree.place_cell(conn, (PEER, cell), "B", date(2025, 3, 15))
        report(conn, "a", "2025-03-14", 11)
        report(conn, "a", "2025-03-15", 12, kind="thematic")
        report(conn, "b", "2025-03-15", 13)

        old, new, whole = (figures_of(conn, body).counts for body in ("A", "B", "root"))
        assert (old.cells, old.met, old.attended) == (1, 1, 11)
        assert (new.cells, new.met, new.attended) == (2, 1, 25)
        assert (whole.cells, whole.met, whole.attended) == (3, 2, 36)
        assert figures_of(conn, "A", "2025-04").counts.cells == 0
        assert_same_a_month_later(conn, "A", "B", "root")
        shown = views.body_month(conn, "of A", "A", MONTH, TODAY)
        assert [row.readable for row in shown.cells] == [["a-2025-03-14"]]
        assert shown.above == []

    conn_test(check)


@pytest.mark.parametrize(("successor", "of_b"), [("B", 1), ("", 0)])
def test_sessions_of_dissolved_body_stay_in_monthly_figures(conn_test, successor, of_b):
    def check(conn: Connection) -> None:
        add_body(conn, "base", "A", "base")
        add_cell(conn, "a", "base")
        for day in ("2025-02-03", "2025-03-03"):
            report(conn, "a", day)
        tree.change_body(conn, "base", {"until": date(2025, 3, 15), "successor_id": successor})
        tree.place_cell(conn, (PEER, "a"), "B", date(2025, 3, 15))

        def sessions(month: str) -> list[int]:
            return [figures_of(conn, body, month).counts.sessions for body in ("A", "B", "root")]

        assert sessions("2025-02") == [1, 0, 1]
        assert sessions(MONTH) == [1 - of_b, of_b, 1]

    conn_test(check)


def test_province_sees_bodies_sorted_by_urgency_but_cannot_open_dossiers(conn_test):
    def check(conn: Connection) -> None:
        add_body(conn, "C", "root")
        for cell, body in zip("abc", "ABC", strict=True):
            add_cell(conn, cell, body)
        report(conn, "a", "2025-03-03")
        report(conn, "c", "2025-03-03", tone="bad")

        shown = views.body_month(conn, "above", "root", MONTH, TODAY)
        assert [(row.id, row.owed_month) for row in shown.bodies] == [(id_, MONTH) for id_ in "CBA"]
        (cell,) = views.cells_behind(conn, "above", "root", MONTH, TODAY, "bad")
        assert (cell.cell_id, len(cell.sessions), cell.readable) == ("c", 1, [])
        assert [row.month for row in views.due_summaries(conn, "of A", TODAY)] == [MONTH]
        assert views.due_summaries(conn, "above", TODAY) == [], "nobody is above the province"

    conn_test(check)


def test_late_report_or_backdated_cell_transfer_outdates_signed_summary(conn_test):
    def check(conn: Connection) -> None:
        for cell in "abc":
            add_cell(conn, cell, "A")
        report(conn, "a", "2025-03-03")
        signed = SimpleNamespace(body_id="A", peer_id="", counts=dict(figures_of(conn, "A").counts))

        def state() -> tuple[bool, bool]:
            (loaded,) = load_months(conn, "A", MONTH, TODAY, earlier=0)
            loaded = replace(loaded, summaries=[signed])
            return loaded.differs_from_summary("A"), loaded.needs_correction("A")

        assert state() == (False, False)
        tree.place_cell(conn, (PEER, "a"), "B", date(2025, 3, 1))
        assert state() == (True, True)
        report(conn, "b", "2025-03-04", 5)
        assert state() == (True, False), "as many reports as were signed for, but others"
        report(conn, "c", "2025-03-05")
        assert state() == (True, True)

    conn_test(check)


def test_summary_exports_say_that_an_open_dispute_awaits_review(conn_test):
    def check(conn: Connection) -> None:
        add_cell(conn, "a", "A")
        dispute(conn, report(conn, "a", "2025-03-03", 18, "doubt"), "p1", "")
        content = load_draft(conn, "A", MONTH, TODAY, "Lò Thị Mai").content

        page = files.render(content, "html").decode()
        (row,) = sheet_of(files.render(content, "xlsx"), "Buổi họp")
        assert row["Kiểm tra hồ sơ"] == "Cần xem lại; báo sai chờ xét"
        assert row["Kiểm tra hồ sơ"] in page
        assert "1 chờ xét, chưa tính là sai sót" in page

    conn_test(check)


def test_summary_exports_mark_unknown_figures_and_escape_names(conn_test):
    def check(conn: Connection) -> None:
        add_cell(conn, "a", "A", name="=1+1 <b>")
        report(conn, "a", "2025-03-03", None, None)
        content = load_draft(conn, "A", MONTH, TODAY, "Lò Thị Mai").content

        page = files.render(content, "html").decode()
        for words in ("Chưa có số liệu về đảng viên dự họp", "1 chưa kiểm tra xong", "=1+1 &lt;b"):
            assert words in page
        assert "0%" not in page.partition("<body>")[2]
        assert "đều đã họp" not in page
        book = files.render(content, "xlsx")
        (sums,), (row,) = sheet_of(book, "Tổng hợp"), sheet_of(book, "Buổi họp")
        assert (sums["Có mặt"], row["Có mặt"], row["Chi bộ"]) == ("", "", "=1+1 <b>")

    conn_test(check)


@pytest.mark.parametrize(
    ("text", "topic", "words"),
    [
        ("Xin hỗ trợ XI MĂNG làm đường", "roads", ("xi măng", "đường")),
        ("Đường ống đầu bản bị vỡ", "water", ("đường ống",)),
        ("Sửa điện, nạo vét kênh mương", "water", ("kênh", "mương")),
        ("Yêu cầu xử lý trách nhiệm về lũy tre", "other", ()),
    ],
)
def test_petition_topic_is_chosen_by_keyword_majority(text, topic, words):
    assert classify(text) == (topic, words)


def test_every_keyword_classifies_to_its_own_topic():
    assert all(classify(word)[0] == topic for word, topic in keywords().items())


def test_task_counts_once_in_month_with_several_sessions(conn_test):
    def hold(conn: Connection, cell: str, day: str, tasks, done=()) -> None:
        held = meeting(items=AGENDA[:2], tasks=tasks).gather().open().roll_call().to_items()
        held.item("i1")
        for task in done:
            held.give("p03", "review-task", task=task.id, outcome="done", result="Xong")
        figures = compute_figures(replace(held.state, ended_at=held.state.time))
        put_figures(conn, PEER, report(conn, cell, day), figures.model_dump(mode="json"))

    def check(conn: Connection) -> None:
        add_cell(conn, "a", "A")
        add_cell(conn, "b", "B")
        due = BROUGHT[:2]
        hold(conn, "a", "2025-03-03", due)
        hold(conn, "a", "2025-03-20", (due[0], replace(due[1], due="2026-12-20")), done=due)
        given_again = replace(due[0], id="s1:t1")
        hold(conn, "b", "2025-03-03", due)
        hold(conn, "b", "2025-03-04", (*due, given_again), done=[given_again])
        hold(conn, "b", "2025-04-03", due, done=due)
        a, b = figures_of(conn, "A"), figures_of(conn, "B")
        assert (a.counts.tasks_done, a.counts.tasks_due) == (2, 2)
        assert behind("tasks", a.cells) == []
        assert (b.counts.tasks_done, b.counts.tasks_due) == (1, 2)

    conn_test(check)


async def test_session_counts_for_the_month_in_its_log(database: Database) -> None:
    def check(conn: Connection) -> None:
        province(conn)
        add_cell(conn, "late", "A")
        report(conn, "late", "2025-04-02", month="2025-03")
        assert [figures_of(conn, "A", month).counts.met for month in (MONTH, "2025-04")] == [1, 0]
        assert_same_a_month_later(conn, "A")

    await database.write(check)

"""A session that is broken off and continued is one session, at the cell and at the committee."""

from collections.abc import Awaitable, Callable
from dataclasses import asdict, replace
from datetime import date, timedelta
from typing import Any

import pytest

from server.documents.reports.queries import unreported
from server.meeting.convening import preparation
from server.meeting.convening.sittings import earlier_sittings
from server.oversight.desk.figures import compute_figures
from server.oversight.desk.indexing import Indexer
from server.oversight.monthly_summaries.loading import load_months
from server.session.law.scoring import score_sheet
from server.store.bodies.tree import tree_on
from server.store.database import Connection
from server.store.tables.access import cell_officer, reading_grant
from server.store.tables.accounts import sign_in
from server.store.tables.oversight import followed
from server.store.tables.people import role
from server.worker import Worker
from tests.server.oversight.portal import grants
from tests.support.desk import Desk
from tests.support.installations import Pair, ok
from tests.support.rounds import EVENING, WATER, grouped_cell
from tests.support.sittings import AGENDA, Sittings, cell_of_nine
from tests.support.snapshots import from_snapshot

RESOLUTION = [{**AGENDA[1], "decision": "resolution"}]


def follow_clock(pair: Pair, desk: Desk) -> None:
    for side in pair:
        side.clock = lambda: desk.now
        side.services.rate_limiter.enforced = False


async def copy_of(pair: Pair, build: Callable[[Pair], Awaitable[Sittings]]) -> Sittings:
    s = await from_snapshot(pair, build)
    follow_clock(pair, s.cell.desk)
    return s


async def new_cell(pair: Pair) -> Sittings:
    desk = Desk(pair[0].services)
    follow_clock(pair, desk)
    await desk.administer()
    return await cell_of_nine(desk)


@pytest.fixture
async def s(pair: Pair) -> Sittings:
    return await copy_of(pair, new_cell)


async def deliver_reports(pair: Pair) -> None:
    """Runs only the worker's steps that prepare and send reports, and log their receipts."""
    services = pair[0].services
    worker = Worker(services, lambda: 0.0)
    await worker.reports.advance_all()
    await worker.outbox["reports"].send_due()
    await worker.reports.advance_all()
    await worker.client.close()
    await worker.app.close()
    assert not await services.database.read(unreported)


async def first_evening(s: Sittings) -> None:
    """70 minutes without members 7 and 8. Three speak; there is one task and one petition."""
    await s.begin(present=range(7), excused=[8])
    item = await s.start_item()
    await s.speak(3, 4, 6)
    await s.give("give-task", person=s.people[4], text="Đo ống", due="2026-11-20")
    await s.give("petition", person=s.people[3], text="Đề nghị xã sửa cầu.")
    s.wait(70)
    await s.give("finish-item", item=item, conclusion="Bản ổn định.")
    await s.adjourn()


async def last_evening(s: Sittings) -> None:
    """28 minutes without members 6 and 8, in which the cell votes at once and scores itself."""
    await s.begin(present=[*range(6), 7], excused=[8])
    item = await s.start_item()
    s.wait(28)
    await s.give("open-vote", motion="m1")
    await s.carry()
    await s.give("finish-item", item=item)
    state = await s.give("conclude", text="Xong.")
    sheet = score_sheet(state, state.time, {})
    state = await s.give("claim-score", points={row.key: 0 for row in sheet if not row.whole})
    assert state.work.score is not None
    await s.give("agree-score", total=state.work.score.total)
    await s.close()


async def after_first_evening(pair: Pair) -> Sittings:
    s = await copy_of(pair, new_cell)
    await s.draft()
    await first_evening(s)
    await deliver_reports(pair)
    return s


async def after_last_evening(pair: Pair) -> Sittings:
    s = await copy_of(pair, after_first_evening)
    await s.copy()
    await last_evening(s)
    await deliver_reports(pair)
    return s


@pytest.fixture
async def continued(pair: Pair) -> Sittings:
    return await copy_of(pair, after_last_evening)


async def measures(s: Sittings) -> dict[str, tuple[int, int, bool]]:
    state = await s.state()
    lines = state.work.score.lines if state.work.score else score_sheet(state, state.time, {})
    return {line.key: (line.part, line.whole, line.forfeited) for line in lines if line.whole}


async def at_committee(pair: Pair, s: Sittings, *paths: str) -> list[Any]:
    """Delivers all reports, and returns what an officer gets at these paths."""
    await deliver_reports(pair)
    await Indexer(pair[1].services).index()
    async with await pair[1].officer() as officer:
        now = s.cell.desk.now
        fresh = sign_in.update().values(last_seen_at=now, expires_at=now + timedelta(days=1))
        await pair[1].services.database.write(lambda conn: conn.execute(fresh).rowcount)
        return [ok(await officer.get(f"/api/officer/{path}")) for path in paths]


async def answers(pair: Pair, s: Sittings) -> list[Any]:
    verdicts = await at_committee(pair, s, *(f"sessions/{key}/verdict" for key in s.ids))
    return [verdict["answers"] for verdict in verdicts]


def keys(answer: Any) -> list[str]:
    return [row["key"] for row in answer["grounds"]]


def faults(verdict: Any) -> list[str]:
    grounds = (*verdict["lawful"]["grounds"], *verdict["intact"]["grounds"])
    return [row["sentence"] for row in grounds if row["tone"] in ("doubt", "bad")]


async def test_score_and_figures_cover_both_sittings(continued: Sittings) -> None:
    assert await measures(continued) == {
        "length": (98, 90, False),
        "present": (8, 9, False),
        "speakers": (3, 8, False),
    }
    stored = compute_figures(await continued.state())
    figures = stored.figures
    assert (figures.minutes, figures.attended, figures.expected) == (98, 8, 9)
    assert (figures.speakers, figures.partly_present) == (3, 2)
    assert (stored.undiscussed, stored.unexcused, stored.excused) == ([], [], 1)
    assert stored.roll is not None
    assert list(stored.roll.absent) == [continued.cell.members[8].id]


async def test_documents_cite_the_first_sitting_and_state_its_work(continued: Sittings) -> None:
    minutes, report = await continued.documents()
    for document in (minutes, report):
        assert "lần họp 1 lúc 19 giờ 30 ngày 05/11/2026 (Biên bản số 01-BB/CB)" in document
        assert "Đã xong mục “Tình hình bản”. Có 1 kiến nghị. Đã giao 1 việc." in document
        assert "Tính chung 2 lần họp, hội nghị làm việc 98 phút." in document
        assert "có 8/9 đảng viên dự ít nhất một lần" in document
        assert "Chỉ dự lần họp 1: đồng chí Lò A H." in document
        assert "Chỉ dự lần họp 2: đồng chí Lò A K." in document
        assert "chưa được kiểm điểm" not in document
        assert "Việc giao kỳ trước" not in document
        assert "không có ý kiến hay kết luận nào được ghi" not in document
    assert "Đo ống" in report
    assert "Những điểm cần lưu ý. Không có." not in report


async def test_committee_counts_one_session_of_98_minutes(pair: Pair, continued: Sittings) -> None:
    first, last = continued.ids
    paths = [f"sessions/{key}/verdict" for key in continued.ids]
    paths += [f"sessions/{first}", f"sessions/{last}", "periods/2026-11/figures"]
    adjourned, verdict, *dossiers, month = await at_committee(pair, continued, *paths)
    lawful = verdict["answers"]["lawful"]
    assert faults(verdict["answers"]) == []
    assert "sittings.checked" in keys(lawful)
    unfounded = {"sittings.stated", "session.short", "figures.short", "figures.undiscussed"}
    assert unfounded.isdisjoint(keys(lawful))
    assert not any("tasks_" in key for key in keys(lawful))
    assert "98 phút, cần 90 (2 lần họp)" in [fact["value"] for fact in lawful["facts"]]
    assert (lawful["tone"], "8/9 dự họp" in lawful["sentence"]) == ("good", True)
    assert "figures.short" not in keys(adjourned["answers"]["lawful"])
    assert [(row["session_id"], row["figures"]["minutes"]) for row in month["sessions"]] == [
        (last, 98)
    ]
    for dossier in dossiers:
        assert [link["session_id"] for link in dossier["sittings"]] == [first, last]
    counts = await month_counts(pair, continued)
    assert (counts.met, counts.sessions, counts.attended, counts.expected) == (1, 1, 8, 9)
    assert counts.sound + counts.unchecked + counts.doubtful + counts.bad == 1
    assert counts.petitions_open == 1


async def test_cells_pages_link_the_sittings(continued: Sittings) -> None:
    for key in continued.ids:
        links = (await continued.cell.at(key, "GET")).sittings
        assert [(link.number, link.session_id) for link in links] == [*enumerate(continued.ids, 1)]


async def test_sittings_add_up_across_a_cancelled_one(pair: Pair) -> None:
    s = await copy_of(pair, after_first_evening)
    await s.copy(days=0.5)
    await s.convene()
    await s.cell.at(s.ids[-1], "POST", "/cancel", {"reason": "Mưa lũ lớn"})
    await s.copy(days=0.5)
    await s.begin(present=range(8))
    await s.start_item()
    await s.speak(5)
    s.wait(10)
    await s.adjourn()
    await s.copy(days=0.5)
    await last_evening(s)
    del s.ids[1]
    assert await measures(s) == {
        "length": (108, 90, False),
        "present": (8, 9, False),
        "speakers": (4, 8, False),
    }
    minutes, _ = await s.documents()
    assert "Đây là lần họp thứ 3" in minutes
    assert "lần họp 2 lúc 19 giờ 30 ngày 06/11/2026" in minutes
    assert "Chỉ dự lần họp 1, 2: đồng chí Lò A H." in minutes


def overstated(*args: Any) -> Any:
    return tuple(replace(row, minutes=row.minutes + 10) for row in earlier_sittings(*args))


async def test_overstated_sitting_is_doubted_in_later_verdicts_as_far_as_their_reader_may_know(
    pair: Pair, monkeypatch: pytest.MonkeyPatch
) -> None:
    s = await copy_of(pair, after_first_evening)
    with monkeypatch.context() as patch:
        patch.setattr(preparation, "earlier_sittings", overstated)
        await s.copy()
        await s.begin()
    await s.adjourn()
    await s.copy()
    await last_evening(s)
    first, second, last = (f"sessions/{key}/verdict" for key in s.ids)
    verdicts = await at_committee(pair, s, first, last, second, last)
    _, awaiting, doubted, inheriting = (row["answers"]["lawful"] for row in verdicts)
    assert (awaiting["tone"], keys(awaiting)[0]) == ("open", "sittings.verdict_awaited")
    assert (doubted["tone"], keys(doubted)[0]) == ("doubt", "sittings.differs")
    assert (inheriting["tone"], keys(inheriting)[0]) == ("doubt", "sittings.doubt_lawful")

    committee = pair[1]
    follower = (await committee.services.database.read(grants.ids))["officer"]

    async def read_alone(session_id: str) -> tuple[str, Any]:
        def grant(conn: Connection) -> None:
            row = conn.execute(followed.select()).first()
            assert row is not None
            cell = {"peer_id": row.peer_id, "cell_id": row.cell_id}
            accounts = conn.execute(role.select().filter_by(role="officer")).all()
            conn.execute(cell_officer.delete())
            conn.execute(reading_grant.delete())
            conn.execute(sign_in.update().values(last_seen_at=now, expires_at=now + timedelta(1)))
            conn.execute(cell_officer.insert().values(**cell, account_id=follower, assigned_at=now))
            for account in accounts:
                times = {"asked_at": now, "decided_at": now, "until": now.date() + timedelta(2)}
                ids = {"id": account.account_id, "account_id": account.account_id}
                conn.execute(
                    reading_grant.insert().values(**cell, **ids, **times, session_id=session_id)
                )

        now = s.cell.desk.now
        async with await committee.officer() as officer:
            await committee.services.database.write(grant)
            assert not ok(await officer.get(f"/api/officer/sessions/{session_id}")).get("sittings")
            response = await officer.get(f"/api/officer/sessions/{session_id}/verdict")
            return response.text, ok(response)["answers"]["lawful"]

    text, lawful = await read_alone(s.ids[-1])
    assert (lawful["tone"], keys(lawful)[0]) == ("doubt", "committee_sessions.withheld")
    assert "Mở báo cáo của lần họp" not in text
    assert "sittings.doubt" not in text
    text, _ = await read_alone(s.ids[0])
    assert "bế mạc ngày" not in text


async def test_sitting_without_a_report_is_called_unchecked(
    pair: Pair, monkeypatch: pytest.MonkeyPatch
) -> None:
    def unknown(*args: Any) -> Any:
        return tuple(replace(row, session="elsewhere") for row in earlier_sittings(*args))

    s = await copy_of(pair, after_first_evening)
    monkeypatch.setattr(preparation, "earlier_sittings", unknown)
    await s.copy()
    await last_evening(s)
    _, verdict = await answers(pair, s)
    assert verdict["lawful"]["tone"] == "open"
    assert "sittings.unreported" in keys(verdict["lawful"])


async def test_papers_and_reviews_of_the_first_sitting_count(
    pair: Pair, s: Sittings, pdf: Callable[..., bytes]
) -> None:
    await s.draft(starts_at=EVENING - timedelta(days=1), kind="thematic")
    await s.begin()
    await s.start_item()
    for words in ("Mua ống", "Đào rãnh", "Lắp van"):
        await s.give("give-task", person=s.people[4], text=words, due="2026-11-04")
    await s.adjourn()
    await s.cell.upload(await s.draft(starts_at=EVENING + timedelta(days=2)), pdf(pages=1))
    await s.begin()
    item = await s.start_item()
    bought, dug, fitted = (task.id for task in (await s.state()).convened.tasks)
    await s.give("review-task", task=bought, outcome="done")
    await s.give("review-task", task=dug, outcome="ongoing")
    await s.give("finish-item", item=item)
    await s.adjourn()
    detail = await s.copy(days=0.5)
    assert [task.id for task in detail.tasks] == [fitted]
    assert len(detail.documents) == 1
    await last_evening(s)
    score = await measures(s)
    assert (score["papers"], score["tasks"]) == ((1, 1, False), (1, 3, False))
    *_, verdict = await answers(pair, s)
    assert not [key for key in keys(verdict["lawful"]) if "tasks_" in key or "papers" in key]
    assert not [row for row in verdict["intact"]["grounds"] if row["tone"] == "bad"]


async def test_open_amendments_are_decided_in_the_next_sitting(pair: Pair, s: Sittings) -> None:
    async def propose(member: int, action: str, words: str) -> None:
        version = (await s.state()).drafts[item].current.number
        proposal = {"item": item, "version": version, "action": action, "part": "levy"}
        await s.give("propose-amendment", person=s.people[member], text=words, **proposal)

    await s.cell.save_resolution(await s.draft(items=RESOLUTION), "Góp hai ngày công.")
    await s.begin()
    item = await s.start_item()
    await propose(3, "add", "Xong trước Tết.")
    await s.give("take-amendment", amendment="a1")
    await propose(4, "add", "Hộ nghèo được miễn.")
    await propose(6, "change", "Góp ba ngày công.")
    await s.adjourn()
    await s.copy()
    await s.begin(present=range(6))
    item = await s.start_item()
    draft = (await s.state()).drafts[item]
    waiting = [(row.id, row.person, row.words) for row in draft.open_amendments]
    assert waiting == [
        ("a1", s.people[4], "Hộ nghèo được miễn."),
        ("a2", s.people[6], "Góp ba ngày công."),
    ]
    await s.give("put-amendment", amendment="a1")
    await s.carry()
    state = await s.give("take-amendment", amendment="a2")
    text = state.drafts[item].current
    points = {part["text"] for part in asdict(text.text)["parts"]}
    assert points == {"Góp ba ngày công.", "Hộ nghèo được miễn.", "Xong trước Tết."}
    await s.give("put-draft", item=item, version=text.number)
    await s.carry()
    await s.give("finish-item", item=item)
    await s.give("conclude", text="Xong.")
    s.wait(95)
    await s.close()
    minutes, _ = await s.documents()
    assert minutes.count("Chuyển từ lần họp trước: ") == 2
    assert "không chuyển sang lần họp này" not in minutes
    _, verdict = await answers(pair, s)
    assert faults(verdict) == []


async def test_amendment_to_words_that_were_changed_is_stated(s: Sittings) -> None:
    await s.cell.save_resolution(await s.draft(items=RESOLUTION), "Góp hai ngày công.")
    await s.begin()
    proposal = {"item": await s.start_item(), "version": 1, "action": "change", "part": "levy"}
    await s.give("propose-amendment", person=s.people[3], text="Góp tiền.", **proposal)
    await s.give("propose-amendment", person=s.people[4], text="Góp tre.", **proposal)
    await s.give("take-amendment", amendment="a1")
    await s.adjourn()
    await s.copy()
    await s.begin()
    await s.adjourn()
    minutes, _ = await s.documents()
    assert "Lò A E ở lần họp trước về việc sửa thành “Góp tre” không chuyển sang" in minutes


@pytest.mark.parametrize("ending", ["adjourn", "abandon"])
async def test_preparing_the_month_continues_a_session_with_nothing_left(
    s: Sittings, ending: str
) -> None:
    await s.draft(items=AGENDA[:1])
    await s.begin()
    await s.give("finish-item", item=await s.start_item())
    await (s.adjourn() if ending == "adjourn" else s.give("abandon", reason="Mất điện"))
    draft = await s.prepare_month()
    assert ([item.title for item in draft.items], draft.obstacles) == (["Kết luận buổi họp"], [])
    assert [link.session_id for link in draft.sittings] == [s.ids[0], draft.id]
    s.ids.pop()
    assert (await s.prepare_month()).id == draft.id


async def test_a_sitting_is_continued_once(continued: Sittings) -> None:
    continued.ids.pop()
    assert (await continued.copy(days=3)).sittings == []


async def test_copy_for_a_distant_month_is_another_session(pair: Pair) -> None:
    s = await copy_of(pair, after_first_evening)
    draft = await s.copy(days=70)
    assert (draft.sittings, [task.text for task in draft.tasks]) == ([], ["Đo ống"])


async def test_month_is_met_on_the_day_that_the_session_began(pair: Pair) -> None:
    s = await copy_of(pair, after_first_evening)
    await s.copy(days=20)
    await last_evening(s)
    await Indexer(s.cell.desk.services).index()
    calendar = await s.cell.desk("GET", "/api/cells/{cell_id}/calendar", cell_id=s.cell.id)
    (month,) = (duty for duty in calendar.duties if "05/11" in duty.sentence)
    assert (month.topic, month.urgency) == ("month", "met")


async def test_convened_continuation_does_not_make_the_month_late(pair: Pair) -> None:
    s = await copy_of(pair, after_first_evening)
    await s.copy(days=20)
    await s.convene()
    s.wait(15 * 24 * 60)
    await Indexer(s.cell.desk.services).index()
    calendar = await s.cell.desk("GET", "/api/cells/{cell_id}/calendar", cell_id=s.cell.id)
    (month,) = (duty for duty in calendar.duties if duty.session_id == s.ids[1])
    assert month.urgency == "due"
    assert month.sentence.endswith("buổi họp bắt đầu ngày 05/11, họp tiếp ngày 25/11.")


@pytest.mark.parametrize("ending", ["adjourn", "abandon"])
async def test_first_sitting_is_unfinished_until_the_closing_one_has_come(
    pair: Pair, s: Sittings, ending: str
) -> None:
    first = await s.draft()
    await s.begin()
    await s.start_item()
    await s.speak(3)
    await (s.adjourn() if ending == "adjourn" else s.give("abandon", reason="Mất điện"))

    async def first_dossier() -> tuple[Any, Any]:
        verdict, board = await at_committee(pair, s, f"sessions/{first}/verdict", "board")
        (tile,) = (row for row in board["waiting"] if row["session_id"] == first)
        return verdict["answers"]["lawful"], tile

    lawful, tile = await first_dossier()
    assert (lawful["headline"], tile["broken_off"]) == ("Họp chưa xong", True)
    await s.prepare_month()
    if ending == "abandon":  # one case suffices for a second sitting that does not close either
        await s.begin()
        await s.adjourn()
        lawful, tile = await first_dossier()
        assert (lawful["headline"], tile["broken_off"]) == ("Họp chưa xong", True)
        await s.copy(days=0.5)
    await s.begin()
    await s.finish()
    lawful, tile = await first_dossier()
    assert (lawful["tone"], lawful["headline"]) == ("good", "Đã họp tiếp và bế mạc")
    assert "figures.short" not in keys(lawful)
    assert not tile["broken_off"]
    assert tile["verdict"]["answers"][0]["headline"] == lawful["headline"]
    s.wait(24 * 60)
    lawful, _ = await first_dossier()
    assert (lawful["tone"], lawful["grounds"][0]["code"]) == ("doubt", "unsigned")
    assert f"sittings.{ending}ed_finished" in keys(lawful)


async def month_counts(pair: Pair, s: Sittings) -> Any:
    await at_committee(pair, s, *(f"sessions/{key}/verdict" for key in s.ids))

    def read(conn: Connection) -> Any:
        root = tree_on(conn, date(2026, 12, 1)).root
        _, november = load_months(conn, root, "2026-12", date(2026, 12, 31), earlier=1)
        (in_full,) = load_months(conn, root, "2026-11", date(2026, 12, 31), earlier=0)
        assert november.trend(root) == in_full.trend(root)
        return in_full.counts(root)

    return await pair[1].services.database.read(read)


async def test_two_logs_that_continue_one_sitting_are_doubted_and_count_once(
    pair: Pair, monkeypatch: pytest.MonkeyPatch
) -> None:
    s = await copy_of(pair, after_last_evening)
    first = s.ids[0]
    stated = (await s.state()).convened.sittings
    assert list(map(faults, await answers(pair, s))) == [[], []]
    monkeypatch.setattr(preparation, "earlier_sittings", lambda *_: stated)
    s.ids.append(first)
    await s.copy(days=1.75)
    del s.ids[-2]
    await last_evening(s)
    _, one, other = (verdict["lawful"] for verdict in await answers(pair, s))
    assert keys(one)[0] == keys(other)[0] == "sittings.continued_twice"
    assert ("07/11/2026" in one["sentence"], "06/11/2026" in other["sentence"]) == (True, True)
    month, dossier = await at_committee(pair, s, "periods/2026-11/figures", f"sessions/{first}")
    assert [row["figures"]["minutes"] for row in month["sessions"]] == [98]
    assert [link["number"] for link in dossier["sittings"]] == [1, 2, 2]
    counts = await month_counts(pair, s)
    assert (counts.sessions, counts.doubtful, counts.attended) == (1, 1, 8)


async def test_session_that_was_broken_off_keeps_the_papers_of_its_open_items(
    s: Sittings, pdf: Callable[..., bytes]
) -> None:
    draft = await s.cell.at(await s.draft(), "GET")
    for pages, item in enumerate(draft.items, 1):
        await s.cell.upload(draft.id, pdf(pages), item_id=item.id)
    await s.begin()
    await s.give("finish-item", item=await s.start_item())
    await s.give("abandon", reason="Mất điện")
    blobs = s.cell.desk.services.blobs
    continuation = await s.prepare_month()
    (paper,), (item,) = continuation.documents, continuation.items
    assert (paper.pages, paper.item_id, continuation.obstacles) == (2, item.id, [])
    assert await blobs.get(f"document/{paper.id}/file.pdf")
    assert sum(name.endswith("/file.pdf") for name in await blobs.list_folder("document/")) == 3


async def test_committee_checks_three_sittings_across_a_cancelled_one_and_counts_one_absence(
    pair: Pair, s: Sittings
) -> None:
    await s.draft()
    for speaker in (4, 5):
        await s.begin(present=range(8))
        await s.start_item()
        await s.speak(speaker)
        s.wait(10)
        await s.adjourn()
        await s.copy(days=0.5)
        if speaker == 4:
            await s.convene()
            await s.cell.at(s.ids[-1], "POST", "/cancel", {"reason": "Mưa lũ lớn"})
            await s.copy(days=0.5)
    await s.begin(present=range(8))
    await s.finish()
    del s.ids[1]
    verdicts = await answers(pair, s)
    assert list(map(faults, verdicts)) == [[], [], []]
    *earlier, last = (keys(verdict["lawful"]) for verdict in verdicts)
    assert last.count("sittings.checked") == 2
    assert [key for key in last if "unexcused" in key] == ["record.unexcused"]
    assert not [key for found in earlier for key in found if "unexcused" in key]
    calendars, month = await at_committee(pair, s, "calendars", "periods/2026-11/figures")
    assert "vắng" not in str(calendars)
    assert "gần nhất" not in str(month)


async def test_reconvened_group_keeps_what_it_said_changed_and_voted(desk: Desk) -> None:
    s = Sittings(await grouped_cell(desk, 51))
    group = range(0, 51, 3)

    async def begin(session: str, present: int) -> None:
        s.ids.append(session)
        s.cell.become(3)
        state = await s.state()
        s.cell.desk.now = state.starts_at
        s.people = {n: str(state.person_of(s.cell.members[n].id)) for n in group}
        await s.give("open")
        await s.give("name-secretary", person=s.people[0])
        await s.give("start-roll-call")
        await s.give("mark-all-in-room", people=[*s.people.values()][:present])
        await s.give("finish-roll-call")
        await s.give("approve-agenda")

    async def decide(motion: str, item: str) -> None:
        hands = [{"person": s.people[n], "choice": "approve"} for n in group[:10]]
        await s.give("enter-hands", motion=motion, hands=hands)
        await s.give("close-vote", motion=motion)
        await s.give("announce", motion=motion)
        await s.give("finish-item", item=item)

    draft = await s.cell.round_draft()
    await s.cell.save_resolution(draft.id, "Góp hai ngày công.")
    first, *_ = await s.cell.convene(draft.id)
    await begin(first, present=17)
    item = await s.start_item()
    await s.give("note", item=item, person=s.people[6], text="Ống đã cũ.")
    await s.give("open-vote", motion="m1")
    await decide("m1", item)
    change = {"version": 1, "action": "change", "part": "levy", "text": "Góp một ngày công."}
    await s.give("propose-amendment", item=await s.start_item(2), **change)
    await s.give("take-amendment", amendment="a1")
    await s.give("abandon", reason="Mất điện")

    await begin(await s.cell.choose_time(first, 1), present=12)
    await s.give("postpone-item", item=next(iter((await s.state()).items)), reason="Đã biểu quyết")
    item = await s.start_item(2)
    state = await s.give("put-draft", item=item, version=1)
    assert state.pending is not None
    await decide(state.pending.id, item)
    await s.give("conclude", text="Xong.")
    await s.close()

    summary = await s.cell.summary(first)
    stopped = "Tổ 1 (buổi dừng giữa chừng)"
    assert [(row.group, row.text, row.outcome) for row in summary.opinions] == [
        (stopped, "Ống đã cũ.", ""),
        (stopped, "Góp một ngày công.", "Đã tiếp thu, không biểu quyết riêng."),
        (stopped, WATER, "Tổ biểu quyết và tán thành. Tán thành: 10/16."),
    ]
    votes = [(group.group, group.approve) for vote in summary.votes for group in vote.groups]
    assert votes == [(stopped, 10), ("Tổ 1", 10)]
    assert (summary.attendance.attended, summary.attendance.expected) == (17, 17)
    minutes, report = await s.documents()
    assert "Đây là lần họp thứ 2" in minutes
    lost = "không giữ thay đổi mà lần họp 1 đã đưa vào dự thảo: sửa thành “Góp một ngày công"
    assert (lost in minutes, lost in report) == (True, True)
    assert any("Tổ 1: văn bản của lần họp cuối không giữ 1 " in row for row in summary.warnings)

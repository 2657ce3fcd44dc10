"""A session's chapters, and the attendance figure that they share with the other screens."""

from dataclasses import replace

from server.oversight.desk.figures import compute_figures
from server.recordings.chapters import Chapter, chapters_of
from server.verify.answers import ground
from tests.server.session.law.scripted import after, clock
from tests.server.verify.answering import ALL, answers, cast, split
from tests.support.hall import hall
from tests.support.meeting import Meeting, convened
from voting.translatable import translate


def chapters(meeting: Meeting) -> list[Chapter]:
    log = [entry.logged() for entry in meeting.entries]
    return chapters_of(meeting.state.session, log, answers(meeting).points)


def at_vote(meeting: Meeting, *present: str) -> Meeting:
    meeting.gather(*present).open().give("p01", "start-roll-call")
    for person in present:
        meeting.check_in(person)
    return meeting.give("p01", "finish-roll-call").to_items().to_vote()


def test_removal_and_voided_vote_are_incidents_before_the_repeated_vote() -> None:
    meeting = at_vote(Meeting(convened(7, 0)), *ALL)
    meeting.wait(5).give("p01", "remove", person="p07", reason="Có người ngoài")
    cast(meeting.wait(5).open_vote(), split(3, 6))
    meeting.give("p01", "void-vote", motion="m1", reason="Lỗi đường truyền")
    cast(meeting.wait(5).give("p01", "repeat-vote", motion="m1"), split(5, 6), "m2")
    meeting.give("p01", "close-vote", motion="m2").wait(5).give("p01", "announce", motion="m2")

    roll, *items, removal, voided, vote = chapters(meeting)
    assert (roll.kind, {item.kind for item in items}) == ("roll", {"item"})
    assert (removal.kind, voided.kind) == ("incident", "incident")
    assert "(Đảng viên 07) bị mời ra" in removal.title
    assert "(3/7 tán thành, 3 không tán thành, cần 4), lý do: “Lỗi đường truyền”" in voided.title
    assert (vote.outcome, vote.figures) == ("passed", "5/7, cần 4")
    assert (vote.at, vote.until) == (meeting.state.motions["m2"].opened_at, meeting.state.time)


def test_late_arrival_is_no_key_moment_but_a_lost_site_is() -> None:
    meeting = at_vote(Meeting(convened(7, 0)), *ALL)
    log = [entry.logged() for entry in meeting.entries]
    late = ground("record.absence", meeting.now, who="An", what="muộn", reason="", missed="")
    lost = ground("record.site_lost", meeting.now, site="Bản", length="5 phút", votes="", names="")
    found = chapters_of(meeting.state.session, log, [late, lost])
    incidents = {chapter.title: chapter.routine for chapter in found if chapter.kind == "incident"}
    assert incidents == {late.sentence: True, lost.sentence: False}


def test_recess_is_a_chapter_that_interrupts_its_item() -> None:
    steps = "report, at 19:40, recess, at 19:50, resume, at 20:00, recess, at 20:05, abandon"
    parts = [part for part in chapters(after(steps)) if part.kind == "item"]
    assert [part.title.split(".")[0] for part in parts] == ["1", "Nghỉ giải lao"] * 2
    assert translate(parts[1].title, "en") == "Recess"
    times = [clock(time) for time in ("19:30", "19:40", "19:50", "20:00", "20:05")]
    assert [part.at for part in parts] == times[:-1]
    assert [part.until for part in parts] == times[1:]


def test_election_chapter_names_the_winner() -> None:
    meeting = hall("elect_committee", 7).propose("secretary", "p03", "p04").board()
    meeting.on_paper([2], [5])
    assert chapters(meeting)[-1].note == "Trúng cử: Đảng viên 04"


def test_attendance_counts_members_and_the_roll_call_counts_voters() -> None:
    """p06 is absent, p07 suspended, p08 a visitor, p09 probationary, p10 and p11 exempt."""
    summons = convened(8, 1, 2)
    roster = list(summons.roster)
    roster[6], roster[7] = replace(roster[6], suspended=True), replace(roster[7], temporary="here")
    eligibility = replace(summons.eligibility, cannot_meet=7, denominator=7, needed=4)
    meeting = Meeting(replace(summons, roster=tuple(roster), eligibility=eligibility))
    meeting.gather(*ALL[:5], "p08", "p09", "p10").open().in_sound_and_picture()
    cast(meeting.roll_call().to_items().to_vote().open_vote(), split(5, 5))
    meeting.cast("p10", "approve").give("p01", "close-vote", motion="m1")
    meeting.give("p01", "announce", motion="m1").wait(90 * 60).to_agreement().give("p01", "close")

    figures = compute_figures(meeting.state).figures
    assert (figures.attended, figures.expected) == (7, 8)
    assert chapters(meeting)[0].figures == "6/7 chính thức có mặt"
    assert answers(meeting).lawful.sentence.endswith("; 7/8 dự họp.")


def test_reserved_opinion_stays_in_the_api_and_is_no_key_point() -> None:
    (reserved,) = (c for c in chapters(after("concluded, p04 reserve-opinion i2")) if c.routine)
    assert (reserved.kind, reserved.title) == ("incident", "Đồng chí Đảng viên 04 bảo lưu ý kiến")

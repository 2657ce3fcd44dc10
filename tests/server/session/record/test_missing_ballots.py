"""Each voter has one outcome in a vote, and console, minutes, report and verdict agree on it."""

from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import timedelta

import pytest

from server.base.times import to_text
from server.session.law.context import ROOM, TrackFact
from server.session.log import events
from server.session.record.record import SessionRecord
from tests.server.verify.answering import FULL_LENGTH, answers, ground_of, seven
from tests.support import callers, sites
from tests.support.ballot_box import APPROVE, DISAPPROVE, online
from tests.support.hall import classified, hall, people
from tests.support.meeting import AGENDA, Meeting, convened, refusal_code
from tests.support.sealed import sealed_texts

pytestmark = pytest.mark.slow

LAST = "đồng chí Đảng viên 07"
HALL = TrackFact(ROOM, "microphone", False, True)
SOUND = TrackFact("p01", "microphone", False, True)


def before_vote(browsers: int = 7, law: int = 5) -> Meeting:
    first = convened(official=7, probationary=0, mode="online", rules=callers.TELEPHONE_RULING)
    m = Meeting(replace(first, law=law))
    m.gather(*people(1, browsers)).open().in_sound_and_picture()
    return m.roll_call().to_items().wait(FULL_LENGTH).to_vote()


def voting(m: Meeting, in_favour: int = 3) -> Meeting:
    """Six of seven vote at once. With three in favour, the seventh ballot decides."""
    m.open_vote()
    for n, person in enumerate(people(1, 6)):
        m.cast(person, "approve" if n < in_favour else "disapprove")
    return m


def close(m: Meeting) -> Meeting:
    return m.give("p01", "close-vote", motion="m1", despite_disconnected=True)


def ended(m: Meeting) -> Meeting:
    return m.give("p01", "announce", motion="m1").wait(600).to_close()


def on_telephone() -> Meeting:
    return callers.join(before_vote(browsers=6), "p07")


def locked_out() -> Meeting:
    m = before_vote(browsers=6)
    wait = events.RecoveryAwaited("p07", to_text(m.now), to_text(m.now + timedelta(minutes=15)))
    m.append([wait], events.SYSTEM)
    return m


def rang_in_vain(m: Meeting) -> Meeting:
    return callers.hang_up(callers.dial(m, "p07").wait(30), "p07").wait(30)


def restarted(m: Meeting) -> Meeting:
    """Six members are back at once after an outage."""
    return m.wait(60).server_down(300).alive(*people(1, 6)).wait(180)


def call_cut(m: Meeting) -> Meeting:
    m.wait(60).server_down(300).alive(*people(1, 6))
    return callers.hang_up(m, "p07").wait(180)


def at_main_site() -> Meeting:
    return in_hall().give("p01", "name-site", name="Điểm trường", people=[]).confirm(HALL)


def in_hall() -> Meeting:
    return seven(in_room=["p07"]).confirm(HALL)


@dataclass(frozen=True)
class Case:
    play: Callable[[], Meeting]  # up to the close
    outcome: str
    sentence: str
    is_refused: bool = True  # without the chair's confirmation


LOST_LINK = f"Mất kết nối, không đủ thời gian biểu quyết: {LAST}."
OUTAGE = f"Máy chủ ngừng hoạt động nên không đủ thời gian biểu quyết: {LAST}."
NO_TIME = f"Có mặt nhưng không đủ thời gian biểu quyết: {LAST}."
NOT_COUNTED = f"Chưa được tính có mặt nên không đủ thời gian biểu quyết: {LAST}."
SILENT = f"Được tính có mặt, không biểu quyết: {LAST}."
HINDERED = {
    "dropped during": Case(
        lambda: voting(before_vote()).wait(60).drop("p07"), "disconnected", LOST_LINK
    ),
    "dropped before": Case(
        lambda: voting(before_vote().drop("p07")).wait(60), "disconnected", LOST_LINK
    ),
    "back for 19 seconds": Case(
        lambda: voting(before_vote()).drop("p07").wait(60).connect("p07").wait(18),
        "disconnected",
        LOST_LINK,
    ),
    "back from an outage": Case(
        lambda: voting(before_vote()).server_down(300).wait(10).alive(*people(1, 7)).wait(3),
        "outage",
        OUTAGE,
    ),
    "not back from an outage": Case(
        lambda: voting(before_vote()).server_down(300).alive(*people(1, 6)).wait(60),
        "outage",
        OUTAGE,
    ),
    "page cut by an outage before the check-in": Case(
        lambda: voting(restarted(before_vote(browsers=6).connect("p07"))).wait(60), "outage", OUTAGE
    ),
    "call cut by an outage before the admission": Case(
        lambda: voting(call_cut(callers.dial(before_vote(browsers=6), "p07"))).wait(60),
        "outage",
        OUTAGE,
    ),
    "hall without a link": Case(
        lambda: voting(in_hall()).confirm(SOUND).wait(60), "disconnected", LOST_LINK
    ),
    "site of an online chair without a link": Case(
        lambda: voting(at_main_site()).confirm(SOUND).wait(60), "disconnected", LOST_LINK
    ),
    "hall just back": Case(
        lambda: voting(in_hall()).confirm(SOUND).wait(60).confirm(HALL).wait(5),
        "disconnected",
        LOST_LINK,
    ),
    "held call": Case(
        lambda: voting(on_telephone().give("p01", "hold-telephones", held=True)).wait(60),
        "on_hold",
        f"Cuộc gọi bị ngắt hoặc tạm ngắt nên không đủ thời gian biểu quyết: {LAST}.",
    ),
    "caller not admitted": Case(
        lambda: voting(callers.dial(before_vote(browsers=6), "p07")).wait(60),
        "waiting",
        NOT_COUNTED,
    ),
    "not checked in": Case(
        lambda: voting(before_vote(browsers=6).connect("p07")).wait(60),
        "waiting",
        NOT_COUNTED,
    ),
    "closed the page before the close": Case(
        lambda: voting(before_vote(browsers=6).connect("p07")).wait(60).drop("p07").wait(30),
        "waiting",
        NOT_COUNTED,
    ),
    "opened and closed the page during the vote": Case(
        lambda: voting(before_vote(browsers=6)).connect("p07").wait(30).drop("p07").wait(30),
        "waiting",
        NOT_COUNTED,
    ),
    "rang and hung up during the vote": Case(
        lambda: rang_in_vain(voting(before_vote(browsers=6))), "waiting", NOT_COUNTED
    ),
    "dropped before, rang and hung up": Case(
        lambda: rang_in_vain(voting(before_vote().drop("p07"))), "waiting", NOT_COUNTED
    ),
    "waiting call cut by an outage": Case(
        lambda: (
            voting(callers.dial(before_vote(browsers=6), "p07"))
            .server_down(40)
            .alive(*people(1, 6))
            .wait(180)
        ),
        "waiting",
        NOT_COUNTED,
    ),
    "recovery lapsed before the close": Case(
        lambda: voting(locked_out()).wait(16 * 60), "waiting", NOT_COUNTED
    ),
    "came ten seconds before the close": Case(
        lambda: (
            voting(before_vote(browsers=6)).wait(60).connect("p07").wait(1).check_in("p07").wait(8)
        ),
        "late",
        f"Đến khi biểu quyết sắp kết thúc nên không đủ thời gian biểu quyết: {LAST}.",
    ),
    "came in time, checked in too late": Case(
        lambda: voting(before_vote(browsers=6)).wait(60).connect("p07").wait(30).check_in("p07"),
        "waiting",
        NOT_COUNTED,
    ),
    "account not recovered": Case(
        lambda: voting(locked_out()).wait(60),
        "recovery",
        f"Còn chờ cấp lại tài khoản nên không đủ thời gian biểu quyết: {LAST}.",
    ),
    "closed at once": Case(lambda: voting(before_vote()), "no_time", NO_TIME, is_refused=False),
}
NOT_HINDERED = {
    "silent": Case(lambda: voting(before_vote()).wait(60), "silent", SILENT, is_refused=False),
    "back for 20 seconds": Case(
        lambda: voting(before_vote()).drop("p07").wait(60).connect("p07").wait(19),
        "silent",
        SILENT,
        is_refused=False,
    ),
    "hall with a link": Case(
        lambda: voting(in_hall()).wait(60), "silent", SILENT, is_refused=False
    ),
    "left": Case(
        lambda: voting(before_vote()).give("p07", "leave").wait(60),
        "left",
        f"Thôi dự họp giữa lúc biểu quyết, khi chưa có phiếu: {LAST}.",
        is_refused=False,
    ),
    "closed the page before the vote": Case(
        lambda: voting(before_vote(browsers=6).connect("p07").wait(300).drop("p07")).wait(60),
        "absent",
        f"Vắng lúc biểu quyết: {LAST}.",
        is_refused=False,
    ),
    "closed the page after coming back from an outage": Case(
        lambda: voting(
            restarted(before_vote(browsers=6).connect("p07")).connect("p07").wait(9).drop("p07")
        ).wait(60),
        "absent",
        f"Vắng lúc biểu quyết: {LAST}.",
        is_refused=False,
    ),
    "waited, was checked in and left": Case(
        lambda: (
            voting(before_vote(browsers=6).connect("p07")).check_in("p07").give("p07", "leave")
        ).wait(60),
        "left",
        f"Thôi dự họp giữa lúc biểu quyết, khi chưa có phiếu: {LAST}.",
        is_refused=False,
    ),
    "never came": Case(
        lambda: voting(before_vote(browsers=6)).wait(60),
        "absent",
        f"Vắng lúc biểu quyết: {LAST}.",
        is_refused=False,
    ),
}
CASES = HINDERED | NOT_HINDERED
WITHOUT_BALLOT = ("Không biểu quyết", "Không kịp biểu quyết", "Rời họp giữa chừng", "Vắng mặt")


def vote_table(minutes: str) -> dict[str, str]:
    lines = minutes.splitlines()
    at = next(n for n, line in enumerate(lines) if line.startswith("Tán thành"))
    return dict(zip(lines[at].split(" · "), lines[at + 1].split(" · "), strict=True))


@pytest.mark.parametrize("name", CASES)
def test_voter_has_one_outcome_everywhere(name):
    case = CASES[name]
    is_hindered = name in HINDERED
    m = case.play()
    refusal = refusal_code(m.copy().give, "p01", "close-vote", motion="m1")
    assert refusal == ("voters_disconnected" if case.is_refused else None)

    shown = close(m).view("p01").motion
    assert shown
    assert [row.person for row in shown.short_of_time] == ["p07"] * is_hindered
    is_away = case.outcome in ("left", "absent")
    assert (shown.not_voted, shown.hindered, shown.absent) == (1, is_hindered, is_away)

    (missing,) = SessionRecord(ended(m).state).votes["m1"].missing
    assert (missing.person, missing.outcome) == ("p07", case.outcome)
    minutes, report = sealed_texts(m)
    assert case.sentence in minutes
    assert (case.sentence in report) == is_hindered
    assert (SILENT in minutes) == (case.outcome == "silent")
    share, *counts = vote_table(minutes).values()
    assert share.startswith("3/7")
    assert sum(map(int, counts)) == 4
    # A member's result screen has one figure for all columns of voters without a ballot.
    table = vote_table(minutes)
    result = next(motion for motion in m.view("p02").motions if motion.id == "m1")
    assert result.not_voted == sum(int(table.get(column, 0)) for column in WITHOUT_BALLOT)
    assert result.hindered == int(table.get("Không kịp biểu quyết", 0))
    assert (answers(m).lawful.tone == "doubt") == is_hindered


def test_second_that_a_latecomers_check_in_takes_is_no_wait():
    m = ended(close(CASES["came ten seconds before the close"].play()))
    assert "đã kết nối, chưa điểm danh" not in "".join(sealed_texts(m))


def test_drop_noticed_just_after_the_close_is_stated_and_doubted():
    m = ended(close(voting(before_vote()).wait(60)).wait(4).drop("p07"))
    minutes, _ = sealed_texts(m)
    assert f"máy chủ nhận biết {LAST} mất kết nối; đường truyền có thể đã mất từ trước" in minutes
    assert vote_table(minutes)["Không biểu quyết"] == "0"
    assert answers(m).lawful.tone == "doubt"


def test_reconnecting_after_our_outage_is_not_stated_as_the_members_own_lost_link():
    assert (
        "mất kết nối"
        not in "".join(sealed_texts(ended(close(CASES["back from an outage"].play())))).lower()
    )


def dropped_at(m: Meeting):
    return m.state.members["p07"].intervals[-1].end


def noted_as_gone(m: Meeting) -> Meeting:
    return m.give("p01", "mark-absent", person="p07", with_reason=False, reason="")


def explained(m: Meeting, cause: str = "permitted") -> Meeting:
    return m.give("p01", "explain-absence", person="p07", since=dropped_at(m), cause=cause)


def vote_grounds(m: Meeting) -> dict[str, str]:
    verdict = answers(m)
    codes = ("hindered", "marked_away", "before_time")
    grounds = (*verdict.lawful.grounds, *verdict.points)
    return {ground.code: ground.sentence for ground in grounds if ground.code in codes}


@pytest.mark.parametrize("note", [noted_as_gone, explained, lambda m: explained(m, "unpermitted")])
@pytest.mark.parametrize("outcome", ["left", "absent"])
def test_drop_that_is_later_noted_as_leaving_is_leaving_in_the_verdict_too(note, outcome):
    m = voting(before_vote()) if outcome == "left" else voting(before_vote().drop("p07"))
    if outcome == "left":
        m.drop("p07")
    ended(note(close(m.wait(60)).wait(60)))
    assert SessionRecord(m.state).votes["m1"].those(outcome) == ["p07"]
    assert LOST_LINK not in sealed_texts(m)[0]
    assert list(vote_grounds(m)) == ["marked_away"]
    assert "về sau được ghi là đã rời họp" in vote_grounds(m)["marked_away"]


def test_drop_is_a_lost_link_again_once_its_explanation_is_corrected():
    m = close(voting(before_vote()).drop("p07").wait(60))
    ended(explained(explained(m), "disconnected"))
    assert LOST_LINK in sealed_texts(m)[0]
    assert list(vote_grounds(m)) == ["hindered"]


def test_leaving_after_a_return_does_not_explain_the_earlier_drop():
    m = close(voting(before_vote()).drop("p07").wait(60)).wait(60).connect("p07")
    ended(noted_as_gone(m.wait(60).drop("p07")))
    assert LOST_LINK in sealed_texts(m)[0]
    assert list(vote_grounds(m)) == ["hindered"]


def test_leaving_just_after_the_close_does_not_excuse_silence():
    m = ended(explained(close(voting(before_vote()).wait(60)).wait(4).drop("p07")))
    assert SILENT in sealed_texts(m)[0]
    assert vote_grounds(m) == {}


@pytest.mark.parametrize(
    ("seconds", "in_favour", "excuses", "is_doubted"),
    [(0, 3, {}, True), (0, 4, {}, False), (0, 3, {"p07": "Ốm"}, False), (600, 3, {}, False)],
)
def test_vote_before_the_summoned_time_is_doubted(seconds, in_favour, excuses, is_doubted):
    m = Meeting(convened(official=7, probationary=0, mode="online"))  # ten minutes ahead
    m.excuses = excuses
    m.gather(*people(1, 6)).open().roll_call().to_items().wait(seconds).to_vote()
    close(voting(m, in_favour).wait(60)).give("p01", "announce", motion="m1")
    m.wait(120).connect("p07").check_in("p07").wait(FULL_LENGTH).to_close()
    assert list(vote_grounds(m)) == ["before_time"] * is_doubted
    if is_doubted:
        assert "(Đảng viên 07) chưa vào họp" in vote_grounds(m)["before_time"]
        assert ground_of(answers(m).lawful, "before_time").tone == "doubt"


WAITING = "1 đồng chí (Đảng viên 06) đang kết nối nhưng chưa điểm danh"
NOT_JOINED = "1 đồng chí (Đảng viên 07) chưa vào họp"


@pytest.mark.parametrize(
    ("in_favour", "causes"),
    [
        (3, {"before_time": NOT_JOINED, "hindered": WAITING}),  # either ballot could decide
        (2, {"before_time": f"{NOT_JOINED}; {WAITING}"}),  # only both together could
    ],
)
def test_verdict_names_a_voter_who_awaits_the_check_in_once(in_favour, causes):
    m = Meeting(convened(official=7, probationary=0, mode="online"))  # ten minutes ahead
    m.gather(*people(1, 5)).open().roll_call().to_items().connect("p06").to_vote().open_vote()
    for n, person in enumerate(people(1, 5)):
        m.cast(person, "approve" if n < in_favour else "disapprove")
    close(m.wait(60)).give("p01", "announce", motion="m1").wait(FULL_LENGTH).to_close()
    sentences = vote_grounds(m)
    assert " ".join(sentences.values()).count("Đảng viên 06") == 1
    for code, cause in causes.items():
        assert f"khi {cause}." in sentences[code]
    assert answers(m).lawful.tone == "doubt"


def test_later_drop_does_not_excuse_silence():
    m = ended(close(voting(before_vote()).wait(60)).wait(30).drop("p07"))
    assert SILENT in sealed_texts(m)[0]
    assert answers(m).lawful.tone == "good"


@pytest.mark.parametrize(
    ("law", "in_favour", "tone", "is_named"),
    [(5, 3, "doubt", True), (4, 3, "good", True), (5, 2, "good", False), (5, 4, "good", False)],
)
def test_verdict_doubts_only_a_result_that_could_change(law, in_favour, tone, is_named):
    m = ended(close(voting(before_vote(law=law), in_favour).wait(60).drop("p07")))
    lawful = answers(m).lawful
    sentences = [ground.sentence for ground in lawful.grounds if ground.code == "hindered"]
    assert lawful.tone == tone
    assert ["(Đảng viên 07)" in sentence for sentence in sentences] == [True] * is_named


@pytest.mark.parametrize(("in_favour", "due"), [(2, None), (3, "extend-vote"), (4, None)])
def test_more_time_is_due_while_those_without_a_link_could_change_the_result(in_favour, due):
    step = voting(before_vote(), in_favour).drop("p07").view("p01").next
    assert (step.first and step.first.command) == due
    assert step.act
    assert step.act.command == "close-vote"


def test_site_that_is_cut_off_before_its_hands_are_entered_is_named_everywhere():
    m = sites.raise_hands(sites.at_three_sites(), "p03", sites.MAIN)
    sites.raise_hands(m, "p03", sites.STATION, "disapprove").wait(60)
    sites.with_devices(m, "main-device", "station-device").wait(60)
    names = "Đảng viên 06, Đảng viên 07, Đảng viên 08, Đảng viên 09"
    assert m.refused("p01", "close-vote", motion="m1").reason.endswith(f": {names}.")
    shown = m.view("p01").motion
    assert shown
    assert (shown.approve, shown.hindered, shown.disapprove, shown.absent) == (5, 4, 3, 0)
    minutes, _ = sealed_texts(ended(close(m)))
    assert f"không đủ thời gian biểu quyết: các đồng chí {names}." in minutes
    assert "Biểu quyết bằng giơ tay, do thư ký ghi lại" in minutes
    assert f"({names})" in ground_of(answers(m).lawful, "hindered").sentence


@pytest.mark.parametrize(("seconds_back", "outcome"), [(5, "disconnected"), (30, "silent")])
def test_lost_link_at_the_site_where_the_chair_sits_counts_against_the_fair_time(
    seconds_back, outcome
):
    m = sites.raise_hands(sites.at_three_sites(), "p03", sites.SCHOOL)
    sites.raise_hands(m, "p03", sites.STATION, "disapprove").wait(60)
    sites.with_devices(m.drop("p01", "p03"), "school-device", "station-device").wait(60)
    sites.with_devices(m.connect("p01", "p03"), *sites.DEVICES).wait(seconds_back)
    ended(close(m))
    assert SessionRecord(m.state).votes["m1"].those(outcome) == sites.MAIN
    assert list(vote_grounds(m)) == ["hindered"] * (outcome == "disconnected")


def test_hands_that_an_outage_left_no_time_to_enter_are_not_silence():
    m = seven(in_room=["p07"])
    voting(m).server_down(300).alive(*people(1, 6)).wait(3)
    assert m.refused("p01", "close-vote", motion="m1").code == "voters_disconnected"
    assert OUTAGE in sealed_texts(ended(close(m)))[0]
    assert ground_of(answers(m).lawful, "hindered").tone == "doubt"


def test_secret_ballot_on_devices_names_who_had_no_link_and_counts_the_silent():
    m = online("discipline", 7).propose("reprimand", "p02").board("p03", "p04", "p05")
    m.opened().marked(*[APPROVE] * 3, *[DISAPPROVE] * 2).drop("p07").wait(60)
    assert m.refused("p01", "close-vote", motion=m.motion.id).code == "voters_disconnected"
    minutes, _ = sealed_texts(m.press().counted().press().closed())
    assert "5 đã bỏ phiếu; 2 không có phiếu" in minutes
    assert f"Được tính có mặt, không bỏ phiếu: 1 đồng chí. {LOST_LINK}" in minutes
    assert ground_of(answers(m).lawful, "hindered").tone == "doubt"


def test_paper_ballot_names_who_got_no_paper():
    m = classified().closed()
    minutes, report = sealed_texts(m)
    sentence = "Dự trực tuyến nên không nhận phiếu: đồng chí Đảng viên 05."
    assert sentence in minutes
    assert f"- Biểu quyết mục 1 (lượt 2). {sentence}" in report
    assert "votes.no_paper" not in [point.key for point in answers(m).points]  # 4 of 7 decided


@pytest.mark.parametrize(
    ("marks", "could_change"),
    [((8, 4, 3), True), ((8, 3, 3), False), ((6, 5, 4), True), ((7, 6, 3), False)],
)
def test_verdict_names_who_got_no_paper_if_they_could_have_changed_an_election(marks, could_change):
    """Nine voters elect two of three, and five votes are needed. One voter is online."""
    m = hall("elect_committee", 9, afar=("p09",))
    m.propose("delegates", "p02", "p04", "p05", seats=2).board().on_paper(*([n] for n in marks))
    points = [p.sentence for p in answers(m.closed()).points if p.key == "votes.no_paper"]
    assert len(points) == could_change
    assert all("1 đồng chí (Đảng viên 09) dự họp từ xa" in sentence for sentence in points)


def awaits_recovery(m: Meeting) -> Meeting:
    wait = events.RecoveryAwaited("p09", to_text(m.now), to_text(m.now + timedelta(days=1)))
    m.append([wait], events.SYSTEM)
    return m


@pytest.mark.parametrize(
    ("place", "mishap", "marks", "keys"),
    [
        ("absent", awaits_recovery, (8, 4, 3), {"votes.hindered"}),
        ("absent", awaits_recovery, (8, 5, 2), set()),
        ("afar", lambda m: m.drop("p09"), (8, 4, 3), {"votes.no_paper"}),
    ],
)
def test_paper_ballot_is_doubted_if_a_hindered_voter_might_have_taken_a_deciding_paper(
    place, mishap, marks, keys
):
    """Nine voters elect two of three, and five votes are needed. Eight are in the room."""
    m = hall("elect_committee", 9, **{place: ("p09",)})
    mishap(m.propose("delegates", "p02", "p04", "p05", seats=2).board())
    m.on_paper(*([n] for n in marks))
    stated = {point.key for point in answers(m.closed()).points}
    assert stated & {"votes.hindered", "votes.no_paper"} == keys


def test_counts_of_a_board_vote_add_up_to_those_present_and_a_barred_caller_is_named_as_such():
    m = hall("ordinary", 9, absent=("p09",), rules=callers.TELEPHONE_RULING)
    callers.join(m, "p09")
    m.propose("delegates", "p02", "p04", "p05", seats=2).board().on_paper([8], [6], [2])
    minutes, report = sealed_texts(m.closed())
    assert "\n8/8 (100%) · 0 · 0 · 0 · 0\n" in minutes
    assert (
        "theo 8 đảng viên được tính có mặt khi bắt đầu biểu quyết, không gồm 1 đồng chí" in minutes
    )
    cause = (
        "Không được nghe nội dung này qua điện thoại nên không biểu quyết: đồng chí Đảng viên 09."
    )
    assert (minutes.count(cause), report.count(cause)) == (2, 2)
    assert "không đủ thời gian" not in minutes + report


def test_barred_caller_has_a_column_of_their_own():
    items = (AGENDA[0], replace(AGENDA[1], contents=("election",)), *AGENDA[2:])
    m = callers.with_callers("p04", items=items).wait(60)
    m.voted(p01="approve", p02="approve", p03="approve")
    assert m.view("p02").motions[-1].barred_callers == 1
    minutes, report = sealed_texts(m.to_close())
    assert vote_table(minutes)["Không được biểu quyết qua điện thoại"] == "1"
    assert "không được biểu quyết qua điện thoại 1" in report
    assert "không kịp biểu quyết" not in (minutes + report).lower()


@pytest.mark.parametrize(
    ("marks", "is_added", "could_change"),
    [
        ([2, 2, 2, 0], False, False),  # no class reaches 4 with one more paper
        ([3, 2, 1, 0], False, True),
        ([2, 2, 2, 0], True, False),  # the second class has 4, and the first cannot reach it
        ([2, 1, 3, 0], True, True),
    ],
)
def test_verdict_names_who_got_no_paper_if_they_could_have_changed_a_class(
    marks, is_added, could_change
):
    """Four of seven votes are needed. One voter is online."""
    m = hall("classify_member", 7, afar=("p05",), rules={"classes.added_downwards": is_added})
    m.propose("classify", "p02").board().on_paper(marks)
    assert ("votes.no_paper" in [p.key for p in answers(m.closed()).points]) == could_change


def test_console_tells_a_wait_from_a_lost_link():
    def shown(m: Meeting) -> tuple[int, int, list[bool]]:
        motion = m.view("p01").motion
        return motion.hindered, motion.waiting, [row.waits for row in motion.short_of_time]

    assert shown(voting(before_vote(browsers=6).connect("p07"))) == (1, 1, [True])
    assert shown(voting(before_vote()).drop("p07")) == (1, 0, [False])
    assert shown(CASES["closed the page before the close"].play()) == (1, 0, [False])


@pytest.mark.parametrize(("law", "outcome"), [(5, "waiting"), (4, "absent")])
def test_wait_that_ended_in_the_vote_counts_from_law_5(law, outcome):
    m = voting(before_vote(browsers=6, law=law).connect("p07")).wait(60).drop("p07")
    ended(close(m.wait(30)))
    assert SessionRecord(m.state).votes["m1"].those(outcome) == ["p07"]
    cause = "(Đảng viên 07) đã chờ vào họp nhưng chưa được tính có mặt."
    assert (cause in vote_grounds(m).get("hindered", "")) == (law == 5)


def test_wait_in_a_vote_stands_when_the_drop_around_it_is_noted_as_leaving():
    m = ended(explained(close(CASES["dropped before, rang and hung up"].play())))
    assert NOT_COUNTED in sealed_texts(m)[0]
    assert list(vote_grounds(m)) == ["hindered"]


@pytest.mark.parametrize("had_attended", [False, True])
def test_verdict_names_the_recovery_that_a_voter_awaited(had_attended):
    m = before_vote().drop("p07") if had_attended else before_vote(browsers=6)
    wait = events.RecoveryAwaited("p07", to_text(m.now), to_text(m.now + timedelta(minutes=15)))
    m.append([wait], events.SYSTEM)
    grounds = answers(ended(close(voting(m).wait(60)))).lawful.grounds
    [doubt] = [ground.sentence for ground in grounds if ground.key == "votes.hindered"]
    assert "khi 1 đồng chí (Đảng viên 07) còn chờ cấp lại tài khoản." in doubt


def test_report_has_one_point_on_the_ballots_of_the_same_callers():
    m = on_telephone()
    close(callers.press(voting(m), "p07", "approve")).give("p01", "announce", motion="m1")
    m.give("p01", "propose-motion", item="i2", text="Làm đường nội bản")
    m.give("p01", "open-vote", motion="m2")
    for person in people(1, 6):
        m.cast(person, "approve", "m2")
    callers.press(m, "p07", "approve").give("p01", "close-vote", motion="m2")
    minutes, report = sealed_texts(m.give("p01", "announce", motion="m2").to_close())
    words = f"qua cuộc gọi điện thoại, không ký trên máy riêng: {LAST}."
    assert (minutes.count(words), report.count(words)) == (2, 1)
    assert f"Biểu quyết mục 2 (lượt 1), 2 (lượt 2) {words}" in report

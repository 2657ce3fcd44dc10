"""The same outage in every stage of a session is stated as ours, and marks nobody."""

import re
from collections.abc import Callable
from datetime import timedelta
from functools import cache

import pytest

from server.session.law.timeouts import timeout_events
from server.session.log.events import SYSTEM
from server.session.record.record import SessionRecord
from tests.server.session.record.points import officers_points
from tests.server.verify.answering import FULL_LENGTH, answers
from tests.support import callers
from tests.support.hall import people
from tests.support.meeting import AGENDA, DUE_NOTICE, Meeting, convened
from tests.support.sealed import annex_of, sealed_texts
from tests.support.sites import raise_hands, with_devices

pytestmark = pytest.mark.slow

STAGES = ("waiting", "roll_call", "item", "vote", "recess", "approved")
ONLINE = people(1, 6)
CALLER = "p07"
SITE = people(8, 9)
LAST_BACK = {"chair": "p01", "member": "p05", "caller": CALLER, "site": "school-device"}
OUTAGE = re.compile("[Mm]áy chủ (của chi bộ )?(ngừng hoạt động|không chạy)")
# What the outage fell into, and the lengths that it changes. None of these names anybody.
NEUTRAL = re.compile(
    "Khi máy chủ chạy lại|^Trong thời gian đó có biểu quyết|^Việc biểu quyết đã bắt đầu"
    r"|^Hội nghị giải lao|làm việc, không kể … giải lao|^IV\.$|^GHI THÊM SAU KHI ĐỌC"
)
CUT_BY_OUTAGE = "kết nối bị ngắt do máy chủ ngừng hoạt động"

Interruption = Callable[[Meeting], object]


def held(**interruptions: Interruption) -> Meeting:
    """Returns a session of six members online, a caller and a site, up to its approval."""

    def reach(stage: str) -> None:
        interruptions.get(stage, lambda _: None)(m.wait(30))

    terms = convened(official=9, probationary=0, items=AGENDA[:2], rules=callers.TELEPHONE_RULING)
    m = Meeting(terms, notice=DUE_NOTICE).gather(*ONLINE)
    m.give("p01", "name-site", name="Trường", people=SITE, teller="p08", devices=["school-device"])
    m.wait((m.state.starts_at - m.now).total_seconds())
    reach("waiting")
    with_devices(m.open(), "school-device").give("p01", "start-roll-call")
    callers.join(m, CALLER).give("p03", "mark-all-in-room", people=SITE)
    reach("roll_call")
    for person in m.connected():
        m.check_in(person)
    m.give("p01", "finish-roll-call").to_items().item("i1")
    reach("item")
    m.wait(FULL_LENGTH).give("p01", "finish-item", item="i1").give("p01", "recess", minutes=10)
    reach("recess")
    m.give("p01", "resume").item("i2").open_vote()
    reach("vote")
    for person in m.connected():
        m.cast(person, "approve")
    raise_hands(callers.press(m, CALLER, "approve"), "p03", SITE)
    m.give("p01", "close-vote", motion="m1").give("p01", "announce", motion="m1")
    m.give("p01", "finish-item", item="i2").give("p01", "conclude", text="Xong.")
    m.give("p01", "read-minutes").give("p01", "agree-minutes", minutes_hash=m.state.minutes_hash)
    reach("approved")
    return m


def crash(m: Meeting, seconds: int = 300) -> Meeting:
    m.server_down(seconds)
    return with_devices(callers.hang_up(m, CALLER)) if m.state.opened_at else m


def restart(m: Meeting, last_back: str = "", seconds: int = 300) -> Meeting:
    """Everybody is back at once, and one after 100 seconds. Admitting a call takes 40 more."""
    crash(m, seconds).alive(*(person for person in ONLINE if person != last_back))
    if m.state.opened_at is None:
        return m.wait(100).alive(*ONLINE)
    with_devices(m, *{"school-device"} - {last_back})
    if last_back not in (CALLER, "p01"):
        callers.join(m, CALLER)
    with_devices(m.wait(100).alive(*ONLINE), "school-device")
    if last_back in (CALLER, "p01"):
        call = callers.call(callers.dial(m, CALLER), CALLER)
        m.wait(40).give("p01", "admit-call", **call).give("p01", "vouch", **call)
        m.give("p03", "vouch", **call)
    return m


def texts(m: Meeting) -> dict[str, str]:
    minutes, report = sealed_texts(m)
    grounds = (*officers_points(m), *answers(m).lawful.grounds)
    verdict = "\n".join(dict.fromkeys(str(ground.sentence) for ground in grounds))
    return {"minutes": minutes, "report": report, "verdict": verdict}


def sentences(document: str) -> set[str]:
    """Returns the sentences without clock times, lengths and hashes."""
    document = re.sub(r"\d+ giờ \d+|\d+:\d+(:\d+)?|\d+ phút( \d+ giây)?|\d+ giây", "…", document)
    document = re.sub(r"\b[0-9A-F]{4}\b|\d+ dòng|(?<= · )\d+\b", "…", document)
    return set(re.split(r"(?<=\.) |\n", document))


@cache
def undisturbed() -> dict[str, str]:
    return texts(held().give("p01", "close"))


@pytest.mark.parametrize("who", LAST_BACK)
@pytest.mark.parametrize("stage", STAGES)
def test_outage_adds_only_its_own_statement(stage: str, who: str):
    m = held(**{stage: lambda m: restart(m, LAST_BACK[who])}).give("p01", "close")
    for name, document in texts(m).items():
        added = sentences(document) - sentences(undisturbed()[name])
        assert [s for s in added if not (OUTAGE.search(s) or NEUTRAL.search(s))] == [], name
        is_stated = stage != "recess" or name == "minutes"  # a recess loses no work
        timed_part = annex_of(document) or document
        assert len(OUTAGE.findall(timed_part)) == is_stated, name
    record = SessionRecord(m.state)
    assert {person.minutes for person in record.people.values()} == {record.minutes}


def test_outage_after_approval_is_not_the_chairs_departure():
    m = held(approved=lambda m: crash(m, 2400))
    back_at = m.now
    m.append(timeout_events(m.state, back_at, back_at + timedelta(hours=3)), SYSTEM)
    for document in texts(m).values():
        assert len(OUTAGE.findall(document)) == 1
        assert not re.search("rời đi|không còn ai có quyền", document)


def test_outage_is_stated_if_the_chair_closes_long_after_it():
    m = held(approved=lambda m: restart(m, seconds=2400)).give("p01", "close")
    assert [len(OUTAGE.findall(document)) for document in texts(m).values()] == [1, 1, 1]


@pytest.mark.parametrize(("own_losses", "counts"), [(5, []), (6, ["6"])])
def test_reconnection_is_not_among_a_members_short_losses(own_losses: int, counts: list[str]):
    def on_weak_line(m: Meeting) -> None:
        for _ in range(own_losses):
            m.drop("p05").wait(104).connect("p05").wait(60)
        restart(m, "p05")

    report = texts(held(item=on_weak_line).give("p01", "close"))["report"]
    assert re.findall(r"mất kết nối ngắn (\d+) lần", report) == counts


@pytest.mark.parametrize("stage", ["waiting", "item"])
@pytest.mark.parametrize("was_cut", [True, False])
def test_long_absence_names_the_outage_only_if_that_cut_the_link(stage: str, was_cut: bool):
    def cut_off(m: Meeting) -> None:
        if not was_cut:
            m.drop("p05").wait(30)
        crash(m).alive("p01", "p02", "p03", "p04", "p06")
        if m.state.opened_at:
            callers.join(with_devices(m, "school-device"), CALLER)

    def come_back(m: Meeting) -> None:
        m.connect("p05")
        if stage == "waiting":
            m.check_in("p05")

    m = held(**{stage: cut_off}, recess=come_back).give("p01", "close")
    for document in texts(m).values():
        assert (CUT_BY_OUTAGE in document) == was_cut


def test_caller_who_rings_again_at_once_only_waited_through_the_vote():
    m = callers.with_callers("p04").open_vote().wait(30).server_down(90)
    callers.hang_up(m, "p04").alive("p01", "p02", "p03").wait(40)
    callers.dial(m, "p04")
    for person in m.connected():
        m.cast(person, "approve")
    m.wait(180).give("p01", "close-vote", motion="m1", despite_disconnected=True)
    call = callers.call(m.give("p01", "announce", motion="m1"), "p04")
    m.give("p01", "admit-call", **call).give("p01", "vouch", **call).give("p03", "vouch", **call)
    for document in texts(m.to_close()).values():
        assert "có cuộc gọi chờ" in document
        assert not re.search("04[^.]* mất kết nối", document)


@pytest.mark.parametrize("was_cut", [True, False])
def test_site_that_is_long_without_a_link_names_the_outage_only_if_that_cut_it(was_cut: bool):
    def cut_off(m: Meeting) -> None:
        if not was_cut:
            with_devices(m).wait(30)
        callers.join(crash(m).alive(*ONLINE), CALLER)
        with_devices(m.wait(600), "school-device")

    for document in texts(held(item=cut_off).give("p01", "close")).values():
        timed_part = annex_of(document) or document
        [line] = [line for line in timed_part.splitlines() if "” không có kết nối" in line]
        assert (CUT_BY_OUTAGE in line.lower()) == was_cut

"""How and when a session ends if everyone entitled to chair it is disconnected."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import Any

from server.app import build_services
from server.base.times import VIETNAM, clock_vi
from server.config import Config
from server.session.law import leaderless
from server.session.log import events
from server.session.log.stages import ENDED, Stage
from server.store.tables.messages import notice
from tests.support.live_session import SESSION
from tests.support.meeting import START, Meeting, at_vote, convened, meeting
from voting.rules import RuleSet

MINUTE = 60.0


def alone(**settings: Any) -> Meeting:
    """Returns a session whose chair and deputy are disconnected; p03 is its secretary."""
    return at_vote(**settings).drop("p01", "p02")


def lapse(m: Meeting) -> Meeting:
    """Applies the leaderless timeout check that the application runs every few seconds."""
    m.append(
        leaderless.leaderless_timeout_events(m.state, START - timedelta(days=1), m.now),
        events.SYSTEM,
    )
    return m


def test_minute_taker_can_end_session_after_15_minutes_without_chair_or_deputy():
    m = alone()
    early = m.refused("p03", "end-leaderless", reason="Mất điện cả xã")
    assert (early.code, early.params["left"]) == ("leaderless_too_short", 15)
    assert m.view("p03").next.act is None
    gone = m.now - timedelta(seconds=1)  # the refused command took a second
    m.wait(15 * MINUTE)
    assert m.view("p03").next.act.command == "end-leaderless"
    assert m.view("p04").next.act is None
    m.give("p03", "end-leaderless", reason="Mất điện cả xã")
    assert m.state.stage is Stage.ABANDONED
    assert (m.state.end_reason, m.state.ended_by) == ("Mất điện cả xã", "p03")
    assert m.entries[-1].type == "abandoned"
    assert m.view("p04").leaderless == ""
    assert gone.isoformat()[:19] == m.state.leaderless_since[:19]


def test_only_checked_in_minute_taker_can_end_session_while_leaders_are_away():
    m = alone().wait(15 * MINUTE)
    assert m.refused("p04", "end-leaderless", reason="Thôi").code == "not_secretary"
    m.connect("p02")
    assert m.refused("p03", "end-leaderless", reason="Thôi").code == "leader_is_here"
    m.drop("p02").wait(14 * MINUTE)
    assert m.refused("p03", "end-leaderless", reason="Thôi").code == "leaderless_too_short"
    m.wait(2 * MINUTE).give("p03", "leave")
    assert m.refused("p03", "end-leaderless", reason="Thôi").code == "not_checked_in"


def test_session_is_not_leaderless_while_original_chair_is_connected():
    m = at_vote().give("p01", "hand-chair", person="p04").drop("p04", "p02").wait(20 * MINUTE)
    assert m.refused("p03", "end-leaderless", reason="Thôi").code == "leader_is_here"
    m.drop("p01").wait(14 * MINUTE)
    assert m.refused("p03", "end-leaderless", reason="Thôi").code == "leaderless_too_short"
    m.wait(MINUTE).give("p03", "end-leaderless", reason="Thôi")
    assert m.state.stage is Stage.ABANDONED


def test_leaderless_timer_starts_at_scheduled_time_if_chair_never_connects():
    """The chair can still open the session, since commands use HTTP, not the socket."""
    m = Meeting(convened()).alive("p03").open()
    assert leaderless.leaderless_since(m.state) == max(m.state.waiting_at, START)
    assert m.wait(30 * MINUTE).view("p03").leaderless


def test_removed_deputy_does_not_prevent_ending_leaderless_session():
    m = at_vote().give("p01", "remove", person="p02", reason="Gây rối").drop("p01")
    m.wait(15 * MINUTE).give("p03", "end-leaderless", reason="Mất điện")
    assert m.state.stage is Stage.ABANDONED


def test_leaderless_session_without_deputy_can_be_ended():
    first = replace(convened(), deputy=None)
    m = Meeting(first).gather().open().roll_call().to_items().drop("p01").wait(15 * MINUTE)
    assert "take-chair" not in m.view("p02").may
    m.give("p03", "end-leaderless", reason="Mất điện")
    assert m.state.stage is Stage.ABANDONED


def test_leaderless_session_ends_automatically_after_two_hours():
    m = alone().wait(119 * MINUTE)
    assert lapse(m).state.stage is Stage.ITEMS
    lapse(m.wait(MINUTE))
    assert (m.state.stage, m.state.ended_by) == (Stage.ABANDONED, events.SYSTEM)
    assert m.state.end_reason == "Không có ai được quyền chủ trì trong phòng họp."
    assert lapse(m).state.seq == m.state.seq


def test_open_vote_continues_while_leaderless_and_is_voided_at_timeout():
    m = at_vote().open_vote().cast("p02", "approve").drop("p01", "p02")
    shown = m.wait(15 * MINUTE).view("p03").next
    assert shown.act.command == "cast-ballot"
    assert [other.command for other in shown.others] == ["end-leaderless"]
    lapse(m.wait(105 * MINUTE))
    assert m.state.stage is Stage.ABANDONED
    assert m.state.motions["m1"].stage == "void"


def test_ending_leaderless_session_also_ends_current_speaking_turn():
    m = at_vote().give("p04", "ask-floor").give("p01", "give-floor", person="p04")
    m.drop("p01", "p02").wait(15 * MINUTE).give("p03", "end-leaderless", reason="Mất điện")
    assert m.state.floor is None
    assert m.state.turns[-1].ended_at == m.state.ended_at


def test_leaderless_timeout_is_longer_during_recess():
    m = at_vote().give("p01", "recess").alive().wait(60 * MINUTE)
    m.connect("p03")
    assert m.refused("p03", "end-leaderless", reason="Thôi").code == "leaderless_too_short"
    assert lapse(m.wait(180 * MINUTE)).state.stage is Stage.RECESS
    assert lapse(m.wait(480 * MINUTE)).state.stage is Stage.ABANDONED


def test_waiting_room_without_chair_is_abandoned_after_twelve_hours():
    m = meeting().alive("p03", "p04")
    assert m.view("p04").leaderless == ""  # nobody is late yet
    m.wait(11 * MINUTE)
    hour = f"{clock_vi(START + timedelta(hours=12))} ngày 04/12/2026"
    assert m.view("p04").leaderless.endswith(
        f"Nếu đến {hour} vẫn không có ai chủ trì, hệ thống tự kết thúc: buổi này không họp."
    )
    assert lapse(m.wait(718 * MINUTE)).state.stage is Stage.WAITING
    assert lapse(m.wait(2 * MINUTE)).state.stage is Stage.ABANDONED
    assert m.state.opened_at is None


def test_session_that_nobody_joined_does_not_time_out():
    assert lapse(meeting().wait(600 * MINUTE)).state.stage is Stage.CONVENED


def test_leaderless_timeout_excludes_server_downtime():
    m = alone().wait(300 * MINUTE)
    back = m.now - timedelta(minutes=119)
    assert leaderless.leaderless_timeout_events(m.state, back, m.now) == []
    assert leaderless.leaderless_timeout_events(m.state, back, m.now + timedelta(minutes=1))


def test_leaderless_banner_shows_manual_and_automatic_end_times():
    m = alone()
    at = m.now
    banner = m.view("p05").leaderless
    for moment in (at + timedelta(minutes=15), at + timedelta(minutes=120)):
        assert clock_vi(moment) in banner
    assert "thư ký" in banner
    assert len(banner) < 80, "more than two lines of a phone, over everything else there is to see"
    assert m.connect("p02").view("p05").leaderless == ""


def test_leaderless_banner_shows_date_if_timeout_is_next_day():
    m = at_vote().wait(180 * MINUTE).drop("p01", "p02")
    end = m.now + timedelta(minutes=120)
    assert end.astimezone(VIETNAM).day != m.now.astimezone(VIETNAM).day
    assert f"{clock_vi(end)} ngày {end.astimezone(VIETNAM):%d/%m/%Y}" in m.view("p05").leaderless


def test_session_under_older_rules_has_no_leaderless_timeout():
    first = convened()
    rules = RuleSet.from_data(first.rules)
    old = RuleSet.of("vn", (r for r in rules.entries if not r.key.startswith("leaderless.")))
    m = Meeting(replace(first, rules=old.to_data(), rule_version=old.version))
    m.gather().open().roll_call().to_items().drop("p01", "p02").wait(600 * MINUTE)
    assert lapse(m).state.stage is Stage.ITEMS
    assert m.refused("p03", "end-leaderless", reason="Thôi").code == "leader_is_here"
    assert m.view("p03").leaderless == ""


async def test_leaderless_timeout_ends_session_and_notifies_members(config: Config) -> None:
    begun = now = datetime.now(UTC)
    services = build_services(config, clock=lambda: now)
    hub, log = services.session.hub, services.session.log

    def joined(*people: str) -> list[events.Event]:
        return [events.Connected(person) for person in people]

    await log.append(
        SESSION,
        events.SYSTEM,
        None,
        begun,
        lambda *_: [events.WaitingOpened(), *joined("p01", "p03")],
    )
    await log.append(
        SESSION, "p01", None, begun, lambda s, _: [events.Opened("", 0, "", s.rules.version)]
    )
    await hub.reconcile_presence(SESSION)  # no lease is held: both have dropped
    assert not (await log.state(SESSION)).members["p01"].connected
    now = begun + timedelta(minutes=119)
    await hub.reconcile_presence(SESSION)
    assert (await log.state(SESSION)).stage not in ENDED
    now = begun + timedelta(minutes=121)
    await hub.reconcile_presence(SESSION)
    state = await log.state(SESSION)
    assert (state.stage, state.ended_by) == (Stage.ABANDONED, events.SYSTEM)
    notices = await services.database.read(lambda conn: conn.execute(notice.select()).all())
    assert {row.code for row in notices} == {"session_leaderless"}
    assert len({row.account_id for row in notices}) == len(notices) == 6
    services.database.close()

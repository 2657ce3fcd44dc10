"""A replay accepts whatever the commands wrote, and names what they cannot have written."""

from dataclasses import replace

import pytest

from server.base.texts import in_wording
from server.session.law.drafts import circulate
from server.session.law.replay import find_breaches, replay_findings
from server.session.log import events
from server.session.minutes.earlier.law0 import first_version_minutes
from server.session.minutes.minutes import text_hash
from tests.server.session.law.voters import cell, closed_box, open_box, reprimand
from tests.server.session.replaying import judged
from tests.support.callers import with_callers
from tests.support.drafting import TEXT
from tests.support.evidence import lines
from tests.support.meeting import Meeting, convened, meeting


def breaches(m: Meeting) -> list[str]:
    return [breach.type for breach in find_breaches("s1", [entry.logged() for entry in m.entries])]


def written(m: Meeting, event: events.Event, actor: str = "p01", command=None) -> Meeting:
    m.append([event], actor, command)
    return m


def test_erased_log_has_no_finding_and_an_unreadable_one_is_unchecked():
    *rest, last = meeting().gather("p01").entries
    assert replay_findings(lines([*rest, replace(last, body="")])) == ()
    [finding] = replay_findings(lines([*rest, replace(last, body="{}")]))
    assert finding.level == "unchecked"


@pytest.mark.parametrize(("law", "level"), [(0, "ok"), (1, "broken")])
def test_wrong_eligibility_figures_are_one_certain_breach_from_law_1(law, level):
    first = convened()
    m = Meeting(replace(first, law=law, eligibility=replace(first.eligibility, needed=3)))
    [(found, sentence)] = judged(m.gather("p01"))
    assert found == level
    assert "phiên bản khác" not in sentence


@pytest.mark.parametrize(("needed", "lawful"), [(4, True), (3, False)])
def test_new_day_and_amended_summons_must_have_true_figures(needed, lawful):
    first = convened()
    figures = replace(first.eligibility, needed=needed)
    moved = events.Rescheduled(first.starts_at, "Nhà văn hóa", "Mưa", first.authorisation, figures)
    people = {"roster": first.roster, "chair": "p02", "deputy": "p01", "cell_members": 6}
    amended = events.SummonsAmended(reason="Đổi chủ trì", eligibility=figures, **people)
    for event in (moved, amended):
        assert breaches(written(Meeting(first), event)) == ([] if lawful else [event.TYPE])


def test_draft_is_circulated_and_session_called_off_without_a_command_only_before_the_opening():
    [draft] = circulate(meeting().state, "p01", "i2", TEXT)
    for event in (draft, events.Abandoned("Mưa lũ")):
        assert breaches(written(meeting(), event)) == []
        assert breaches(written(meeting().gather("p03").open(), event)) == [event.TYPE]


def attendance():
    m = meeting(official=4, probationary=4).gather("p02", "p03", "p04").open()
    m.give("p01", "start-roll-call").check_in("p01")
    m.passkey_alone = True
    m.check_in("p02").check_in("p03")
    m.give("p01", "vouch", person="p04").give("p03", "vouch", person="p04")
    m.give("p03", "mark-all-in-room", people=["p05", "p06"])
    m.give("p03", "strike-check-in", person="p05")
    m.give("p03", "mark-absent", person="p07", with_reason=True, reason="Ốm")
    m.excuses = {"p08": "Đi xa"}
    m.give("p01", "finish-roll-call").give("p03", "strike-check-in", person="p06")
    m.give("p03", "mark-in-room", person="p05", all_along=True).give("p04", "leave")
    return m.give("p03", "mark-absent", person="p05", with_reason=False)


def items():
    sent = {"uploaded_at": "2026-11-01T00:00:00.000Z", "sha256": "0" * 64}
    paper = events.DocumentLine(id="d1", item_id="i1", name="Báo cáo", pages=1, size=9, **sent)
    m = Meeting(replace(convened(official=3), documents=(paper,))).gather().open().roll_call()
    m.to_items().to_vote().give("p01", "reopen-item", item="i1").give("p01", "put-paper-away")
    return m.give("p01", "show-paper", document="d1", page=1)


def discussion():
    m = cell().give("p01", "give-floor", person="p04").give("p01", "end-floor")
    m.give("p01", "give-floor", person="p04").give("p04", "leave-floor")
    for person in ("p03", "p04"):
        m.give("p03", "note", person=person, text="Chưa nhất trí", kind="reserved")
    return m.give("p04", "reserve-opinion", text="Chưa nhất trí")


def secret_item():
    return cell(contents=("state_secret",)).give("p03", "reserve-opinion", text="Chưa nhất trí")


def open_votes():
    m = cell().propose("scribe", "p04").carried().give("p05", "ask-floor")
    m.move(why_ordinary="Việc gấp").move().on_motion("open-vote", seconds=45)
    m.on_motion("extend-vote").wait(200).on_motion("extend-vote").void()
    return m.give("p01", "repeat-vote", motion="m3", why_ordinary="Việc gấp", why_unheard="Hết giờ")


def paper_vote():
    return reprimand("hybrid").papers([3, 2, 0])


def vote_on_devices():
    m = reprimand("hybrid", afar=("p05",)).on_motion("request-box", without=["p04"]).keyed()
    m.drop("p02").on_motion("open-vote", despite_without_device=True).void()
    m.on_motion("repeat-vote", despite_without_device=True).keyed().votes("p01", "p03", "p04")
    return m.drop("p05").on_motion("close-vote", despite_disconnected=True).counted()


def caller():
    return with_callers("p04").give("p01", "abandon", reason="Mất điện")


def no_leader():
    m = meeting().gather().open().drop("p01", "p02").wait(16 * 60)
    return m.give("p03", "end-leaderless", reason="Không có chủ trì")


@pytest.mark.parametrize(
    "session",
    [
        attendance,
        items,
        discussion,
        secret_item,
        open_votes,
        paper_vote,
        vote_on_devices,
        caller,
        no_leader,
    ],
)
def test_whatever_the_commands_wrote_is_lawful(session):
    assert breaches(session()) == []


def test_opinion_reserved_in_anothers_name_is_refused_as_a_note():
    note = events.NoteAdded("n1", "i1", "p05", "Chưa nhất trí", "reserved")
    [(_, sentence)] = judged(written(cell(), note, "p04", "command-forged"))
    assert "thư ký" in sentence


def test_only_the_server_logs_a_key_its_own_share_and_a_count():
    keying, closed = reprimand(), closed_box()
    shared = closed_box().shared("cell", "p03", "p04", "committee")
    assert breaches(written(keying, keying.made_key())) == ["box-keyed"]
    assert breaches(written(closed, closed.share_of("cell"))) == ["box-share"]
    assert breaches(written(shared, shared.count_of())) == ["box-counted"]


def test_server_does_not_open_a_box_twice():
    m = open_box()
    assert breaches(written(m, m.entries[-1].logged().event, events.SYSTEM)) == ["vote-opened"]


@pytest.mark.parametrize(("law", "found"), [(0, []), (1, ["minutes-read"] * 2)])
def test_minutes_in_the_first_releases_words_are_lawful_only_in_its_sessions(law, found):
    m = cell(law=law).move().rejected().give("p01", "finish-item", item="i1")
    m.item("i2").give("p01", "finish-item", item="i2").give("p01", "conclude", text="Xong.")
    text = first_version_minutes(m.state)
    written(m, events.MinutesRead(text, text_hash(text)), command="before-upgrade")
    with in_wording(0):
        m.give("p01", "read-minutes")
    assert breaches(m.give("p01", "read-minutes")) == found


def test_extension_of_a_vote_that_never_opened_is_a_breach():
    extended = events.VoteExtended("m1", "2026-12-03T12:25:00.000Z")
    assert breaches(written(cell().move(), extended, command="command-forged")) == ["vote-extended"]


def test_reason_that_an_earlier_release_accepted_with_its_spaces_is_no_breach():
    m = Meeting(replace(convened(), law=3)).gather().open()
    assert breaches(written(m, events.Abandoned("ốm"), command="command-9")) == []

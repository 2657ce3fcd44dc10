"""Plays a story's acts on a session in memory."""

from collections import Counter
from dataclasses import replace
from datetime import UTC

from server.session.law import guests
from server.session.law.context import ROOM, TrackFact
from server.session.law.leaderless import leaderless_timeout_events
from server.session.log import events
from tests.stories.story import Act, Story
from tests.support.meeting import Meeting, convened, refusal_code
from voting.signing import PrivateKey


def play(story: Story, seal: PrivateKey | None = None, **versions: int) -> Meeting:
    """Returns the ended session. `versions` may name an earlier `law` and `wording`."""
    members = story.members.values()
    standings = Counter(member.standing for member in members)
    hall = any(member.in_hall for member in members)
    first = convened(
        *(standings[standing] for standing in ("official", "probationary", "exempt")),
        mode="hybrid" if hall else "online",
        items=tuple(
            events.AgendaLine(id=f"i{n}", number=n, kind="discussion", title=title, minutes=20)
            for n, title in enumerate(story.agenda, 1)
        ),
        seal=seal,
        month=f"{story.summoned:%Y-%m}",
        starts_at=story.summoned.astimezone(UTC),
        names={n: member.name for n, member in enumerate(members, 1)},
    )
    counted = len(members) - standings["exempt"]
    sums = replace(
        first.eligibility, denominator=counted, cannot_meet=counted, needed=counted // 2 + 1
    )
    first = replace(first, eligibility=sums)
    title = f"Sinh hoạt thường kỳ tháng {story.summoned.month}"
    m = Meeting(
        replace(first, title=title, place="Nhà văn hóa" if hall else first.place, **versions)
    )
    for act in story.acts:
        about = act.body.get("guest") or act.body.get("person", "")
        if about.startswith("g") and not m.state.convened.under_law(4):
            continue  # earlier laws have no invitations
        m.now = story.time(act.at - 1).astimezone(UTC)  # Meeting adds a second before each act
        _perform(m, act)
    return m


def _perform(m: Meeting, act: Act) -> None:
    match act.name:
        case "connect":
            m.connect(*act.body["people"])
        case "drop":
            m.drop(*act.body["people"])
        case "check-in":
            m.check_in(act.actor)
        case "cast-ballot":
            m.cast(act.actor, **act.body)
        case "record":
            tracks = [
                TrackFact("p03", source, source not in act.body["sources"], True)
                for source in ("microphone", "camera")
            ]
            hall = [TrackFact(ROOM, "microphone", True, True)] if act.body["hall"] else []
            m.recorder_on = True
            m.wait(1).confirm(*tracks, *hall)
        case "invite-guest":
            who = act.body["guest"], act.body["called"], "Xã Thử"
            invitation = events.GuestInvited(*who, act.body["kind"], "remote", act.body["items"])
            m.wait(1).append(guests.invite(m.state, invitation), act.actor)
            m.append(guests.request_admission(m.state, events.GuestAsked(*who, "")), events.SYSTEM)
        case "answer-guest":
            m.give(act.actor, act.name, **act.body)
            m.append(guests.enter(m.state, act.body["guest"]), events.SYSTEM)
        case "guest-hand":
            m.wait(1).append(guests.raise_hand(m.state, act.body["guest"]), act.body["guest"])
        case "guest-done":
            m.wait(1).append(guests.lower_hand(m.state, act.body["guest"]), act.body["guest"])
        case "stop-recorder":
            m.recorder_on_off("stopped", "disk")
        case "agree-minutes":
            m.give(act.actor, act.name, minutes_hash=m.state.minutes_hash)
        case "agree-in-vain":
            refusal_code(m.give, act.actor, "agree-minutes", minutes_hash=m.state.minutes_hash)
        case "abandon" if m.state.minutes_agreed:  # an earlier law accepted too few
            m.give(act.actor, "close")
        case "time-out":
            m.append(leaderless_timeout_events(m.state, m.state.starts_at, m.now), events.SYSTEM)
        case _:
            m.give(act.actor, act.name, **act.body)

"""Plays a story's acts on a session in memory."""

from dataclasses import asdict, replace
from datetime import UTC, timedelta
from typing import Any, Self

from server.base.times import to_text
from server.session.law import convened, devices, drafts, guests, item_texts, system
from server.session.law.carried_amendments import carried_amendments
from server.session.law.context import ROOM, CommentFact, TrackFact
from server.session.law.timeouts import timeout_events
from server.session.log import events
from server.session.log.item_texts import parts_hash
from server.session.log.resolution import DraftTask, Part, ResolutionText
from server.session.log.state import State
from server.session.record.record import SessionRecord
from server.session.record.sittings import sitting_of
from server.store.meeting.presence import LEASE
from tests.stories import convening
from tests.stories.story import Act, Story
from tests.support import callers
from tests.support.ballot_box import BoxHall
from tests.support.hall import confirmation, photo
from tests.support.meeting import Meeting, refusal_code
from tests.support.working import full_marks
from voting.signing import PrivateKey


class Played(BoxHall):
    """A session that follows a story. `commands` are those that have written an entry."""

    def __init__(self, story: Story, seal: PrivateKey, **versions: Any) -> None:
        self.story = story
        self.commands: set[str] = set()
        self.earlier_states: list[State] = []
        first = convening.summons_of(story, seal)
        if story.earlier:
            earlier = play(story.earlier, seal)
            self.earlier_states = [*earlier.earlier_states, earlier.state]
            sitting = sitting_of(SessionRecord(earlier.state), ())
            first = replace(first, sittings=(*earlier.state.convened.sittings, sitting))
        super().__init__(replace(first, **versions))
        self.cell_key, self.code_good = seal, True

    def _first(self, first: events.Convened) -> State:
        self.session_id = f"s{10 * self.story.group + len(self.story.sittings)}"
        self.now = (self.story.summoned - self.story.notice).astimezone(UTC)
        return super()._first(first)

    def give(self, actor: str, command: str, **body: Any) -> Self:
        seq = self.state.seq
        super().give(actor, command, **body)
        if self.state.seq > seq:
            self.commands.add(command)
        return self


def play(story: Story, seal: PrivateKey | None = None, **versions: int) -> Played:
    """Returns the ended session. `versions` may name an earlier `law` and `wording`."""
    m = Played(story, seal or PrivateKey.generate(), **versions)
    for act in story.acts:
        m.now = story.time(act.at - 1).astimezone(UTC)  # Meeting adds a second before each act
        if act.name.startswith("guest-") or act.name.endswith("invite-guest"):
            _perform_for_guest(m.wait(1), act)
        elif act.actor:
            _command(m, act)
        else:
            _happen(m, act)
    return m


def _command(m: Played, act: Act) -> None:
    match act.name:
        case "check-in":
            m.check_in(act.actor)
        case "cast-ballot":
            m.cast(act.actor, **act.body)
        case "vouch" if not m.state.members[act.body["person"]].call:
            m.certify(act.body["person"]).give(act.actor, act.name, **act.body)
        case "agree-in-vain":
            refusal_code(m.give, act.actor, "agree-minutes", minutes_hash=m.state.minutes_hash)
        case "abandon" if m.state.minutes_agreed:  # an earlier law accepted too few
            m.give(act.actor, "close")
        case _:
            if act.name == "check-in-by-code" and act.actor not in m.keys:
                m.certify(act.actor)
            m.give(act.actor, act.name, **_request(m, act))


def _request(m: Played, act: Act) -> dict[str, Any]:
    """Adds to a command what the sender's device would take from its screen."""
    state, body = m.state, act.body
    match act.name:
        case "admit-call" | "end-call" | "vouch" if state.members[body["person"]].call:
            return callers.call(m, body["person"])
        case "name-site":
            site = {"name": body["site_name"], "devices": [body["site_name"]]}
            return site | {"people": body["people"], "teller": body["teller"]}
        case "check-in-by-code":
            return {"code": "000000"}
        case "revoke-device":
            lost_key = m.certify(act.actor).keys[act.actor]
            m.certify(act.actor)
            return {"key_id": lost_key.key_id}
        case "correct-note":
            return body | {"note": state.notes[-1].id}
        case "withdraw-task":
            return {"task": list(state.work.tasks)[-1]}
        case "withdraw-petition":
            return {"petition": list(state.work.petitions)[-1]}
        case "edit-draft":
            seen = {key: body[key] for key in ("item", "version", "asked_by")}
            return seen | {"text": asdict(_draft_text(body))}
        case "photograph-sheet":
            return body | {"jpeg": photo(state.seq)}
        case "confirm-count":
            return confirmation(m, act.actor)
        case "claim-score":
            return {"points": full_marks(m)}
        case "agree-score":
            return {"total": state.work.score.total}
        case "agree-minutes":
            return {"minutes_hash": state.minutes_hash}
        case _:
            return body


def _draft_text(body: dict[str, Any]) -> ResolutionText:
    parts = (Part(point, "point", words) for point, words in body["points"].items())
    tasks = (
        DraftTask(f"of-{point}", None, "", None, point)
        if task.stated
        else DraftTask(f"of-{point}", task.person, "", task.due.isoformat(), point)
        for point, task in body["tasks"].items()
    )
    return ResolutionText(body["title"], tuple(parts), tuple(tasks))


def _happen(m: Played, act: Act) -> None:
    body = act.body
    match act.name:
        case "connect":
            m.connect(*body["people"])
        case "drop":
            m.drop(*body["people"])
            for person in body["people"]:
                callers.hang_up(m, person)
        case "dial":
            callers.dial(m.wait(1), **body)
        case "hear":
            callers.hears(m.wait(1), **body)
        case "press":
            callers.press(m.wait(1), **body)
        case "record":
            tracks = [
                TrackFact("p03", source, source not in body["sources"], True)
                for source in ("microphone", "camera")
            ]
            halls = [TrackFact(ROOM, "microphone", True, True, hall) for hall in body["halls"]]
            m.recorder_on = True
            Meeting.confirm(m.wait(1), *tracks, *halls)  # in a hall, `confirm` signs a count
        case "stop-recorder":
            m.recorder_on_off("stopped", "disk")
        case "restart":
            heard_at = m.story.time(body["since"])
            m.append(system.restart_events(m.state, m.wait(1).now, heard_at, LEASE), events.SYSTEM)
        case "recover-account":
            at = to_text(m.wait(1).now)
            recovery = events.AccountRecovered(body["person"], at, "call", "Bí thư", "Phó bí thư")
            m.append([recovery], events.SYSTEM)
        case "await-recovery":
            since, until = m.wait(1).now, m.now + timedelta(days=1)
            wait = events.RecoveryAwaited(body["person"], to_text(since), to_text(until))
            m.append(devices.recovery_wait_events(m.state, wait), events.SYSTEM)
        case "make-key":
            m.keyed()
        case "send-slip":
            m.send(body["person"], m.encrypted(body["marks"]))
        case "count-box":
            m.counted()
        case "time-out":
            m.append(timeout_events(m.state, m.state.starts_at, m.now), events.SYSTEM)
        case _:
            m.wait(1).append(_summons_events(m, act), "p01")


def _summons_events(m: Played, act: Act) -> list[events.Event]:
    state, body = m.state, act.body
    match act.name:
        case "reschedule":
            place = "Trụ sở thôn" if state.convened.has_room else "Phòng họp trực tuyến"
            move = events.Rescheduled(to_text(state.starts_at), place, "Mưa", state.authorisation)
            return convened.reschedule(state, "p01", move, m.now)
        case "amend-roster":
            return convened.amend_summons(state, "p01", convening.roster_amendment(m.story, state))
        case "add-paper":
            return convened.add_document(state, "p01", convening.paper(state, **body), None, "")
        case "withdraw-paper":
            return convened.withdraw_document(state, "p01", body["document"], "Gửi nhầm")
        case "circulate":
            m.comments = {"c1": CommentFact(body["item"], "p02")}
            return drafts.circulate(state, "p01", body["item"], _draft_text(body))
        case "prepare-text":
            parts = tuple(
                Part(f"line{n}", "point" if label else "paragraph", words, label=label)
                for n, (label, words) in enumerate(body["lines"])
            )
            tree = m.texts[body["item"]] = item_texts.as_tree(parts)
            return item_texts.prepare_text(state, "p01", body["item"], parts_hash(tree))
        case "carry-amendments":
            return list(carried_amendments(state))
    raise KeyError(act.name)


def _perform_for_guest(m: Played, act: Act) -> None:
    state, body, guest = m.state, act.body, act.body["guest"]
    match act.name:
        case "invite-guest":
            who = guest, body["called"], "Xã Thử"
            place = "in_room" if m.story.one_room else "remote"
            invitation = events.GuestInvited(*who, body["kind"], place, body["items"])
            m.append(guests.invite(state, invitation), act.actor)
        case "uninvite-guest":
            m.append(guests.uninvite(state, guest), act.actor)
        case "guest-asks":
            request = events.GuestAsked(guest, state.guests[guest].name, "Xã Thử", "")
            m.append(guests.request_admission(state, request), events.SYSTEM)
        case "guest-enters":
            m.append(guests.enter(state, guest), events.SYSTEM)
        case "guest-hand":
            m.append(guests.raise_hand(state, guest), guest)
        case "guest-done":
            m.append(guests.lower_hand(state, guest), guest)
        case "guest-page-closed":
            open_pages = state.guests.keys() - {guest}
            m.append(guests.timeout_events(state, open_pages, m.now), events.SYSTEM)

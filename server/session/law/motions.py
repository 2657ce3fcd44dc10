"""Checks before a motion is put to the vote.

They ask whether this session may decide it, whether its wording fits its kind, and
whether members still wait for the floor.

The web client always sends the chair's reasons, even if empty. A client written before
they were required sends None and is accepted, and the minutes state what was
overridden. But nobody is sanctioned or elected by an ordinary motion without a reason.
"""

from server.base.texts import say
from server.session.law.refusal import Unlawful
from server.session.log.events import AgendaLine
from server.session.log.state import State
from voting.decision import Content, DecisionKind, bars_in, device_bars
from voting.errors import RuleMissing
from voting.matter import ON_PAPER
from voting.wording import read

PLAIN = (DecisionKind.ORDINARY, DecisionKind.RESOLUTION)
SHORTEST_REASON = 3  # characters


def require_votable(state: State, kind: DecisionKind) -> None:
    try:
        bars = bars_in(state.convened.mode, kind, (), state.rules)
    except RuleMissing:
        raise Unlawful("decision_unknown") from None
    if bars:
        raise Unlawful("barred_online", why=bars[0].text_vi)


def devices_allowed(state: State, kind: DecisionKind, item: str | None) -> bool:
    """Whether such a decision may be taken by encrypted ballot. In one room it is on paper."""
    if state.convened.one_room or not state.rules.flag("online.secret_ballot_allowed"):
        return False
    contents = [Content(name) for name in state.items[item].line.contents] if item else []
    if state.convened.kind == "congress":
        contents.append(Content.CONGRESS)
    return not device_bars(kind, contents, state.rules)


def needs_names(item: AgendaLine, decision: str) -> bool:
    """Whether a motion of this kind must name people; a yes/no vote on a state secret need not."""
    rows = decision in (DecisionKind.CLASSIFY_MEMBER, DecisionKind.ELECT_COMMITTEE)
    return decision in ON_PAPER and (rows or not item.secret)


def wording_warning(state: State, item: str, text: str, kind: DecisionKind) -> Unlawful | None:
    """Returns a warning if a motion's text suggests a stricter kind of decision than chosen."""
    if not state.rules.flag("vote.wording_checked"):
        return None
    match = read(text, (member.line.name for member in state.members.values()))
    plain = kind in PLAIN
    if match.kind is not None and (match.kind in ON_PAPER or plain):
        is_grave = match.kind in ON_PAPER and bool(match.person)
        code = "wording_sanctions" if is_grave else "wording_other_kind"
        label = say(f"ballots.kind.{match.kind}")
        return Unlawful(code, words=match.words, person=match.person, kind=label)
    convened = state.items[item].line.decision
    if plain and convened not in PLAIN:
        return Unlawful("wording_other_item", kind=say(f"ballots.kind.{convened}"))
    if kind is DecisionKind.ORDINARY and match.person:
        return Unlawful("wording_names", person=match.person)
    return None


def wording_override_reason(warning: Unlawful | None, reason: str | None) -> str:
    """Returns the chair's reason for ignoring a wording warning; raises it if one is lacking."""
    if warning is None or (reason is None and warning.code != "wording_sanctions"):
        return ""
    return _reason(reason or "", warning)


def queued_speaker_names(state: State) -> str:
    """The names of those who still wait for the floor."""
    return ", ".join(map(state.name, state.queue)) if state.rules.flag("vote.hears_queue") else ""


def queue_override_reason(state: State, reason: str | None) -> str:
    names = queued_speaker_names(state)
    if not names or reason is None:
        return ""
    return _reason(reason, Unlawful("queue_unheard", names=names))


def _reason(reason: str, refusal: Unlawful) -> str:
    if len(reason.strip()) < SHORTEST_REASON:
        raise refusal
    return reason.strip()

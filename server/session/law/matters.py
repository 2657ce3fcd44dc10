"""Rules for motions about people, such as elections: candidates, order of votes, effects.

The motion's text is generated here from the request, so that its wording and its effect
cannot differ.
"""

from dataclasses import replace

from pydantic import Field

from server.base.texts import say
from server.session.law.agenda import proposal
from server.session.law.context import (
    CommandContext,
    Events,
    item_of,
    member_of,
    motion_of,
    require_no_pending_vote,
)
from server.session.law.kinds import require_competent
from server.session.law.motions import devices_allowed, require_votable
from server.session.law.paper_ballots import barred_from_counting
from server.session.law.refusal import Unlawful
from server.session.law.requests import ItemCommand
from server.session.log.decided import (
    classified_members,
    elected,
    in_room,
    overtaken_by_draft,
    standing_matters,
    with_device,
)
from server.session.log.events import MotionProposed, SecretaryNamed
from server.session.log.state import Motion, MotionStage, State
from server.session.minutes.phrases import listed_name
from voting.electorate import may_vote, official_members
from voting.matter import (
    ABOUT_ONE,
    ELECTIONS,
    KINDS,
    LEADERS,
    ON_PAPER,
    OWN_POWERS,
    PROCEDURE,
    SANCTIONS,
    SEVERAL_SEATS,
    Matter,
    Purpose,
    list_sizes,
)
from voting.paper import CONFIRMATIONS, PaperResult, Slip

MAX_NAMES = 500
_SEVERAL = (Purpose.BOARD, Purpose.PRESIDIUM, Purpose.CLASSIFY, *ELECTIONS)
_NOBODY = (Purpose.SECOND_ROUND, Purpose.SECRET)


class ProposeMatter(ItemCommand):
    """`seats` of a committee or of delegates; `of` is the motion that a procedure is about."""

    purpose: Purpose
    names: list[str] = Field(default_factory=list, max_length=MAX_NAMES)
    seats: int = Field(default=0, ge=0, le=MAX_NAMES)
    from_above: bool = False
    of: str | None = None


def propose_matter(context: CommandContext[ProposeMatter]) -> Events:
    body = context.body
    state = context.state
    purpose = body.purpose
    if state.current != body.item:
        raise Unlawful("item_not_current", number=item_of(state, body.item).label)
    require_no_pending_vote(state)
    seats = body.seats if purpose in SEVERAL_SEATS else int(purpose in LEADERS)
    matter = Matter(
        purpose=purpose,
        names=tuple(dict.fromkeys(body.names)),
        seats=seats,
        from_above=body.from_above and purpose in OWN_POWERS,
        of=body.of if purpose in PROCEDURE else None,
    )
    require_lawful(state, matter)
    before = _replaced_proposal(state, matter)
    newest = before is not None and waiting_motions(state)[-1:] == [before]
    if before and newest and (before.matter, before.stage) == (matter, MotionStage.PROPOSED):
        return []
    return [_proposal(state, body.item, matter, before.id if before else None)]


def _replaced_proposal(state: State, matter: Matter) -> Motion | None:
    """The proposal, not voted yet, that this one takes the place of."""
    if matter.purpose in ABOUT_ONE and (before := question_waiting(state)):
        return before  # or a name picked by mistake would come up for the vote next
    for motion, old in standing_matters(state, matter.purpose):
        same = matter.purpose in (*_SEVERAL, Purpose.SCRIBE) or old.names == matter.names
        if motion.result is None and same and old.of == matter.of:
            left = set(old.names) & set(nameable_members(state, old))
            if _list_voted_on(state, motion) and left and left != set(matter.names):
                raise Unlawful("list_settled")
            return motion
    return None


def _list_voted_on(state: State, election: Motion) -> bool:
    """Whether a vote has decided on this election's candidate list, or an earlier proposal's."""
    changes = standing_matters(state, Purpose.NOMINATE, Purpose.WITHDRAW)
    if any(motion.result and change.of == election.id for motion, change in changes):
        return True
    before = (old for old in state.motions.values() if old.repeated_by == election.id)
    return any(_list_voted_on(state, old) for old in before)


def _proposal(state: State, item: str, matter: Matter, replaces: str | None) -> MotionProposed:
    about = state.motions[matter.of].text if matter.of else ""
    numbered = state.convened.under_law(2)
    names = ", ".join(listed_name(state, p) if numbered else state.name(p) for p in matter.names)
    key = f"{matter.purpose}_above" if matter.from_above else matter.purpose
    text = say(f"ballots.motion.{key}", names=names, seats=matter.seats, about=about)
    if matter.of and matter.purpose not in PROCEDURE:
        text = say("ballots.motion.round", text=text, n=_round(state, matter))
    event = proposal(state, item, text, KINDS[matter.purpose].value, repeats=replaces)
    return replace(event, matter=matter)


def _round(state: State, matter: Matter | None) -> int:
    return 1 + _round(state, state.motions[matter.of].matter) if matter and matter.of else 1


def name_count_limits(purpose: Purpose) -> tuple[int, int]:
    """Returns the minimum and maximum number of people that this kind of motion may name."""
    if purpose in _NOBODY:
        return 0, 0
    fewest = CONFIRMATIONS if purpose is Purpose.BOARD else 1
    return fewest, MAX_NAMES if purpose in _SEVERAL else 1


def require_lawful(state: State, matter: Matter) -> None:
    """Raises Unlawful unless a motion's names and seats are valid; checked again at its vote."""
    require_in_order(state, matter)
    fewest, most = name_count_limits(matter.purpose)
    if len(matter.names) < fewest:
        raise Unlawful("names_too_few", fewest=fewest)
    if len(matter.names) > most:
        raise Unlawful("names_too_many", most=most)
    fit = nameable_members(state, matter)
    for person in matter.names:
        if person not in fit:
            name = member_of(state, person).line.name
            raise Unlawful("not_nameable", name=name, rule=who_may_be_named(state, matter))
    if matter.purpose in ABOUT_ONE:
        _require_undecided(state, matter)
    if matter.purpose in SEVERAL_SEATS:
        committee = matter.purpose is Purpose.COMMITTEE
        seats = state.rules.number("election.committee_most") if committee else len(fit)
        if not 1 <= matter.seats <= seats:
            raise Unlawful("seats_unfit", most=seats)


def who_may_be_named(state: State, matter: Matter) -> str:
    about = state.motions[matter.of].text if matter.of else ""
    afar = matter.purpose is Purpose.BOARD and _board_may_be_afar(state)
    return say(f"ballots.who.{'board_afar' if afar else matter.purpose}", about=about)


def _next_secret(state: State) -> Motion | None:
    return next((motion for motion in reversed(waiting_motions(state)) if motion.slip), None)


def _board_may_be_afar(state: State) -> bool:
    motion = _next_secret(state)
    return devices_allowed(state, motion.kind if motion else KINDS[Purpose.BOARD], state.current)


def _require_undecided(state: State, matter: Matter) -> None:
    """Raises Unlawful if this agenda item has already decided such a case about these people."""
    rivals = SANCTIONS if matter.purpose in SANCTIONS else (matter.purpose,)
    for motion, old in standing_matters(state, *rivals):
        passed = motion.result and motion.result.passed
        if passed and (motion.item, old.names) == (state.current, matter.names):
            raise Unlawful("decided_already", text=motion.text)


def require_settled(state: State, motion: Motion) -> None:
    """Raises Unlawful unless the motion's list of names is final and of a valid size."""
    for other in waiting_motions(state):
        if other.matter and other.matter.of == motion.id:
            raise Unlawful("list_unsettled", text=other.text)
    if (matter := motion.matter) is None:
        return
    require_lawful(state, matter)
    if matter.purpose in ELECTIONS:
        fewest, most = list_sizes(matter, state.rules)
        params = {"found": len(matter.names), "seats": matter.seats}
        if len(matter.names) < fewest:
            raise Unlawful("list_too_short", **params, fewest=fewest)
        if most is not None and len(matter.names) > most:
            raise Unlawful("list_too_long", **params, most=most)


def require_in_order(state: State, matter: Matter) -> None:
    """Raises Unlawful unless this kind of motion (election, sanction, ...) may be decided now."""
    purpose = matter.purpose
    require_votable(state, KINDS[purpose])
    # A session that cannot elect a counting board cannot vote in secret.
    require_competent(state, KINDS[Purpose.BOARD if purpose is Purpose.SECRET else purpose])
    item = state.items.get(state.current or "")
    if item and item.line.secret and KINDS[purpose] in ON_PAPER:
        raise Unlawful("secret_words", number=item.label)
    possible = state.convened.has_room or devices_allowed(state, KINDS[purpose], state.current)
    if purpose in (Purpose.BOARD, Purpose.SECRET) and not possible:
        raise Unlawful("paper_needs_room")
    if purpose in PROCEDURE and not procedure_applies(
        state, purpose, motion_of(state, matter.of or "")
    ):
        raise Unlawful("procedure_astray")
    if purpose not in ELECTIONS:
        return
    if matter.of is None and any(motion.result for motion, _ in standing_matters(state, purpose)):
        raise Unlawful("elected_already")
    large = state.rules.number("election.committee_from")
    official = _official(state)
    if purpose is Purpose.COMMITTEE and official < large:
        raise Unlawful("committee_not_wanted", official=official, needed=large)
    if purpose is Purpose.COMMITTEE and elected(state, *LEADERS):
        raise Unlawful("committee_too_late")
    if purpose in LEADERS and official >= large:
        rounds = [motion for motion, _ in standing_matters(state, Purpose.COMMITTEE)]
        due = rounds or state.convened.kind == "congress"
        if due and not (elected(state, Purpose.COMMITTEE) and all(m.result for m in rounds)):
            raise Unlawful("committee_first")
        # Electing a leader ends the committee's election, and that is for the body to say.
        asked = {
            ask.of for vote, ask in standing_matters(state, Purpose.SECOND_ROUND) if vote.result
        }
        if any(vote.id not in asked and next_round(state, vote) for vote in rounds):
            raise Unlawful("committee_incomplete")


def _official(state: State) -> int:
    return official_members((member.standing for member in state.members.values()), state.rules)


def procedure_applies(state: State, procedure: Purpose, motion: Motion) -> bool:
    """Whether a nomination, withdrawal, secret vote or second round may be moved on this motion."""
    if procedure is Purpose.SECOND_ROUND:
        return next_round(state, motion) is not None
    if motion.stage is not MotionStage.PROPOSED or motion.repeated_by:
        return False
    if motion.matter is None:
        return procedure is Purpose.SECRET and motion.slip is None
    if motion.matter.purpose not in ELECTIONS:
        return False
    if procedure is Purpose.WITHDRAW:
        return len(motion.matter.names) > 1
    return procedure is Purpose.NOMINATE and not motion.matter.runoff


def next_round(state: State, motion: Motion) -> Slip | None:
    """Returns the ballot for a further round if this vote left seats or names undecided."""
    if not isinstance(motion.result, PaperResult) or motion.matter is None:
        return None
    purpose = motion.matter.purpose
    taken = any(later.of == motion.id for _, later in standing_matters(state, purpose))
    late = purpose is Purpose.COMMITTEE and bool(elected(state, *LEADERS))
    slip = None if taken or late else motion.result.next_round
    if slip and purpose is Purpose.CLASSIFY:
        done = classified_members(state)
        left = tuple(p for p in slip.names if p not in done)
        return replace(slip, names=left) if left else None
    return slip


def waiting_motions(state: State) -> list[Motion]:
    """Returns the current agenda item's motions that await a vote or a revote, oldest first."""
    return [
        motion
        for motion in state.motions_on(state.current or "")
        if motion.stage in (MotionStage.PROPOSED, MotionStage.VOID)
        and not motion.repeated_by
        and not _overtaken(state, motion.matter)
        and not overtaken_by_draft(state, motion)
    ]


def question_waiting(state: State) -> Motion | None:
    return next(
        (m for m in waiting_motions(state) if m.matter and m.matter.purpose in ABOUT_ONE), None
    )


def next_to_put(state: State) -> Motion | None:
    """Returns the newest waiting motion, so that amendments and procedure are voted first.

    Voided free-text motions come last, oldest first.
    """
    left = waiting_motions(state)
    first = [motion for motion in left if motion.stage is MotionStage.PROPOSED or motion.matter]
    return first[-1] if first else next(iter(left), None)


def round_to_ask(state: State) -> Motion | None:
    """Returns an inconclusive vote of the current item for which no second round was proposed."""
    asked = {matter.of for _, matter in standing_matters(state, Purpose.SECOND_ROUND)}
    motions = state.motions_on(state.current or "")
    return next((m for m in motions if m.id not in asked and next_round(state, m)), None)


def _overtaken(state: State, matter: Matter | None) -> bool:
    if matter is None or matter.of is None or matter.purpose not in PROCEDURE:
        return False
    still = procedure_applies(state, matter.purpose, state.motions[matter.of])
    return not (still and set(matter.names) <= set(nameable_members(state, matter)))


def nameable_members(state: State, matter: Matter) -> list[str]:
    """Returns the members whom this kind of motion may name, in roster order."""
    members = state.members
    own = [p for p, m in members.items() if m.line.temporary != "here"]
    about = state.motions[matter.of].matter if matter.of else None
    match matter.purpose:
        case Purpose.BOARD:
            secret = _next_secret(state)
            named = barred_from_counting(state, secret) if secret else ()
            able = {*in_room(state), *(with_device(state) if _board_may_be_afar(state) else ())}
            return [p for p in members if p in able and p not in named]
        case Purpose.PRESIDIUM:
            return [p for p in own if members[p].present and members[p].line.official]
        case Purpose.SCRIBE:
            return [p for p, m in members.items() if m.present and p != state.chair]
        case Purpose.NOMINATE if about:
            return [p for p in _electable(state, about.purpose) if p not in about.names]
        case Purpose.WITHDRAW if about:
            return list(about.names)
        case Purpose.CLASSIFY:
            done = classified_members(state)
            return [p for p in own if not members[p].line.exempt and p not in done]
        case Purpose.STRIKE:
            return [p for p in own if not members[p].line.official]
        case purpose if purpose in ELECTIONS:
            return _electable(state, purpose)
        case purpose:
            return [] if purpose in _NOBODY else own


def _electable(state: State, office: Purpose) -> list[str]:
    taken = elected(state, *(LEADERS if office in LEADERS else (office,)))
    members = state.members
    free = [p for p, m in members.items() if may_vote(m.standing, state.rules) and p not in taken]
    if office not in LEADERS:
        return free
    if committee := elected(state, Purpose.COMMITTEE):
        return [p for p in free if p in committee]
    if _official(state) < state.rules.number("election.committee_from"):
        return free
    # Between congresses a vacancy is filled from the committee that is in office.
    return [p for p in free if members[p].line.title]


def consequence_events(state: State, motion: Motion) -> Events:
    """Returns the events that follow a passed motion: a new secretary or a second round."""
    match motion.matter:
        case Matter(Purpose.SCRIBE, (person,)) as matter:
            if person != state.secretary and person in nameable_members(state, matter):
                return [SecretaryNamed(person)]
        case Matter(Purpose.SECOND_ROUND, of=str(of)):
            before = state.motions[of]
            if before.matter and (slip := next_round(state, before)):
                again = Matter(
                    before.matter.purpose, slip.names, slip.seats, of=of, runoff=slip.runoff
                )
                return [_proposal(state, motion.item, again, None)]
    return []

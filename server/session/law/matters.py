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
    is_overtaken_by_draft,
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
_ABOUT_SEVERAL = (Purpose.BOARD, Purpose.PRESIDIUM, Purpose.CLASSIFY, *ELECTIONS)
_ABOUT_NOBODY = (Purpose.SECOND_ROUND, Purpose.SECRET)


class ProposeMatter(ItemCommand):
    """A request to propose a motion about people, or a procedural motion.

    `seats` is the number of committee members or delegates to elect. `of` is the id of the motion
    that a procedural motion is about.
    """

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
    replaced_motion = _replaced_proposal(state, matter)
    is_newest = replaced_motion is not None and waiting_motions(state)[-1:] == [replaced_motion]
    if (
        replaced_motion
        and is_newest
        and (replaced_motion.matter, replaced_motion.stage) == (matter, MotionStage.PROPOSED)
    ):
        return []
    return [_proposal(state, body.item, matter, replaced_motion.id if replaced_motion else None)]


def _replaced_proposal(state: State, matter: Matter) -> Motion | None:
    """The proposal, not voted yet, that this one takes the place of."""
    if matter.purpose in ABOUT_ONE and (waiting_question := question_waiting(state)):
        # Otherwise a name that was picked by mistake would come up for the vote next.
        return waiting_question
    for motion, old_matter in standing_matters(state, matter.purpose):
        is_same_subject = (
            matter.purpose in (*_ABOUT_SEVERAL, Purpose.SCRIBE) or old_matter.names == matter.names
        )
        if motion.result is None and is_same_subject and old_matter.of == matter.of:
            remaining_names = set(old_matter.names) & set(nameable_members(state, old_matter))
            if (
                _was_list_voted_on(state, motion)
                and remaining_names
                and remaining_names != set(matter.names)
            ):
                raise Unlawful("list_settled")
            return motion
    return None


def _was_list_voted_on(state: State, election: Motion) -> bool:
    """Whether a vote has decided on this election's candidate list, or an earlier proposal's."""
    changes = standing_matters(state, Purpose.NOMINATE, Purpose.WITHDRAW)
    if any(motion.result and change.of == election.id for motion, change in changes):
        return True
    replaced_motions = (
        motion_before
        for motion_before in state.motions.values()
        if motion_before.repeated_by == election.id
    )
    return any(_was_list_voted_on(state, motion_before) for motion_before in replaced_motions)


def _proposal(state: State, item: str, matter: Matter, replaces: str | None) -> MotionProposed:
    target_text = state.motions[matter.of].text if matter.of else ""
    # From law 2 on, members who share a name are told apart by their roster numbers.
    uses_listed_names = state.convened.under_law(2)
    names = ", ".join(
        listed_name(state, p) if uses_listed_names else state.name(p) for p in matter.names
    )
    key = f"{matter.purpose}_above" if matter.from_above else matter.purpose
    text = say(f"ballots.motion.{key}", names=names, seats=matter.seats, about=target_text)
    if matter.of and matter.purpose not in PROCEDURE:
        text = say("ballots.motion.round", text=text, n=_round_number(state, matter))
    event = proposal(state, item, text, KINDS[matter.purpose].value, repeats=replaces)
    return replace(event, matter=matter)


def _round_number(state: State, matter: Matter | None) -> int:
    return 1 + _round_number(state, state.motions[matter.of].matter) if matter and matter.of else 1


def name_count_limits(purpose: Purpose) -> tuple[int, int]:
    """Returns the minimum and maximum number of people that this kind of motion may name."""
    if purpose in _ABOUT_NOBODY:
        return 0, 0
    min_names = CONFIRMATIONS if purpose is Purpose.BOARD else 1
    return min_names, MAX_NAMES if purpose in _ABOUT_SEVERAL else 1


def require_lawful(state: State, matter: Matter) -> None:
    """Raises Unlawful unless a motion's names and seats are valid; checked again at its vote."""
    require_in_order(state, matter)
    min_names, max_names = name_count_limits(matter.purpose)
    if len(matter.names) < min_names:
        raise Unlawful("names_too_few", fewest=min_names)
    if len(matter.names) > max_names:
        raise Unlawful("names_too_many", most=max_names)
    nameable_ids = nameable_members(state, matter)
    for person in matter.names:
        if person not in nameable_ids:
            name = member_of(state, person).line.name
            raise Unlawful("not_nameable", name=name, rule=who_may_be_named(state, matter))
    if matter.purpose in ABOUT_ONE:
        _require_undecided(state, matter)
    if matter.purpose in SEVERAL_SEATS:
        is_committee = matter.purpose is Purpose.COMMITTEE
        max_seats = (
            state.rules.number("election.committee_most") if is_committee else len(nameable_ids)
        )
        if not 1 <= matter.seats <= max_seats:
            raise Unlawful("seats_unfit", most=max_seats)


def who_may_be_named(state: State, matter: Matter) -> str:
    target_text = state.motions[matter.of].text if matter.of else ""
    may_be_remote = matter.purpose is Purpose.BOARD and _board_may_be_afar(state)
    return say(
        f"ballots.who.{'board_afar' if may_be_remote else matter.purpose}", about=target_text
    )


def _next_secret(state: State) -> Motion | None:
    return next((motion for motion in reversed(waiting_motions(state)) if motion.slip), None)


def _board_may_be_afar(state: State) -> bool:
    motion = _next_secret(state)
    return devices_allowed(state, motion.kind if motion else KINDS[Purpose.BOARD], state.current)


def _require_undecided(state: State, matter: Matter) -> None:
    """Raises Unlawful if this agenda item has already decided such a case about these people."""
    rivals = SANCTIONS if matter.purpose in SANCTIONS else (matter.purpose,)
    for motion, old_matter in standing_matters(state, *rivals):
        has_passed = motion.result is not None and motion.result.passed
        if has_passed and (motion.item, old_matter.names) == (state.current, matter.names):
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
        min_names, max_names = list_sizes(matter, state.rules)
        params = {"found": len(matter.names), "seats": matter.seats}
        if len(matter.names) < min_names:
            raise Unlawful("list_too_short", **params, fewest=min_names)
        if max_names is not None and len(matter.names) > max_names:
            raise Unlawful("list_too_long", **params, most=max_names)


def require_in_order(state: State, matter: Matter) -> None:
    """Raises Unlawful unless this kind of motion (election, sanction, ...) may be decided now."""
    purpose = matter.purpose
    require_votable(state, KINDS[purpose])
    # A session that cannot elect a counting board cannot vote in secret.
    require_competent(state, KINDS[Purpose.BOARD if purpose is Purpose.SECRET else purpose])
    item = state.items.get(state.current or "")
    if item and item.line.secret and KINDS[purpose] in ON_PAPER:
        raise Unlawful("secret_words", number=item.label)
    can_vote_in_secret = state.convened.has_room or devices_allowed(
        state, KINDS[purpose], state.current
    )
    if purpose in (Purpose.BOARD, Purpose.SECRET) and not can_vote_in_secret:
        raise Unlawful("paper_needs_room")
    if purpose in PROCEDURE and not procedure_applies(
        state, purpose, motion_of(state, matter.of or "")
    ):
        raise Unlawful("procedure_astray")
    if purpose in ELECTIONS:
        _require_election_in_order(state, matter)


def _require_election_in_order(state: State, matter: Matter) -> None:
    """Raises Unlawful if an election was held already, or is out of order with the committee's."""
    purpose = matter.purpose
    if matter.of is None and any(motion.result for motion, _ in standing_matters(state, purpose)):
        raise Unlawful("elected_already")
    committee_threshold = state.rules.number("election.committee_from")
    official_count = _official_count(state)
    if purpose is Purpose.COMMITTEE and official_count < committee_threshold:
        raise Unlawful("committee_not_wanted", official=official_count, needed=committee_threshold)
    if purpose is Purpose.COMMITTEE and elected(state, *LEADERS):
        raise Unlawful("committee_too_late")
    if purpose in LEADERS and official_count >= committee_threshold:
        _require_committee_elected(state)


def _require_committee_elected(state: State) -> None:
    """Raises Unlawful if the committee's election must be finished before a leader is elected."""
    rounds = [motion for motion, _ in standing_matters(state, Purpose.COMMITTEE)]
    needs_committee = rounds or state.convened.kind == "congress"
    if needs_committee and not (
        elected(state, Purpose.COMMITTEE) and all(m.result for m in rounds)
    ):
        raise Unlawful("committee_first")
    # Electing a leader ends the committee's election. If seats are still open, the members must
    # first vote on whether to hold a second round.
    second_round_targets = {
        matter.of for vote, matter in standing_matters(state, Purpose.SECOND_ROUND) if vote.result
    }
    if any(vote.id not in second_round_targets and next_round(state, vote) for vote in rounds):
        raise Unlawful("committee_incomplete")


def _official_count(state: State) -> int:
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
    has_later_round = any(
        other_matter.of == motion.id for _, other_matter in standing_matters(state, purpose)
    )
    is_too_late = purpose is Purpose.COMMITTEE and bool(elected(state, *LEADERS))
    slip = None if has_later_round or is_too_late else motion.result.next_round
    if slip and purpose is Purpose.CLASSIFY:
        classified_ids = classified_members(state)
        remaining_names = tuple(p for p in slip.names if p not in classified_ids)
        return replace(slip, names=remaining_names) if remaining_names else None
    return slip


def waiting_motions(state: State) -> list[Motion]:
    """Returns the current agenda item's motions that await a vote or a revote, oldest first."""
    return [
        motion
        for motion in state.motions_on(state.current or "")
        if motion.stage in (MotionStage.PROPOSED, MotionStage.VOID)
        and not motion.repeated_by
        and not _is_overtaken(state, motion.matter)
        and not is_overtaken_by_draft(state, motion)
    ]


def question_waiting(state: State) -> Motion | None:
    return next(
        (m for m in waiting_motions(state) if m.matter and m.matter.purpose in ABOUT_ONE), None
    )


def next_to_put(state: State) -> Motion | None:
    """Returns the newest waiting motion, so that amendments and procedure are voted first.

    Voided free-text motions come last, oldest first.
    """
    motions = waiting_motions(state)
    priority_motions = [
        motion for motion in motions if motion.stage is MotionStage.PROPOSED or motion.matter
    ]
    return priority_motions[-1] if priority_motions else next(iter(motions), None)


def round_to_ask(state: State) -> Motion | None:
    """Returns an inconclusive vote of the current item for which no second round was proposed."""
    second_round_targets = {
        matter.of for _, matter in standing_matters(state, Purpose.SECOND_ROUND)
    }
    motions = state.motions_on(state.current or "")
    return next(
        (m for m in motions if m.id not in second_round_targets and next_round(state, m)), None
    )


def _is_overtaken(state: State, matter: Matter | None) -> bool:
    """Whether a procedural motion no longer applies to its target, or to those it names."""
    if matter is None or matter.of is None or matter.purpose not in PROCEDURE:
        return False
    still_applies = procedure_applies(state, matter.purpose, state.motions[matter.of])
    return not (still_applies and set(matter.names) <= set(nameable_members(state, matter)))


def nameable_members(state: State, matter: Matter) -> list[str]:
    """Returns the members whom this kind of motion may name, in roster order."""
    members = state.members
    own_members = [p for p, m in members.items() if m.line.temporary != "here"]
    target_matter = state.motions[matter.of].matter if matter.of else None
    match matter.purpose:
        case Purpose.BOARD:
            secret_motion = _next_secret(state)
            barred_ids = barred_from_counting(state, secret_motion) if secret_motion else ()
            possible_counters = {
                *in_room(state),
                *(with_device(state) if _board_may_be_afar(state) else ()),
            }
            return [p for p in members if p in possible_counters and p not in barred_ids]
        case Purpose.PRESIDIUM:
            return [p for p in own_members if members[p].present and members[p].line.official]
        case Purpose.SCRIBE:
            return [p for p, m in members.items() if m.present and p != state.chair]
        case Purpose.NOMINATE if target_matter:
            return [
                p
                for p in _electable_members(state, target_matter.purpose)
                if p not in target_matter.names
            ]
        case Purpose.WITHDRAW if target_matter:
            return list(target_matter.names)
        case Purpose.CLASSIFY:
            classified_ids = classified_members(state)
            return [
                p for p in own_members if not members[p].line.exempt and p not in classified_ids
            ]
        case Purpose.STRIKE:
            return [p for p in own_members if not members[p].line.official]
        case purpose if purpose in ELECTIONS:
            return _electable_members(state, purpose)
        case purpose:
            return [] if purpose in _ABOUT_NOBODY else own_members


def _electable_members(state: State, office: Purpose) -> list[str]:
    elected_ids = elected(state, *(LEADERS if office in LEADERS else (office,)))
    members = state.members
    candidates = [
        p for p, m in members.items() if may_vote(m.standing, state.rules) and p not in elected_ids
    ]
    if office not in LEADERS:
        return candidates
    if committee := elected(state, Purpose.COMMITTEE):
        return [p for p in candidates if p in committee]
    if _official_count(state) < state.rules.number("election.committee_from"):
        return candidates
    # Between congresses a vacancy is filled from the committee that is in office.
    return [p for p in candidates if members[p].line.title]


def consequence_events(state: State, motion: Motion) -> Events:
    """Returns the events that follow a passed motion: a new secretary or a second round."""
    match motion.matter:
        case Matter(Purpose.SCRIBE, (person,)) as matter:
            if person != state.secretary and person in nameable_members(state, matter):
                return [SecretaryNamed(person)]
        case Matter(Purpose.SECOND_ROUND, of=str(motion_id)):
            previous_round = state.motions[motion_id]
            if previous_round.matter and (slip := next_round(state, previous_round)):
                next_matter = Matter(
                    previous_round.matter.purpose,
                    slip.names,
                    slip.seats,
                    of=motion_id,
                    runoff=slip.runoff,
                )
                return [_proposal(state, motion.item, next_matter, None)]
    return []

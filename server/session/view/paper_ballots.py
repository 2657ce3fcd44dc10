"""Builds the view of paper ballots, and the chair's menu of elections and similar motions."""

from collections.abc import Iterator
from dataclasses import asdict

from server.base.texts import say
from server.session.law import matters, secret_ballots
from server.session.law.motions import devices_allowed
from server.session.law.paper_ballots import CountSheet, counters
from server.session.law.refusal import Unlawful
from server.session.log.attendance import base_now
from server.session.log.decided import board_of, paper_result, voters_now
from server.session.log.state import Motion, MotionStage, State
from server.session.minutes.paper_ballots import effect_of
from server.session.view.paper_models import MatterOffer, PaperRow, PaperVote
from voting.decision import BallotForm, DecisionRule, decision_rule
from voting.matter import ABOUT_ONE, KINDS, OWN_POWERS, PROCEDURE, SEVERAL_SEATS, Matter, Purpose
from voting.paper import CONFIRMATIONS
from voting.translatable import join


def rule_text(rule: DecisionRule) -> str:
    return join((say(f"session.threshold.{rule.threshold}"), say(f"session.base.{rule.base}")))


def may_see_count(motion: Motion, me: str | None) -> bool:
    """Whether the viewer may see a tally: only counters until it is confirmed, in case of typos."""
    return me in motion.counting.board or len(motion.counting.confirmed) >= CONFIRMATIONS


def paper_vote_view(state: State, motion: Motion, figures: bool) -> PaperVote | None:
    slip = motion.slip
    counting = motion.counting
    if slip is None:
        return None
    base = motion.base or base_now(state, motion.rule.base)
    voters = counting.voters
    method = secret_ballots.method_for(state, motion)
    on_devices = method == "devices"
    if motion.stage in (MotionStage.PROPOSED, MotionStage.OPEN):
        find_voters = secret_ballots.present_voters if on_devices else voters_now
        voters = voters.union(find_voters(state, motion))
    find_counters = secret_ballots.trustees_of_board if on_devices else counters
    result = paper_result(state, motion) if figures else None
    return PaperVote(
        method=method,
        form=slip.form,
        names=list(slip.names),
        seats=slip.seats,
        columns=[say(f"ballots.column.{column}") for column in slip.columns],
        voters=sorted(voters),
        without=[person for person in base.members if person not in voters],
        board=list(
            motion.box.board if motion.box else counting.board or find_counters(state, motion)
        ),
        elected_board=list(board_of(state, before=motion.opened_seq)),
        entered=counting.sheet is not None,
        photographed=bool(counting.photo),
        confirmed_by=list(counting.confirmed),
        confirmations=CONFIRMATIONS,
        sheet=CountSheet(**asdict(result.sheet)) if result else None,
        photo=counting.photo if figures else "",
        rows=[
            PaperRow(verdict=verdict.value, words=say(f"ballots.verdict.{verdict}"))
            for verdict in (result.verdicts if result else ())
        ],
        effect=effect_of(motion),
        replaced=motion.repeated_by is not None,
    )


def matter_offers(state: State) -> Iterator[MatterOffer]:
    """Yields the chair's menu of predefined motions; procedural ones only where they apply."""
    for purpose in Purpose:
        if purpose not in PROCEDURE:
            yield _offer(state, Matter(purpose))
            continue
        target_ids = [
            motion.id
            for motion in state.motions.values()
            if (motion.item == state.current or motion.result)
            and matters.procedure_applies(state, purpose, motion)
        ]
        if target_ids:
            yield _offer(state, Matter(purpose, of=target_ids[-1]))


def _method(state: State, rule: DecisionRule) -> str:
    if rule.ballot is BallotForm.SECRET and devices_allowed(state, rule.kind, state.current):
        return "either" if state.convened.has_room else "devices"
    return rule.ballot


def _offer(state: State, matter: Matter) -> MatterOffer:
    purpose = matter.purpose
    refusal_message = ""
    rule = ""
    try:
        matters.require_in_order(state, matter)
    except Unlawful as refusal:
        refusal_message = refusal.message
    else:
        decision = decision_rule(KINDS[purpose], state.rules)
        rule = say(f"ballots.method.{_method(state, decision)}", rule=rule_text(decision))
    min_names, max_names = matters.name_count_limits(purpose)
    eligibility_text = matters.who_may_be_named(state, matter)
    if purpose in ABOUT_ONE and (replaced_question := matters.question_waiting(state)):
        eligibility_text = join(
            (eligibility_text, say("ballots.replaces", text=replaced_question.text))
        )
    return MatterOffer(
        purpose=purpose,
        of=matter.of,
        decision=KINDS[purpose].value,
        title=say(f"ballots.title.{purpose}"),
        rule=rule,
        who=eligibility_text,
        refused=refusal_message,
        people=[] if refusal_message else matters.nameable_members(state, matter),
        fewest=min_names,
        most=max_names,
        asks_seats=purpose in SEVERAL_SEATS,
        asks_from_above=purpose in OWN_POWERS,
    )

"""Chooses the chair's step for a motion: how its vote opens, closes and is announced."""

from server.session.law import motions, secret_ballots
from server.session.law import votes as decide_votes
from server.session.law.context import CommandContext, require_quorum
from server.session.law.opening import abbreviate_names
from server.session.log.attendance import tally_of
from server.session.log.decided import board_of, with_device
from server.session.log.state import Motion, MotionStage, Place, State
from server.session.record.missing_ballots import kept_from_voting
from server.session.view.acts import checked_step, make_act, matter_act
from server.session.view.models import Act, NextStep
from server.session.view.secret_ballots import exposure_warning
from voting.matter import Purpose
from voting.paper import CONFIRMATIONS

_REMEDIES = {
    "board_without_devices": Purpose.BOARD,
    "list_too_short": Purpose.NOMINATE,
    "list_too_long": Purpose.WITHDRAW,
}
_DURATIONS = (120, 180, 300, 600)  # seconds; among those that the console lists
_EXTENSION_SECONDS = 60
# The parts of the duration that is suggested for a secret vote on devices:
_BASE_SECONDS = 60
_SECONDS_PER_ROW = 20
_SIGN_IN_SECONDS = 180  # added if a voter has to sign in on a borrowed phone


def pending_step(context: CommandContext, motion: Motion) -> NextStep:
    """Returns the chair's step for a vote that is open, or closed but not yet announced."""
    body = {"motion": motion.id}
    void_act = make_act("void_vote", "void-vote", body)
    if motion.stage is MotionStage.CLOSED:
        return _announcing_step(context, motion, void_act)
    if motion.on_paper:
        return NextStep(
            act=make_act("close_paper", "close-vote", body), blocked=None, others=[void_act]
        )
    return _closing_step(context, motion, void_act)


def _announcing_step(context: CommandContext, motion: Motion, void_act: Act) -> NextStep:
    if motion.box:
        code = "announce_box"
    elif motion.slip:
        code = "announce_paper"
    else:
        code = "announce"
    main_act = make_act(code, "announce", {"motion": motion.id}, objections=len(motion.objections))
    return checked_step(
        context, main_act, [void_act], lambda: decide_votes.require_announceable(context, motion)
    )


def _closing_step(context: CommandContext, motion: Motion, void_act: Act) -> NextStep:
    """Returns the step that closes a vote on devices, with the names of those yet to vote."""
    state = context.state
    body = {"motion": motion.id}
    kept_voters = kept_from_voting(state, motion, context.now)
    unlinked_count = sum(row.fair_at is None for row in kept_voters)
    awaited_names = [
        state.name(p)
        for p in (motion.base.members if motion.base else ())
        if not motion.has_voted(p) and state.members[p].present
    ]
    main_act = make_act(
        "close_box" if motion.box else "close_vote",
        "close-vote",
        {**body, "despite_disconnected": bool(kept_voters)},
        disconnected=unlinked_count,
        not_voted=len(awaited_names),
        names=", ".join(awaited_names),
    )
    extend_act = make_act("extend_vote", "extend-vote", {**body, "seconds": _EXTENSION_SECONDS})
    if (box := motion.box) is None:
        return NextStep(act=main_act, blocked=None, others=[extend_act, void_act])
    main_act.params.update(voted=len(box.ballots), minimum=secret_ballots.minimum(state, motion))
    if warning := exposure_warning(state, motion):
        main_act.params["exposure"] = warning
    return checked_step(
        context,
        main_act,
        [extend_act, void_act],
        lambda: secret_ballots.require_closable(state, motion, box),
    )


def wait_for_voters(context: CommandContext, motion: Motion) -> Act | None:
    """Suggests more time while the voters without a link could turn an open vote's result."""
    if motion.stage is not MotionStage.OPEN or motion.slip is not None:
        return None
    kept_voters = kept_from_voting(context.state, motion, context.now)
    unlinked_count = sum(row.fair_at is None for row in kept_voters)
    tally = tally_of(motion)
    if not tally.approve < tally.needed <= tally.approve + unlinked_count:
        return None
    body = {"motion": motion.id, "seconds": _EXTENSION_SECONDS}
    return make_act("await_voters", "extend-vote", body, n=unlinked_count)


def require_ready_to_vote(
    context: CommandContext, motion: Motion, on_devices: bool = False
) -> None:
    """Raises Unlawful unless the vote may open and the session has its quorum.

    The quorum is checked separately because an election's smaller base does not imply it.
    """
    decide_votes.require_openable(context, motion, on_devices)
    require_quorum(context.state)


def vote_step(context: CommandContext, motion: Motion, other_acts: list[Act]) -> NextStep:
    """Returns the chair's button to start a vote, offering paper and devices if both work."""
    state = context.state
    if motion.slip is None or not motions.devices_allowed(state, motion.kind, motion.item):
        return _opening_step(context, motion, other_acts)
    if not secret_ballots.is_paper_possible(state, motion):
        return _box_step(context, motion, other_acts)
    method = secret_ballots.method_for(state, motion)
    has_remote_voters = any(
        state.members[p].place is Place.REMOTE for p in secret_ballots.present_voters(state, motion)
    )
    device_step = _box_step(context, motion, other_acts)
    paper_step = _opening_step(context, motion, other_acts)
    prefers_devices = method == "devices" or (method == "either" and has_remote_voters)
    step = device_step if prefers_devices else paper_step
    alternative = paper_step if prefers_devices else device_step
    if (
        alternative.act
        and alternative.blocked is None
        and alternative.act.command != "propose-matter"
    ):
        step.others.insert(0, alternative.act)
    elif board_of(state) and (
        remedy := _board_for(state, alternative, on_devices=not prefers_devices)
    ):
        step.others.insert(0, remedy)
    return step


def _board_for(state: State, step: NextStep, on_devices: bool) -> Act | None:
    """Offers to elect new vote counters if the current ones cannot count by this voting method."""
    board_act = matter_act(state, Purpose.BOARD)
    if not any(act and act.body == board_act.body for act in (step.act, *step.others)):
        return None
    return make_act(
        f"board_for_{'devices' if on_devices else 'paper'}", board_act.command, board_act.body
    )


def _box_step(context: CommandContext, motion: Motion, other_acts: list[Act]) -> NextStep:
    """Returns the step that requests a ballot box, or opens or repeats a secret vote with one."""
    state = context.state
    body = {"motion": motion.id}
    if motion.stage is MotionStage.PROPOSED and motion.box is None:
        main_act = make_act("request_box", "request-box", body)
        step = checked_step(context, main_act, other_acts, lambda: _require_key(state, motion))
        return _with_remedy(state, step)
    verb = "repeat" if motion.stage is MotionStage.VOID else "open"
    borrowers = secret_ballots.without_device(state, motion)
    borrower_names = abbreviate_names([state.name(p) for p in borrowers])
    opening_body = {**body, "on_devices": True, "despite_without_device": bool(borrower_names)}
    opening_body["seconds"] = _seconds_for(motion.slip.rows if motion.slip else 1, len(borrowers))
    number = state.items[motion.item].label
    main_act = make_act(f"{verb}_box", f"{verb}-vote", opening_body, number=number)
    step = checked_step(
        context, main_act, other_acts, lambda: require_ready_to_vote(context, motion, True)
    )
    if step.blocked is None:
        prompts = {"without_device": borrower_names, "exposure": exposure_warning(state, motion)}
        prompts = opening_questions(state, motion) | prompts | {"recount": ""}
        main_act.params.update({key: words for key, words in prompts.items() if words})
    if verb == "open":
        has_enough_trustees = len(secret_ballots.trustees_of_board(state, motion)) >= CONFIRMATIONS
        rekey_act = make_act("rekey_box", "request-box", body)
        step.others.insert(
            0, rekey_act if has_enough_trustees else matter_act(state, Purpose.BOARD)
        )
    return _with_remedy(state, step)


def _seconds_for(rows: int, borrower_count: int) -> int:
    """Returns a vote's duration: enough to mark every row slowly and sign in on lent phones."""
    needed_seconds = _BASE_SECONDS + _SECONDS_PER_ROW * rows
    if borrower_count:
        needed_seconds += _SIGN_IN_SECONDS
    return next((seconds for seconds in _DURATIONS if seconds >= needed_seconds), _DURATIONS[-1])


def _require_key(state: State, motion: Motion) -> None:
    secret_ballots.require_requestable(state, motion)
    secret_ballots.request(state, motion)


def _with_remedy(state: State, step: NextStep) -> NextStep:
    """Adds to a blocked step the act that would remove the obstacle, if there is one."""
    code = step.blocked.code if step.blocked else ""
    if code in ("board_missing", "box_board_missing"):
        board_act = matter_act(state, Purpose.BOARD)
        other_acts = [act for act in step.others if act != board_act]
        device_owners = with_device(state)
        names_without_device = [
            state.name(person) for person in board_of(state) if person not in device_owners
        ]
        if names_without_device and code == "box_board_missing":
            names = ", ".join(names_without_device)
            board_act = make_act(
                "board_lacks_devices", board_act.command, board_act.body, names=names
            )
        return NextStep(act=board_act, blocked=None, others=other_acts)
    if code == "box_too_large":
        step.others.insert(0, make_act("propose_matter", "propose-matter", {"item": state.current}))
    if code in _REMEDIES:
        step.others.insert(0, matter_act(state, _REMEDIES[code]))
    return step


def _opening_step(context: CommandContext, motion: Motion, other_acts: list[Act]) -> NextStep:
    """Returns the step that opens or repeats a public vote or a paper ballot."""
    state = context.state
    number = context.state.items[motion.item].label
    verb = "repeat" if motion.stage is MotionStage.VOID else "open"
    code = f"{verb}_paper" if motion.slip else f"{verb}_vote"
    main_act = make_act(code, f"{verb}-vote", {"motion": motion.id}, number=number)
    if motion.boxes_requested:
        main_act.body["on_devices"] = False
        if warning := exposure_warning(state, motion):
            main_act.params["exposure"] = warning
    step = checked_step(
        context, main_act, other_acts, lambda: require_ready_to_vote(context, motion)
    )
    if step.blocked is None:
        main_act.params.update(opening_questions(state, motion))
    return _with_remedy(state, step)


def opening_questions(state: State, motion: Motion) -> dict[str, str]:
    """Returns the warnings that the chair must answer before this vote opens."""
    warning = decide_votes.unexplained_wording_warning(state, motion)
    names = decide_votes.voters_to_confirm_in_room(state, motion)
    prompts = {
        "recount": abbreviate_names(names) if names else "",
        "doubt": warning.reason if warning else "",
        "unheard": motions.queued_speaker_names(state),
    }
    return {key: words for key, words in prompts.items() if words}

"""Chooses the chair's step for a motion: how its vote opens, closes and is announced."""

from server.session.law import motions, secret_ballots
from server.session.law import votes as decide_votes
from server.session.law.context import CommandContext, require_quorum
from server.session.law.opening import abbreviate_names
from server.session.log.attendance import not_voted_and_dropped
from server.session.log.decided import board_of, with_device
from server.session.log.state import Motion, MotionStage, Place, State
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


def pending_step(context: CommandContext, motion: Motion) -> NextStep:
    state = context.state
    body = {"motion": motion.id}
    void = make_act("void_vote", "void-vote", body)
    if motion.stage is MotionStage.CLOSED:
        code = "announce_box" if motion.box else "announce_paper" if motion.slip else "announce"
        shown = make_act(code, "announce", body, objections=len(motion.objections))
        return checked_step(
            context, shown, [void], lambda: decide_votes.require_announceable(context, motion)
        )
    if motion.on_paper:
        return NextStep(
            act=make_act("close_paper", "close-vote", body), blocked=None, others=[void]
        )
    gone = not_voted_and_dropped(state, motion)
    here = [
        state.name(p)
        for p in (motion.base.members if motion.base else ())
        if not motion.has_voted(p) and state.members[p].present
    ]
    shown = make_act(
        "close_box" if motion.box else "close_vote",
        "close-vote",
        {**body, "despite_disconnected": bool(gone)},
        disconnected=len(gone),
        not_voted=len(here),
        names=", ".join(here),
    )
    extend = make_act("extend_vote", "extend-vote", {**body, "seconds": 60})
    if (box := motion.box) is None:
        return NextStep(act=shown, blocked=None, others=[extend, void])
    shown.params.update(voted=len(box.ballots), minimum=secret_ballots.minimum(state, motion))
    if warning := exposure_warning(state, motion):
        shown.params["exposure"] = warning
    return checked_step(
        context, shown, [extend, void], lambda: secret_ballots.require_closable(state, motion, box)
    )


def require_ready_to_vote(
    context: CommandContext, motion: Motion, on_devices: bool = False
) -> None:
    """Also requires the session's quorum, which an election's smaller base does not imply."""
    decide_votes.require_openable(context, motion, on_devices)
    require_quorum(context.state)


def vote_step(context: CommandContext, motion: Motion, others: list[Act]) -> NextStep:
    """Returns the chair's button to start a vote, offering paper and devices if both work."""
    state = context.state
    if motion.slip is None or not motions.devices_allowed(state, motion.kind, motion.item):
        return _opening_step(context, motion, others)
    if not secret_ballots.paper_possible(state, motion):
        return _box_step(context, motion, others)
    method = secret_ballots.method_for(state, motion)
    afar = any(
        state.members[p].place is Place.REMOTE for p in secret_ballots.present_voters(state, motion)
    )
    ways = [_box_step(context, motion, others), _opening_step(context, motion, others)]
    step, other = ways if method == "devices" or (method == "either" and afar) else ways[::-1]
    if other.act and other.blocked is None and other.act.command != "propose-matter":
        step.others.insert(0, other.act)
    elif board_of(state) and (remedy := _board_for(state, other, other is ways[0])):
        step.others.insert(0, remedy)
    return step


def _board_for(state: State, way: NextStep, on_devices: bool) -> Act | None:
    """Offers to elect new vote counters if the current ones cannot count by this voting method."""
    board = matter_act(state, Purpose.BOARD)
    if not any(act and act.body == board.body for act in (way.act, *way.others)):
        return None
    return make_act(f"board_for_{'devices' if on_devices else 'paper'}", board.command, board.body)


def _box_step(context: CommandContext, motion: Motion, others: list[Act]) -> NextStep:
    state = context.state
    body = {"motion": motion.id}
    if motion.stage is MotionStage.PROPOSED and motion.box is None:
        shown = make_act("request_box", "request-box", body)
        step = checked_step(context, shown, others, lambda: _require_key(state, motion))
        return _with_remedy(state, step)
    verb = "repeat" if motion.stage is MotionStage.VOID else "open"
    borrowers = secret_ballots.without_device(state, motion)
    without = abbreviate_names([state.name(p) for p in borrowers])
    chosen = {**body, "on_devices": True, "despite_without_device": bool(without)}
    chosen["seconds"] = _seconds_for(motion.slip.rows if motion.slip else 1, len(borrowers))
    number = state.items[motion.item].label
    shown = make_act(f"{verb}_box", f"{verb}-vote", chosen, number=number)
    step = checked_step(
        context, shown, others, lambda: require_ready_to_vote(context, motion, True)
    )
    if step.blocked is None:
        prompts = {"without_device": without, "exposure": exposure_warning(state, motion)}
        prompts = opening_questions(state, motion) | prompts | {"recount": ""}
        shown.params.update({key: words for key, words in prompts.items() if words})
    if verb == "open":
        able = len(secret_ballots.trustees_of_board(state, motion)) >= CONFIRMATIONS
        rekey = make_act("rekey_box", "request-box", body)
        step.others.insert(0, rekey if able else matter_act(state, Purpose.BOARD))
    return _with_remedy(state, step)


def _seconds_for(rows: int, borrowers: int) -> int:
    """Returns a vote's duration: enough to mark every row slowly and sign in on lent phones."""
    needed = 60 + 20 * rows + (180 if borrowers else 0)
    return next((seconds for seconds in _DURATIONS if seconds >= needed), _DURATIONS[-1])


def _require_key(state: State, motion: Motion) -> None:
    secret_ballots.require_requestable(state, motion)
    secret_ballots.request(state, motion)


def _with_remedy(state: State, step: NextStep) -> NextStep:
    code = step.blocked.code if step.blocked else ""
    if code in ("board_missing", "box_board_missing"):
        board = matter_act(state, Purpose.BOARD)
        others = [act for act in step.others if act != board]
        able = with_device(state)
        without = [state.name(person) for person in board_of(state) if person not in able]
        if without and code == "box_board_missing":
            names = ", ".join(without)
            board = make_act("board_lacks_devices", board.command, board.body, names=names)
        return NextStep(act=board, blocked=None, others=others)
    if code == "box_too_large":
        step.others.insert(0, make_act("propose_matter", "propose-matter", {"item": state.current}))
    if code in _REMEDIES:
        step.others.insert(0, matter_act(state, _REMEDIES[code]))
    return step


def _opening_step(context: CommandContext, motion: Motion, others: list[Act]) -> NextStep:
    """Returns the step that opens or repeats a public vote or a paper ballot."""
    state = context.state
    number = context.state.items[motion.item].label
    verb = "repeat" if motion.stage is MotionStage.VOID else "open"
    code = f"{verb}_paper" if motion.slip else f"{verb}_vote"
    shown = make_act(code, f"{verb}-vote", {"motion": motion.id}, number=number)
    if motion.boxes_requested:
        shown.body["on_devices"] = False
        if warning := exposure_warning(state, motion):
            shown.params["exposure"] = warning
    step = checked_step(context, shown, others, lambda: require_ready_to_vote(context, motion))
    if step.blocked is None:
        shown.params.update(opening_questions(state, motion))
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

"""The table of all session commands.

Routes, permissions and the replay of logs are derived from it. `decide` is pure; it
raises refusals.
"""

from collections.abc import Iterable

from server.base.texts import in_wording
from server.session.law import (
    absences,
    agenda,
    applicable,
    chair,
    closing,
    corrections,
    devices,
    guests,
    idleness,
    kinds,
    leaderless,
    matters,
    opening,
    paper_ballots,
    report,
    requests,
    scoring,
    secret_ballots,
    secrets,
    sheets,
    showing,
    sites,
    standing,
    tasks,
    telephone_commands,
    timeouts,
    votes,
)
from server.session.law.consequences import require_no_warning
from server.session.law.context import (
    CommandContext,
    Events,
    Law,
    Lookup,
    Needs,
    RequiredRole,
    Undo,
    check_preconditions,
    check_role,
    law_table,
    require_quorum,
)
from server.session.law.draft_commands import DRAFT_LAWS
from server.session.law.draft_votes import require_no_draft_warning
from server.session.law.item_texts import TEXT_LAWS
from server.session.law.missing_draft import require_no_missing_draft
from server.session.law.refusal import Unlawful
from server.session.log import events
from server.session.log.stages import (
    CALLED,
    COUNTED,
    ENDED,
    GATHERING,
    RUNNING,
    SPEAKING,
    WORKING,
    Stage,
)

_LATE = frozenset({Stage.ITEMS, Stage.CONCLUDING, Stage.MINUTES})
_ITEMS = frozenset({Stage.ITEMS})


def _only(*stages: Stage) -> frozenset[Stage]:
    return frozenset(stages)


_CHAIR = RequiredRole.CHAIR
_BOTH = RequiredRole.CHAIR_OR_SECRETARY
_ANY = RequiredRole.PARTICIPANT
_RECORDING = frozenset({Lookup.RECORDING})
_OPENING = frozenset({Lookup.RECORDING, Lookup.ROSTER, Lookup.COMMENTS, Lookup.EXCUSES})
_VOTING = frozenset({Lookup.RECORDING, Lookup.KEY_PARTS})
_EXCUSES = frozenset({Lookup.EXCUSES})

LAWS = law_table(
    {
        "open": Law(
            _CHAIR,
            GATHERING,
            requests.Command,
            opening.open_session,
            ready=opening.ready_to_open,
            asks=_OPENING,
            makes=events.Opened,
            undo=Undo.FINAL,
        ),
        "name-secretary": Law(
            _CHAIR,
            RUNNING,
            requests.NameSecretary,
            opening.name_secretary,
            makes=events.SecretaryNamed,
            undo="name-secretary",
        ),
        "start-roll-call": Law(
            _BOTH,
            _only(Stage.OPEN),
            requests.Command,
            opening.start_roll_call,
            ready=opening.ready_for_roll_call,
            makes=events.RollCallStarted,
            undo=Undo.NEEDLESS,
        ),
        "check-in": Law(
            _ANY,
            COUNTED,
            requests.CheckIn,
            opening.check_in,
            ready=kinds.require_remote_participation,
            useful=applicable.may_check_in_remotely,
            vital=True,
            undo=Undo.PERSONAL,
        ),
        "check-in-by-code": Law(
            _ANY,
            COUNTED,
            requests.CheckInByCode,
            opening.check_in_by_code,
            ready=opening.ready_with_room,
            useful=applicable.may_check_in_to_room,
            vital=True,
            undo=Undo.PERSONAL,
        ),
        "mark-in-room": Law(
            _BOTH,
            COUNTED,
            requests.MarkInRoom,
            opening.mark_in_room,
            ready=opening.ready_with_room,
            undo="strike-check-in",
        ),
        "mark-all-in-room": Law(
            _BOTH,
            COUNTED,
            sheets.MarkAllInRoom,
            sheets.mark_all_in_room,
            ready=sheets.ready_for_sheet,
            undo="strike-check-in",
        ),
        "name-site": Law(
            _BOTH,
            GATHERING | RUNNING,
            sites.NameSite,
            sites.name_site,
            ready=sites.ready_to_name_site,
            makes=events.SiteNamed,
            undo="name-site",
        ),
        "strike-check-in": Law(
            _BOTH,
            COUNTED,
            requests.PersonCommand,
            opening.strike_check_in,
            ready=opening.ready_with_room,
            asks=_EXCUSES,
            undo="mark-in-room",
        ),
        "mark-absent": Law(
            _BOTH, COUNTED, requests.MarkAbsent, opening.mark_absent, undo="mark-absent"
        ),
        "explain-absence": Law(
            _BOTH,
            CALLED,
            absences.ExplainAbsence,
            absences.explain_absence,
            useful=absences.may_explain,
            makes=events.AbsenceExplained,
            undo="explain-absence",
        ),
        "vouch": Law(
            _BOTH,
            COUNTED,
            telephone_commands.Vouch,
            telephone_commands.vouch,
            ready=kinds.require_remote_participation,
            undo=Undo.FINAL,
        ),
        **telephone_commands.TELEPHONE_LAWS,
        "finish-roll-call": Law(
            _CHAIR,
            _only(Stage.ROLL_CALL),
            requests.Command,
            opening.finish_roll_call,
            ready=opening.ready_to_finish_roll_call,
            asks=_EXCUSES,
            makes=events.RollCallFinished,
            needs=Needs.QUORUM,
            undo="mark-absent",
        ),
        "approve-agenda": Law(
            _CHAIR,
            _only(Stage.AGENDA),
            requests.Command,
            opening.approve_agenda,
            ready=opening.ready_to_approve_agenda,
            makes=events.AgendaApproved,
            needs=Needs.QUORUM,
            undo="add-item",
        ),
        "start-item": Law(
            _CHAIR,
            _ITEMS,
            requests.ItemCommand,
            agenda.start_item,
            ready=agenda.ready_to_start_item,
            useful=applicable.has_item_to_start,
            undo="postpone-item",
        ),
        "finish-item": Law(
            _CHAIR,
            _ITEMS,
            requests.FinishItem,
            agenda.finish_item,
            useful=applicable.is_at_item,
            makes=events.ItemFinished,
            undo="reopen-item",
        ),
        "postpone-item": Law(
            _CHAIR,
            _ITEMS,
            requests.PostponeItem,
            agenda.postpone_item,
            makes=events.ItemPostponed,
            undo="reopen-item",
        ),
        "reopen-item": Law(
            _CHAIR,
            _LATE,
            requests.ItemCommand,
            corrections.reopen_item,
            ready=corrections.ready_to_reopen_item,
            useful=corrections.is_any_item_over,
            undo="finish-item",
        ),
        "add-item": Law(
            _CHAIR,
            _only(Stage.AGENDA, Stage.ITEMS),
            corrections.AddItem,
            corrections.add_item,
            ready=opening.ready_to_approve_agenda,
            makes=events.ItemAdded,
            needs=Needs.QUORUM,
            undo="postpone-item",
        ),
        **TEXT_LAWS,
        "show-paper": Law(
            _CHAIR,
            showing.STAGES,
            showing.ShowPaper,
            showing.show_paper,
            useful=showing.has_papers,
            makes=events.PaperShown,
            undo="put-paper-away",
        ),
        "put-paper-away": Law(
            _CHAIR,
            RUNNING,
            requests.Command,
            showing.put_paper_away,
            useful=showing.is_showing,
            makes=events.PaperPutAway,
            undo="show-paper",
        ),
        "ask-floor": Law(
            _ANY,
            SPEAKING,
            requests.Command,
            agenda.ask_floor,
            useful=applicable.may_ask_floor,
            makes=events.FloorAsked,
            undo=Undo.PERSONAL,
        ),
        "withdraw-floor": Law(
            _ANY,
            RUNNING,
            requests.Command,
            agenda.withdraw_floor,
            useful=applicable.is_in_queue,
            makes=events.FloorWithdrawn,
            undo=Undo.PERSONAL,
        ),
        "lower-hand": Law(
            _CHAIR,
            RUNNING,
            requests.PersonCommand,
            agenda.lower_hand,
            useful=applicable.has_hand_to_lower,
            makes=events.HandLowered,
            undo="give-floor",
        ),
        "give-floor": Law(
            _CHAIR,
            SPEAKING,
            requests.PersonCommand,
            agenda.give_floor,
            ready=agenda.ready_to_give_floor,
            makes=events.FloorGiven,
            undo="end-floor",
        ),
        "end-floor": Law(
            _CHAIR,
            RUNNING,
            requests.EndFloor,
            agenda.end_floor,
            ready=agenda.ready_to_end_floor,
            undo="give-floor",
        ),
        "leave-floor": Law(
            _ANY,
            RUNNING,
            requests.Command,
            agenda.leave_floor,
            useful=applicable.has_floor,
            undo=Undo.PERSONAL,
        ),
        "mute": Law(
            _CHAIR,
            RUNNING | GATHERING,
            requests.MutePerson,
            agenda.mute,
            makes=events.Muted,
            undo=Undo.NEEDLESS,
        ),
        "mute-all": Law(
            _CHAIR,
            RUNNING | GATHERING,
            requests.Command,
            agenda.mute_all,
            ready=kinds.require_remote_participation,
            makes=events.AllMuted,
            undo=Undo.NEEDLESS,
        ),
        "remove": Law(
            _CHAIR,
            RUNNING | GATHERING,
            requests.RemovePerson,
            agenda.remove,
            makes=events.Removed,
            undo="readmit",
        ),
        "readmit": Law(
            _CHAIR,
            RUNNING | GATHERING,
            requests.PersonCommand,
            corrections.readmit,
            useful=corrections.is_anybody_removed,
            makes=events.Readmitted,
            undo="remove",
        ),
        "note-standing": Law(
            _BOTH,
            RUNNING | GATHERING,
            requests.NoteStanding,
            standing.note_standing,
            ready=standing.ready_to_note_standing,
            makes=events.StandingNoted,
            undo="note-standing",
        ),
        "revoke-device": Law(
            _ANY,
            COUNTED | RUNNING | GATHERING,
            requests.RevokeDevice,
            devices.revoke_device,
            useful=applicable.has_device,
            makes=events.DeviceKeyRevoked,
            undo=Undo.PERSONAL,
        ),
        "leave": Law(
            _ANY,
            RUNNING,
            requests.Command,
            opening.leave,
            useful=applicable.may_leave,
            undo=Undo.PERSONAL,
        ),
        "begin-step": Law(
            _CHAIR,
            _ITEMS,
            tasks.BeginStep,
            tasks.begin_step,
            useful=applicable.is_at_item,
            makes=events.StepBegun,
            undo="begin-step",
        ),
        "give-task": Law(
            _BOTH,
            _LATE,
            tasks.GiveTask,
            tasks.give_task,
            makes=events.TaskGiven,
            undo="withdraw-task",
        ),
        "withdraw-task": Law(
            _BOTH,
            _LATE,
            tasks.TaskCommand,
            tasks.withdraw_task,
            makes=events.TaskWithdrawn,
            undo="give-task",
        ),
        "show-task": Law(
            _CHAIR,
            _LATE,
            tasks.TaskCommand,
            tasks.show_task,
            useful=tasks.may_show_task,
            makes=events.TaskShown,
            undo="show-task",
        ),
        "review-task": Law(
            _BOTH,
            _LATE,
            tasks.ReviewTask,
            tasks.review_task,
            makes=events.TaskReviewed,
            undo="review-task",
        ),
        "petition": Law(
            _BOTH,
            _LATE,
            tasks.MakePetition,
            tasks.make_petition,
            makes=events.PetitionMade,
            undo="withdraw-petition",
        ),
        "withdraw-petition": Law(
            _BOTH,
            _LATE,
            tasks.PetitionCommand,
            tasks.withdraw_petition,
            makes=events.PetitionWithdrawn,
            undo="petition",
        ),
        "claim-score": Law(
            _BOTH,
            _LATE,
            scoring.ClaimScore,
            scoring.claim_score,
            ready=scoring.ready_to_score,
            makes=events.ScoreClaimed,
            undo="claim-score",
        ),
        "agree-score": Law(
            _CHAIR,
            _LATE,
            scoring.AgreeScore,
            scoring.agree_score,
            ready=scoring.require_votes_over,
            useful=scoring.has_score_to_agree,
            makes=events.ScoreAgreed,
            needs=Needs.QUORUM,
            undo="claim-score",
        ),
        "correct-note": Law(
            _BOTH,
            COUNTED,
            tasks.CorrectNote,
            tasks.correct_note,
            makes=events.NoteCorrected,
            undo="note",
        ),
        "note": Law(_BOTH, COUNTED, requests.AddNote, agenda.add_note, undo="correct-note"),
        "reserve-opinion": Law(
            _ANY,
            _LATE,
            requests.ReserveOpinion,
            agenda.reserve_opinion,
            useful=applicable.is_checked_in,
            undo=Undo.PERSONAL,
        ),
        "propose-motion": Law(
            _CHAIR,
            _ITEMS,
            requests.ProposeMotion,
            votes.propose_motion,
            useful=applicable.is_at_item,
            undo="propose-motion",
        ),
        "propose-matter": Law(
            _CHAIR,
            _ITEMS,
            matters.ProposeMatter,
            matters.propose_matter,
            useful=applicable.is_at_item,
            undo="propose-matter",
        ),
        **DRAFT_LAWS,
        "open-vote": Law(
            _CHAIR,
            _ITEMS,
            requests.OpenVote,
            votes.open_vote,
            useful=applicable.has_proposed_motion,
            asks=_VOTING,
            needs=Needs.VOTERS,
            undo="void-vote",
        ),
        "extend-vote": Law(
            _CHAIR,
            _ITEMS,
            requests.ExtendVote,
            votes.extend_vote,
            useful=applicable.is_vote_open,
            undo="close-vote",
        ),
        "cast-ballot": Law(
            _ANY,
            COUNTED,
            requests.CastBallot,
            votes.cast_ballot,
            useful=applicable.may_cast,
            vital=True,
            makes=events.BallotCast,
            undo=Undo.PERSONAL,
        ),
        "request-box": Law(
            _CHAIR,
            _ITEMS,
            requests.RequestBox,
            secret_ballots.request_box,
            useful=secret_ballots.may_request,
            undo="request-box",
        ),
        "show-slip": Law(
            _ANY,
            COUNTED,
            requests.MotionCommand,
            secret_ballots.show_slip,
            useful=secret_ballots.may_mark,
            makes=events.SlipShown,
            undo=Undo.PERSONAL,
        ),
        "hide-slip": Law(
            _ANY,
            COUNTED,
            requests.MotionCommand,
            secret_ballots.hide_slip,
            useful=secret_ballots.is_marking,
            makes=events.SlipHidden,
            undo=Undo.PERSONAL,
        ),
        "enter-hand": Law(
            RequiredRole.TELLER,
            COUNTED,
            requests.EnterHand,
            votes.enter_hand,
            useful=applicable.may_enter_hands,
            makes=events.HandEntered,
            undo="enter-hands",
        ),
        "enter-hands": Law(
            RequiredRole.TELLER,
            COUNTED,
            sheets.EnterHands,
            sheets.enter_hands,
            ready=sheets.ready_for_sheet,
            useful=applicable.may_enter_hands,
            undo="enter-hands",
        ),
        "close-vote": Law(
            _CHAIR,
            _ITEMS,
            requests.CloseVote,
            votes.close_vote,
            useful=applicable.is_vote_open,
            undo="void-vote",
        ),
        "enter-count": Law(
            _ANY,
            _ITEMS,
            paper_ballots.EnterCount,
            paper_ballots.enter_count,
            useful=paper_ballots.may_count,
            undo=Undo.PERSONAL,
        ),
        "photograph-sheet": Law(
            _ANY,
            _ITEMS,
            paper_ballots.PhotographSheet,
            paper_ballots.photograph_sheet,
            useful=paper_ballots.may_count,
            makes=events.SheetPhotographed,
            most_bytes=2 * paper_ballots.MAX_PHOTO_BYTES,
            undo=Undo.PERSONAL,
        ),
        "confirm-count": Law(
            _ANY,
            _ITEMS,
            paper_ballots.ConfirmCount,
            paper_ballots.confirm_count,
            useful=paper_ballots.may_count,
            makes=events.CountConfirmed,
            undo=Undo.PERSONAL,
        ),
        "object": Law(
            _ANY,
            COUNTED,
            requests.Objection,
            votes.object_to_vote,
            useful=applicable.may_object,
            makes=events.ObjectionRaised,
            undo=Undo.PERSONAL,
        ),
        "announce": Law(
            _CHAIR,
            _ITEMS,
            requests.MotionCommand,
            votes.announce,
            useful=applicable.has_result_to_announce,
            asks=_RECORDING,
            undo=Undo.FINAL,
        ),
        "void-vote": Law(
            _CHAIR,
            _ITEMS,
            requests.VoidVote,
            votes.void_vote,
            useful=applicable.is_vote_pending,
            makes=events.VoteVoided,
            undo="repeat-vote",
        ),
        "repeat-vote": Law(
            _CHAIR,
            _ITEMS,
            requests.OpenVote,
            votes.repeat_vote,
            useful=applicable.has_vote_to_repeat,
            asks=_RECORDING,
            needs=Needs.VOTERS,
            undo="void-vote",
        ),
        "answer-guest": Law(
            _CHAIR,
            RUNNING,
            requests.AnswerGuest,
            guests.answer_guest,
            useful=guests.is_any_guest_there,
            makes=events.GuestAnswered,
            undo="answer-guest",
        ),
        "allow-chat": Law(
            _CHAIR,
            RUNNING | GATHERING,
            requests.AllowChat,
            agenda.allow_chat,
            makes=events.ChatAllowed,
            undo="allow-chat",
        ),
        "say": Law(
            _ANY,
            WORKING,
            requests.Say,
            agenda.say_message,
            useful=applicable.may_chat,
            makes=events.MessageSaid,
            undo=Undo.PERSONAL,
        ),
        "recess": Law(
            _CHAIR,
            _only(Stage.AGENDA, Stage.ITEMS, Stage.CONCLUDING, Stage.MINUTES),
            requests.BeginRecess,
            closing.begin_recess,
            ready=closing.ready_for_recess,
            makes=events.RecessBegun,
            undo="resume",
        ),
        "resume": Law(
            _CHAIR,
            _only(Stage.RECESS),
            requests.Command,
            closing.resume,
            ready=closing.ready_to_resume,
            asks=_RECORDING,
            makes=events.Resumed,
            undo="recess",
        ),
        "conclude": Law(
            _CHAIR,
            _ITEMS,
            requests.Conclude,
            closing.conclude,
            ready=closing.ready_to_conclude,
            makes=events.Concluded,
            undo="reopen-item",
        ),
        "read-minutes": Law(
            _CHAIR,
            _only(Stage.CONCLUDING, Stage.MINUTES),
            requests.Command,
            closing.read_minutes,
            ready=closing.ready_to_read_minutes,
            makes=events.MinutesRead,
            undo="reopen-item",
        ),
        "agree-minutes": Law(
            _CHAIR,
            _only(Stage.MINUTES),
            requests.AgreeMinutes,
            closing.agree_minutes,
            ready=closing.ready_to_agree_minutes,
            useful=applicable.has_minutes_to_agree,
            needs=Needs.QUORUM,
            undo="reopen-item",
        ),
        "close": Law(
            _CHAIR,
            _only(Stage.MINUTES),
            requests.Command,
            closing.close,
            ready=closing.ready_to_close,
            makes=events.Closed,
            undo=Undo.FINAL,
        ),
        "adjourn": Law(
            _CHAIR,
            RUNNING | GATHERING,
            requests.Adjourn,
            closing.adjourn,
            makes=events.Adjourned,
            undo=Undo.FINAL,
        ),
        "abandon": Law(
            _CHAIR, RUNNING | GATHERING, requests.Reason, closing.abandon, undo=Undo.FINAL
        ),
        "end-leaderless": Law(
            RequiredRole.SECRETARY,
            RUNNING,
            requests.Reason,
            leaderless.end_leaderless,
            ready=leaderless.require_leaderless_long_enough,
            undo=Undo.FINAL,
        ),
        "ask-chair": Law(
            RequiredRole.DEPUTY_OR_SECRETARY,
            RUNNING | GATHERING,
            requests.Command,
            chair.ask_chair,
            ready=chair.ready_to_ask_chair,
            useful=applicable.may_ask_chair,
            makes=events.ChairAsked,
            undo=Undo.NEEDLESS,
        ),
        "answer": Law(
            _CHAIR,
            RUNNING | GATHERING,
            requests.Command,
            chair.answer_chair_question,
            useful=applicable.is_chair_asked,
            makes=events.ChairAnswered,
            undo=Undo.NEEDLESS,
        ),
        "keep-open": Law(
            _ANY,
            leaderless.TIMED_STAGES,
            requests.Command,
            idleness.keep_open,
            useful=timeouts.is_end_near,
            makes=events.KeptOpen,
            undo=Undo.PERSONAL,
        ),
        "take-chair": Law(
            RequiredRole.DEPUTY,
            RUNNING | GATHERING,
            requests.Command,
            chair.take_chair,
            ready=chair.ready_to_take_chair,
            makes=events.ChairTaken,
            undo="hand-chair",
        ),
        "correct-report": Law(
            _BOTH,
            ENDED,
            requests.CorrectReport,
            report.correct_report,
            ready=report.ready_to_correct,
            makes=events.ReportCorrected,
            undo=Undo.FINAL,
        ),
        "hand-chair": Law(
            _CHAIR,
            RUNNING | GATHERING,
            requests.PersonCommand,
            chair.hand_chair,
            makes=events.ChairHanded,
            undo=Undo.FINAL,
        ),
    }
)
FINAL_COMMANDS = [name for name, law in LAWS.items() if law.undo is Undo.FINAL]


def decide(command: str, context: CommandContext[requests.Command]) -> Events:
    """Validates a command and returns its events; none if it would change nothing.

    Raises Unlawful if it is refused, KeyError for an unknown command.
    """
    law = LAWS[command]
    check_preconditions(law, context)
    with in_wording(context.state.convened.wording):
        decided = law.decide(secrets.redact_secret_text(command, context))
    # From law 4 on, every vote needs the session's quorum.
    if law.needs is Needs.VOTERS and decided and context.state.convened.under_law(4):
        require_quorum(context.state)
    if context.body.warn:
        require_no_warning(context, decided)
        require_no_draft_warning(context, decided)
        require_no_missing_draft(context)
    return decided


def decide_once(command: str, context: CommandContext[requests.Command]) -> Events:
    """Returns a command's events, or none if its id is already logged, as devices retry."""
    if (context.actor, context.body.command_id) in context.state.commands:
        return []
    decided = decide(command, context)
    carries: type[requests.Command] = LAWS[command].carries
    for name, least in requests.minimum_lengths(carries).items():
        if isinstance(text := getattr(context.body, name), str) and len(text.strip()) < least:
            raise Unlawful("text_too_short", least=least)  # the log drops the spaces
    return decided


def _has(role: RequiredRole, context: CommandContext) -> bool:
    try:
        check_role(role, context)
    except Unlawful:
        return False
    return True


def allowed_commands(context: CommandContext, commands: Iterable[str] = LAWS) -> list[str]:
    """Returns the commands to offer this actor: lawful now, and with something to act on."""
    allowed = []
    roles = {role for role in RequiredRole if _has(role, context)}
    for command in commands:
        law = LAWS[command]
        if law.role not in roles or context.state.stage not in law.stages:
            continue  # the common case, and cheaper than raising a refusal
        try:
            check_preconditions(law, context)
        except Unlawful:
            continue
        if law.useful is None or law.useful(context):
            allowed.append(command)
    return allowed

"""Computes the checklist's tasks, their states and the next step. Pure."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any, Literal

from server.base.months import month_number, month_of, month_of_year, month_vi
from server.base.texts import say
from server.base.times import VIETNAM, hour_vi
from server.meeting.convening.replies import BEFORE_ROLL
from server.meeting.rounds.groups import group_name
from server.notebook.checklist.models import MonthStep, MonthTask, TaskKey, TaskState
from server.notebook.checklist.schedule import was_held
from server.notebook.dues.ledger import DuesCount
from server.session.law.opening import abbreviate_names, day_has_passed
from server.session.log.stages import GATHERING, RUNNING
from server.store.tables.meeting import SessionRow
from voting.kinds import MONTHLY, ONE_ROOM
from voting.translatable import join, transform

# The checklist asks the reader to join this long before the start, as a member's page does.
JOIN_AHEAD = timedelta(minutes=30)
# A session that is this long overdue should be moved or cancelled, rather than joined.
MISSED_AFTER = timedelta(hours=12)
MAX_LISTED_PAPERS = 3  # a longer list is shortened to two names and a count


@dataclass(frozen=True, slots=True)
class Signatures:
    """The signatures that a finished session's documents still need."""

    titles: Sequence[str] = ()  # titles of the documents that are not fully signed
    mine: bool = False  # the reader can write or sign one of them now
    waits_for: Sequence[str] = ()  # names of those who have yet to sign
    impeded: str = ""  # the name of a signer who has left or may no longer sign
    sealing: bool = False  # the report is still being made
    due_at: datetime | None = None


@dataclass(frozen=True, slots=True)
class Progress:
    """A session's progress from preparation to signing, as the checklist shows it."""

    session: SessionRow
    items: int = 0
    carried_tasks: int = 0
    papers: Sequence[str] = ()
    resolution: Literal["none", "carried", "written"] = "none"  # carried: last month's words
    obstacles: Sequence[str] = ()  # reasons why the session cannot be convened yet
    to_amend: Sequence[str] = ()  # names of members whose change keeps the session from opening
    chairs: bool = False  # the reader chairs the session
    summoned: int = 0
    absent: int = 0
    waiting: Sequence[str] = ()  # names of those whose absence request has no answer
    effect: str = ""  # a sentence on how the absences affect the quorum
    score_prepared: bool = False
    signatures: Signatures = Signatures()
    returned: bool = False  # the committee has sent the report back


@dataclass(frozen=True, slots=True)
class Upcoming:
    """A proposal for the next monthly session that has not been created yet."""

    starts_at: datetime
    has_model: bool  # the cell has an earlier session to copy
    broken_off: SessionRow | None = None  # the unfinished session that the new one replaces
    follows_round: bool = False  # the cell has convened its party groups before

    @property
    def month(self) -> str:
        return self.broken_off.month if self.broken_off else month_of(self.starts_at)


def month_tasks(
    progress: Progress | None, upcoming: Upcoming, dues: DuesCount, now: datetime
) -> list[MonthTask]:
    """Returns the checklist in display order. `progress` is None if there is no session to show."""
    if progress is None:
        locked_keys: tuple[TaskKey, ...] = ("papers", "summons", "absences")
        return [
            _prepare_task(upcoming, "prepare"),
            *(_task(key, "locked", "unprepared") for key in locked_keys),
            _dues_task(dues, now),
            _task("meet", "locked", "unprepared"),
            _task("sign", "locked", "unheld"),
        ]
    session = progress.session
    tasks = [
        _agenda_task(progress),
        _papers_task(progress),
        _summons_task(progress),
        _absences_task(progress),
    ]
    tasks.append(_dues_task(dues, now))
    if session.kind in MONTHLY and (session.stage == "draft" or session.stage in GATHERING):
        tasks.append(_score_task(progress))
    tasks += [_meet_task(progress, now), _sign_task(progress, now)]
    if _may_prepare_next(session, upcoming):
        tasks.append(_prepare_task(upcoming, "next"))
    group = group_name(session)
    return [_with_group_name(task, group) for task in tasks] if group else tasks


def _may_prepare_next(session: SessionRow, upcoming: Upcoming) -> bool:
    """Returns whether to offer the upcoming session while the checklist shows `session`."""
    months_ahead = month_number(upcoming.month) - month_number(session.month)
    if months_ahead == 1:
        return was_held(session) or session.kind not in MONTHLY
    return months_ahead <= 0


def _score_task(progress: Progress) -> MonthTask:
    link = f"{_page(progress)}/cham-diem"
    if progress.score_prepared:
        return _task("score", "done", "prepared", link)
    return _task("score", "optional", "empty", link)


def _with_group_name(task: MonthTask, group: str) -> MonthTask:
    """Names the group in a task that concerns only its session of a round."""
    if task.key not in ("summons", "absences", "score", "meet", "sign"):
        return task
    title = say("month.meet.group") if task.key == "meet" else task.title
    return task.model_copy(update={"title": say("round.title", title=title, group=group)})


def next_step(tasks: Sequence[MonthTask], progress: Progress | None) -> MonthStep | None:
    """Picks the task to offer next: a running session, else the first open or optional task."""
    candidates = [task for task in tasks if task.state == "open"]
    candidates += [task for task in tasks if task.state == "optional"]
    if progress and progress.session.stage in RUNNING:
        candidates = [task for task in tasks if task.key == "meet"]
    elif any(task.key == "meet" and task.state == "open" for task in candidates):
        candidates = [task for task in candidates if task.key != "absences"]
    if not candidates:
        return None
    task = candidates[0]
    if task.key == "absences" and progress:
        title = say("month.absences.step", n=len(progress.waiting))
        return MonthStep(task=task.key, title=title, detail=progress.effect)
    return MonthStep(task=task.key, title=task.title, detail=task.detail)


def _task(key: TaskKey, state: TaskState, case: str, link: str = "", **words: Any) -> MonthTask:
    """Builds a checklist task from the texts under `month.KEY.CASE`."""
    text = f"month.{key}.{case}"
    return MonthTask(
        key=key,
        state=state,
        title=say(f"month.{key}.title"),
        detail=say(f"{text}.detail", **words),
        status=say("month.done") if state == "done" else say(f"{text}.status", **words),
        link=link,
        button=say(f"{text}.button") if state in ("open", "optional") else "",
    )


def _page(progress: Progress) -> str:
    return f"/phien/{progress.session.id}"


def _prepare_task(upcoming: Upcoming, key: TaskKey) -> MonthTask:
    """Returns the task that creates the upcoming session.

    The session replaces one that was broken off, copies an earlier one, or is the cell's first.
    """
    start_time = hour_vi(upcoming.starts_at)
    replaced_session = upcoming.broken_off
    update: dict[str, Any] = {"key": key, "act": "prepare"}
    if replaced_session is not None:
        case = "broken_off" if replaced_session.opened_at else "called_off"
        day = f"{replaced_session.meets_at.astimezone(VIETNAM):%d/%m}"
        task = _task("prepare", "open", case, day=day, when=start_time)
        was_interrupted = replaced_session.opened_at and replaced_session.stage != "adjourned"
        update["title"] = say("month.prepare.again")
        update["act"] = "prepare" if was_interrupted else "copy"
    elif upcoming.has_model:
        task = _task("prepare", "open", "due", when=start_time)
        if key == "next":
            month = month_vi(month_of(upcoming.starts_at))
            update |= {"title": say("month.prepare.next", month=month), "state": "optional"}
    else:
        task = _task("prepare", "open", "first", "/buoi-hop/moi", when=start_time)
        update |= {"title": say("month.prepare.new"), "act": None}
        if upcoming.follows_round:
            update["title"] = say("month.prepare.next", month=month_vi(upcoming.month))
            update["state"] = "optional" if key == "next" else "open"
    return task.model_copy(update=update)


def _agenda_task(progress: Progress) -> MonthTask:
    case = "with_tasks" if progress.carried_tasks else "ready"
    task = _task(
        "prepare", "done", case, _page(progress), items=progress.items, tasks=progress.carried_tasks
    )
    return task.model_copy(update={"title": say("month.prepare.agenda")})


def _papers_task(progress: Progress) -> MonthTask:
    page = _page(progress)
    stage = progress.session.stage
    is_changeable = stage == "draft" or stage in GATHERING
    if is_changeable and progress.resolution == "carried":
        state: TaskState = "open" if stage == "draft" else "optional"
        return _task("papers", state, "carried", f"{page}/chuan-bi/nghi-quyet")
    names = list(progress.papers)
    if progress.resolution != "none":
        names.append(say("month.papers.draft"))
    section = f"{page}#tai-lieu"
    if names:
        return _task("papers", "done", "sent", section, names=_abbreviate(names))
    return _task("papers", "optional" if is_changeable else "done", "none", section)


def _abbreviate(names: Sequence[str]) -> str:
    if len(names) <= MAX_LISTED_PAPERS:
        return join(names, ", ")
    return say("month.papers.more", names=", ".join(names[:2]), n=len(names) - 2)


def _summons_task(progress: Progress) -> MonthTask:
    page = _page(progress)
    session = progress.session
    if session.stage == "draft" and progress.obstacles:
        return _task("summons", "open", "blocked", page, why=progress.obstacles[0])
    if session.stage == "draft":
        return _task("summons", "open", "due", page, when=hour_vi(session.starts_at))
    if progress.to_amend:
        return _task("summons", "open", "amend", page, names=abbreviate_names([*progress.to_amend]))
    return _task("summons", "done", "sent", page, n=progress.summoned)


def _absences_task(progress: Progress) -> MonthTask:
    session = progress.session
    page = f"/phien/{session.id}/xin-vang"
    if session.stage == "draft":
        return _task("absences", "locked", "unconvened")
    if progress.waiting and session.stage in BEFORE_ROLL:
        names = abbreviate_names([*progress.waiting])
        return _task("absences", "open", "waiting", page, names=names, n=len(progress.waiting))
    if progress.waiting:
        return _task("absences", "done", "unanswered", page, n=len(progress.waiting))
    if progress.absent:
        return _task("absences", "done", "answered", page, n=progress.absent)
    return _task("absences", "waiting" if session.stage in GATHERING else "done", "none", page)


def _dues_task(dues: DuesCount, now: datetime) -> MonthTask:
    if not dues.unpaid:
        case = "complete"
    elif dues.paid:
        case = "collecting"
    else:
        case = "empty"
    state: TaskState = "optional" if dues.unpaid else "done"
    return _task(
        "dues",
        state,
        case,
        "/dang-phi",
        paid=dues.paid,
        owing=dues.owing,
        month=month_of_year(now.astimezone(VIETNAM).month),
    )


def _meet_task(progress: Progress, now: datetime) -> MonthTask:
    session = progress.session
    page = _page(progress)
    start_time = hour_vi(session.starts_at)
    join_link = f"{page}/vao" + ("?tap-trung" if session.mode == ONE_ROOM else "")
    chair_link = {"button": say("month.meet.chair"), "link": f"{page}/chu-tri"}
    overrides = chair_link if progress.chairs else {}
    if session.stage == "draft":
        return _task("meet", "locked", "unconvened", when=start_time)
    if session.stage in RUNNING:
        return _task("meet", "open", "running", join_link).model_copy(update=overrides)
    if was_held(session):
        return _finished_meet_task(progress, now)
    if progress.to_amend:
        return _task("meet", "locked", "unamended")
    if now - session.starts_at > MISSED_AFTER or day_has_passed(session.starts_at, now):
        return _task("meet", "open", "missed", _page(progress), when=start_time)
    if session.starts_at - now <= JOIN_AHEAD:
        return _task("meet", "open", "due", join_link, when=start_time).model_copy(update=overrides)
    days = (session.starts_at.astimezone(VIETNAM).date() - now.astimezone(VIETNAM).date()).days
    return _task("meet", "waiting", _countdown_case(days), join_link, when=start_time, days=days)


def _finished_meet_task(progress: Progress, now: datetime) -> MonthTask:
    end_time = hour_vi(progress.session.closed_at or now)
    if progress.session.stage == "closed":
        return _task("meet", "done", "closed", _page(progress), when=end_time)
    task = _task("meet", "done", "broken_off", _page(progress), when=end_time)
    return task.model_copy(update={"status": say("month.stopped")})


def _countdown_case(days: int) -> str:
    if days > 1:
        return "days"
    return "tomorrow" if days else "today"


def _sign_task(progress: Progress, now: datetime) -> MonthTask:
    if not was_held(progress.session):
        return _task("sign", "locked", "unheld")
    page = f"/phien/{progress.session.id}"
    signatures = progress.signatures
    titles = transform(join(signatures.titles, ", "), str.capitalize)
    if progress.returned:
        return _task("sign", "open", "returned", page)
    if signatures.sealing:
        return _task("sign", "waiting", "sealing", f"{page}/ky")
    if signatures.impeded:
        return _task("sign", "open", "impeded", f"{page}/van-ban", name=signatures.impeded)
    if signatures.mine:
        case = "overdue" if signatures.due_at and signatures.due_at < now else "due"
        deadline = hour_vi(signatures.due_at or now)
        return _task("sign", "open", case, f"{page}/ky", titles=titles, due=deadline)
    if signatures.titles:
        names = ", ".join(signatures.waits_for)
        return _task("sign", "waiting", "others", f"{page}/ky", titles=titles, names=names)
    return _task("sign", "done", "signed", f"{page}/van-ban")

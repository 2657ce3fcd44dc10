"""Computes the checklist's tasks, their states and the next step. Pure."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any, Literal

from server.base.months import month_number, month_of, month_vi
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

JOINING = timedelta(minutes=30)  # before the start, as on a member's page
MISSED_AFTER = timedelta(hours=12)  # then the session is moved or cancelled, rather than joined


@dataclass(frozen=True, slots=True)
class Signatures:
    """The signatures that a finished session's documents still need."""

    titles: Sequence[str] = ()  # of the documents that are not fully signed
    mine: bool = False  # the reader can write or sign one of them now
    waits_for: Sequence[str] = ()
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
    obstacles: Sequence[str] = ()  # to convening
    to_amend: Sequence[str] = ()  # members whose change keeps it from opening
    chairs: bool = False  # the reader chairs the session
    summoned: int = 0
    absent: int = 0
    waiting: Sequence[str] = ()  # names of those whose absence request has no answer
    effect: str = ""  # of the absences on the quorum
    score_prepared: bool = False
    signatures: Signatures = Signatures()
    returned: bool = False  # the committee has sent the report back


@dataclass(frozen=True, slots=True)
class Upcoming:
    """A proposal for the next monthly session that has not been created yet."""

    starts_at: datetime
    has_model: bool
    broken_off: SessionRow | None = None  # the one that it replaces
    follows_round: bool = False  # the cell has convened its party groups before

    @property
    def month(self) -> str:
        return self.broken_off.month if self.broken_off else month_of(self.starts_at)


def month_tasks(
    progress: Progress | None, upcoming: Upcoming, dues: DuesCount, now: datetime
) -> list[MonthTask]:
    if progress is None:
        later: tuple[TaskKey, ...] = ("papers", "summons", "absences")
        return [
            _prepare(upcoming, "prepare"),
            *(_task(key, "locked", "unprepared") for key in later),
            _dues(dues, now),
            _task("meet", "locked", "unprepared"),
            _task("sign", "locked", "unheld"),
        ]
    session = progress.session
    tasks = [_agenda(progress), _papers(progress), _summons(progress), _absences(progress)]
    tasks.append(_dues(dues, now))
    if session.kind in MONTHLY and (session.stage == "draft" or session.stage in GATHERING):
        case = "prepared" if progress.score_prepared else "empty"
        state: TaskState = "done" if progress.score_prepared else "optional"
        tasks.append(_task("score", state, case, f"/phien/{session.id}/cham-diem"))
    tasks += [_meet(progress, now), _sign(progress, now)]
    months_on = month_number(upcoming.month) - month_number(session.month)
    if months_on <= 0 or (months_on == 1 and (was_held(session) or session.kind not in MONTHLY)):
        tasks.append(_prepare(upcoming, "next"))
    group = group_name(session)
    return [_of_group(task, group) for task in tasks] if group else tasks


def _of_group(task: MonthTask, group: str) -> MonthTask:
    """Names the group in a task that concerns only its session of a round."""
    if task.key not in ("summons", "absences", "score", "meet", "sign"):
        return task
    title = say("month.meet.group") if task.key == "meet" else task.title
    return task.model_copy(update={"title": say("round.title", title=title, group=group)})


def next_step(tasks: Sequence[MonthTask], progress: Progress | None) -> MonthStep | None:
    """Picks the task to offer next: a running session, else the first open or optional task."""
    offered = [task for state in ("open", "optional") for task in tasks if task.state == state]
    if progress and progress.session.stage in RUNNING:
        offered = [task for task in tasks if task.key == "meet"]
    elif any(task.key == "meet" and task.state == "open" for task in offered):
        offered = [task for task in offered if task.key != "absences"]
    if not offered:
        return None
    task = offered[0]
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


def _prepare(upcoming: Upcoming, key: TaskKey) -> MonthTask:
    when = hour_vi(upcoming.starts_at)
    old = upcoming.broken_off
    update: dict[str, Any] = {"key": key, "act": "prepare"}
    if old is not None:
        case = "broken_off" if old.opened_at else "called_off"
        task = _task(
            "prepare", "open", case, day=f"{old.meets_at.astimezone(VIETNAM):%d/%m}", when=when
        )
        update |= {
            "title": say("month.prepare.again"),
            "act": "prepare" if old.opened_at and old.stage != "adjourned" else "copy",
        }
    elif upcoming.has_model:
        task = _task("prepare", "open", "due", when=when)
        if key == "next":
            month = f"{upcoming.starts_at.astimezone(VIETNAM):%m/%Y}"
            update |= {"title": say("month.prepare.next", month=month), "state": "optional"}
    else:
        task = _task("prepare", "open", "first", "/buoi-hop/moi", when=when)
        update |= {"title": say("month.prepare.new"), "act": None}
        if upcoming.follows_round:
            update["title"] = say("month.prepare.next", month=month_vi(upcoming.month))
            update["state"] = "optional" if key == "next" else "open"
    return task.model_copy(update=update)


def _agenda(progress: Progress) -> MonthTask:
    case = "with_tasks" if progress.carried_tasks else "ready"
    words = {"items": progress.items, "tasks": progress.carried_tasks}
    task = _task("prepare", "done", case, _page(progress), **words)
    return task.model_copy(update={"title": say("month.prepare.agenda")})


def _papers(progress: Progress) -> MonthTask:
    page = _page(progress)
    stage = progress.session.stage
    changeable = stage == "draft" or stage in GATHERING
    if changeable and progress.resolution == "carried":
        state: TaskState = "open" if stage == "draft" else "optional"
        return _task("papers", state, "carried", f"{page}/chuan-bi/nghi-quyet")
    names = [*progress.papers, *([say("month.papers.draft")] * (progress.resolution != "none"))]
    section = f"{page}#tai-lieu"
    if names:
        return _task("papers", "done", "sent", section, names=_abbreviate(names))
    return _task("papers", "optional" if changeable else "done", "none", section)


def _abbreviate(names: Sequence[str]) -> str:
    if len(names) <= 3:
        return join(names, ", ")
    return say("month.papers.more", names=", ".join(names[:2]), n=len(names) - 2)


def _summons(progress: Progress) -> MonthTask:
    page = _page(progress)
    session = progress.session
    if session.stage == "draft" and progress.obstacles:
        return _task("summons", "open", "blocked", page, why=progress.obstacles[0])
    if session.stage == "draft":
        return _task("summons", "open", "due", page, when=hour_vi(session.starts_at))
    if progress.to_amend:
        return _task("summons", "open", "amend", page, names=abbreviate_names([*progress.to_amend]))
    return _task("summons", "done", "sent", page, n=progress.summoned)


def _absences(progress: Progress) -> MonthTask:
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


def _dues(dues: DuesCount, now: datetime) -> MonthTask:
    case = "complete" if not dues.unpaid else "collecting" if dues.paid else "empty"
    state: TaskState = "optional" if dues.unpaid else "done"
    return _task(
        "dues",
        state,
        case,
        "/dang-phi",
        paid=dues.paid,
        owing=dues.owing,
        month=now.astimezone(VIETNAM).month,
    )


def _meet(progress: Progress, now: datetime) -> MonthTask:
    session = progress.session
    page = f"/phien/{session.id}"
    when = hour_vi(session.starts_at)
    join_link = f"{page}/vao" + ("?tap-trung" if session.mode == ONE_ROOM else "")
    chair_link = {"button": say("month.meet.chair"), "link": f"{page}/chu-tri"}
    overrides = chair_link if progress.chairs else {}
    if session.stage == "draft":
        return _task("meet", "locked", "unconvened", when=when)
    if session.stage in RUNNING:
        return _task("meet", "open", "running", join_link).model_copy(update=overrides)
    if was_held(session):
        case = "closed" if session.stage == "closed" else "broken_off"
        task = _task("meet", "done", case, page, when=hour_vi(session.closed_at or now))
        return (
            task if case == "closed" else task.model_copy(update={"status": say("month.stopped")})
        )
    if progress.to_amend:
        return _task("meet", "locked", "unamended")
    days = (session.starts_at.astimezone(VIETNAM).date() - now.astimezone(VIETNAM).date()).days
    if now - session.starts_at > MISSED_AFTER or day_has_passed(session.starts_at, now):
        return _task("meet", "open", "missed", _page(progress), when=when)
    if session.starts_at - now <= JOINING:
        return _task("meet", "open", "due", join_link, when=when).model_copy(update=overrides)
    case = "days" if days > 1 else "tomorrow" if days else "today"
    return _task("meet", "waiting", case, join_link, when=when, days=days)


def _sign(progress: Progress, now: datetime) -> MonthTask:
    if not was_held(progress.session):
        return _task("sign", "locked", "unheld")
    page = f"/phien/{progress.session.id}"
    owed = progress.signatures
    titles = transform(join(owed.titles, ", "), str.capitalize)
    if progress.returned:
        return _task("sign", "open", "returned", page)
    if owed.sealing:
        return _task("sign", "waiting", "sealing", f"{page}/ky")
    if owed.impeded:
        return _task("sign", "open", "impeded", f"{page}/van-ban", name=owed.impeded)
    if owed.mine:
        case = "overdue" if owed.due_at and owed.due_at < now else "due"
        due = hour_vi(owed.due_at or now)
        return _task("sign", "open", case, f"{page}/ky", titles=titles, due=due)
    if owed.titles:
        names = ", ".join(owed.waits_for)
        return _task("sign", "waiting", "others", f"{page}/ky", titles=titles, names=names)
    return _task("sign", "done", "signed", f"{page}/van-ban")

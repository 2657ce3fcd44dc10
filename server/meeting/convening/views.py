"""Builds the API responses for the session list and the preparation page."""

import json
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import astuple
from datetime import datetime, timedelta

from server.accounts.messages.queries import messages
from server.accounts.messages.timing import is_too_late
from server.base.errors import NotFound
from server.base.months import month_vi
from server.base.names import names_a_committee
from server.base.revisions import require_revision, revision_of
from server.base.texts import say
from server.base.times import date_vi, hour_vi
from server.documents.issuing.queries import issuing
from server.documents.issuing.record import Record
from server.http.authorise import leads
from server.http.call import Call
from server.meeting.convening import models
from server.meeting.convening.amendments import PendingAmendment, pending_amendment, preparation_of
from server.meeting.convening.models import SessionListed
from server.meeting.convening.named_months import month_changes
from server.meeting.convening.open_business import OpenItem, find_on_agenda, open_business
from server.meeting.convening.planned_roles import lapsed_choices, role_fields
from server.meeting.convening.preparation import (
    Preparation,
    convening_obstacles,
    group_preparations,
    lacks_draft,
    load_preparation,
    members_changed_since,
    with_open_work,
)
from server.meeting.convening.queries import drafts, item_texts
from server.meeting.convening.sittings import sitting_links
from server.meeting.rounds.groups import awaits_time, group_name, groups_holding
from server.session.law.item_texts import is_preparable
from server.session.law.opening import day_has_passed
from server.session.log.stages import GATHERING, Stage
from server.session.log.state import AttachmentWithdrawal, ScheduleChange, State
from server.session.minutes.amendments import amendment_sentence
from server.session.view.agenda_models import Document
from server.store.caller import Principal
from server.store.database import Connection
from server.store.meeting import convening as store
from server.store.meeting.convening import ListedSession, NamedSummons, ReadDocument
from server.store.tables.meeting import AgendaItemRow, CellSession, SessionRow
from server.store.tables.messages import MessageRow
from voting.box_limits import most_voters
from voting.decision import Content, DecisionKind
from voting.electorate import Exclusion, barred_from_attending
from voting.kinds import REGULAR
from voting.matter import ON_PAPER
from voting.paper import Slip

SESSIONS_BACK = 6

# The fields of a session's row that its details repeat unchanged.
_COPIED_FIELDS = (
    "id",
    "cell_id",
    "cell_name",
    "committee",
    "title",
    "starts_at",
    "place",
    "mode",
    "stage",
    "kind",
    "participants",
)


async def session_detail(call: Call, session_id: str, state: State | None) -> models.SessionDetail:
    """Returns the session's details as the caller may see them; `state` is None for a draft."""
    at_once = call.services.config.sessions_at_once
    return await call.services.database.read(
        _detail, session_id, call.principal, call.now, state, at_once
    )


def _detail(
    conn: Connection,
    session_id: str,
    viewer: Principal,
    now: datetime,
    state: State | None,
    at_once: int,
) -> models.SessionDetail:
    """Builds a session's details. Leaders see every summons, a member only their own."""
    session = store.session_by_id(conn, session_id)
    if session is None:
        raise NotFound()
    i_lead = leads(viewer, session.cell_id)
    preparation = load_preparation(conn, session) if session.stage == "draft" else None
    work = with_open_work(conn, preparation) if preparation else state and state.convened
    news = messages.latest_notifications(conn, session_id)
    summonses = [
        row
        for row in store.summonses(conn, session_id)
        if preparation is None and (i_lead or row.member_id == viewer.member_id)
    ]
    agenda = store.agenda(conn, session_id)
    texts = (
        item_texts.logged_item_texts(conn, state) if state else item_texts.texts(conn, session_id)
    )
    is_chair = session.chair_id == viewer.member_id
    return models.SessionDetail.model_validate(
        {
            **{name: getattr(session, name) for name in _COPIED_FIELDS},
            "month": session.month,
            "in_round": bool(session.round),
            "group_name": group_name(session),
            "needs_new_time": is_chair and _group_missed_day(session, now),
            "may_choose_time": (i_lead or is_chair) and awaits_time(conn, session),
            "meets_at": session.meets_at,
            **role_fields(session, agenda, preparation or state, viewer.member_id),
            "items_with_text": [row.id for row in agenda if row.id in texts],
            "items_taking_text": [row.id for row in agenda if _takes_text(row, state)],
            "revision": session_revision(session, agenda),
            "documents": attachment_views(store.documents(conn, session_id, viewer.member_id)),
            "summons": [_summons(row, news, now) for row in summonses],
            **_readiness(conn, preparation, now, at_once),
            **_since_convening(conn, state, i_lead),
            "not_summoned": _not_summoned(preparation, state) if i_lead else [],
            "tasks": list(work.tasks) if work else [],
            "answers": list(work.answers) if work else [],
            "sittings": sitting_links(conn, session, work.sittings if work else ()),
            "i_lead": i_lead,
            "cancelled": _is_cancelled(session),
        }
    )


def _takes_text(item: AgendaItemRow, state: State | None) -> bool:
    """Whether to offer writing the item's text now. A resolution has its draft instead."""
    if item.decision == "resolution":
        return False
    return is_preparable(state, item.id) if state else Content.STATE_SECRET not in item.contents


def _since_convening(conn: Connection, state: State | None, i_lead: bool) -> dict[str, object]:
    if state is None:
        return {"end_reason": "", "rescheduled": [], "withdrawn": [], "roster_changed": []}
    shows_changes = i_lead and state.stage in GATHERING
    preparation = preparation_of(conn, state) if shows_changes else None
    pending = pending_amendment(preparation, state) if preparation else PendingAmendment([])
    return {
        "end_reason": state.end_reason,
        "rescheduled": [_move(state, move) for move in state.moves],
        "withdrawn": [_withdrawal(conn, state, gone, i_lead) for gone in state.withdrawn],
        "roster_changed": members_changed_since(preparation, state) if preparation else [],
        "amended": [amendment_sentence(change) for change in state.amendments] if i_lead else [],
        "to_amend": pending.changes,
        "amend_obstacle": pending.obstacle,
    }


def _not_summoned(prepared: Preparation | None, state: State | None) -> list[str]:
    bar_reasons: list[tuple[str, Exclusion | None]] = []
    if prepared is not None:
        bar_reasons = [(row.name, prepared.barred(row)) for row in prepared.members]
    elif state is not None:
        people = state.members.values()
        bar_reasons = [
            (m.line.name, barred_from_attending(m.standing, state.rules)) for m in people
        ]
    return [say("convening.not_summoned", name=n, why=why.text_vi) for n, why in bar_reasons if why]


def _move(state: State, move: ScheduleChange) -> models.Rescheduling:
    return models.Rescheduling(
        starts_at=move.starts_at,
        place=move.place,
        by=state.name(move.by) or say("course.convener"),
        reason=move.reason,
        at=move.at,
        rule_version=move.rule_version,
        time_changed=move.time_changed,
        place_changed=move.place_changed,
    )


def _withdrawal(
    conn: Connection, state: State, gone: AttachmentWithdrawal, i_lead: bool
) -> models.WithdrawnDocument:
    return models.WithdrawnDocument(
        id=gone.document.id,
        name=gone.document.name,
        sha256=gone.document.sha256,
        by=state.name(gone.by) or say("course.convener"),
        reason=gone.reason,
        replaced_by=gone.replaced_by,
        at=gone.at,
        remains_in=groups_holding(conn, state.session, gone.document.sha256) if i_lead else [],
    )


def _group_missed_day(session: SessionRow, now: datetime) -> bool:
    waits = bool(session.round) and session.stage == Stage.CONVENED
    return waits and day_has_passed(session.starts_at, now)


def _is_cancelled(session: CellSession) -> bool:
    return session.stage == Stage.ABANDONED and session.opened_at is None


def _readiness(
    conn: Connection, prepared: Preparation | None, now: datetime, at_once: int
) -> dict[str, object]:
    if prepared is None:  # a convened session has passed these checks
        return {"eligible": True, "authorised": True, "obstacles": []}
    earlier_items = drafts.earlier_items(conn, prepared.session, SESSIONS_BACK)
    items_without_draft = [item for item in prepared.items if lacks_draft(prepared, item)]
    session = prepared.session
    is_regular = session.kind in REGULAR
    business = open_business(conn, session.cell_id, session.starts_at) if is_regular else []
    carried = find_on_agenda(business, session, prepared.items)
    left_out = [item for item in business if item not in carried.values()]
    return {
        "carried_from": {
            item_id: item.month for item_id, item in carried.items() if item.month < session.month
        },
        "items_without_draft": [item.id for item in items_without_draft],
        "month_changes": list(month_changes(prepared.items, earlier_items)),
        "to_summon": len(prepared.summoned),
        "eligible": prepared.eligible,
        "authorised": prepared.authorised,
        "obstacles": convening_obstacles(conn, prepared, now, at_once),
        "warnings": [
            *_schedule_warnings(conn, prepared, now),
            *(
                say("round.later", title=group.session.title, when=hour_vi(group.session.starts_at))
                for group in group_preparations(conn, prepared, at_once)
                if group.session.starts_at != prepared.session.starts_at
            ),
            *_left_out_warnings(left_out),
            *size_warnings(prepared),
            *_name_warnings(prepared),
            *lapsed_choices(prepared).values(),
            *(say("convening.draft_missing", number=item.number) for item in items_without_draft),
        ],
    }


def attachment_views(rows: Sequence[ReadDocument]) -> list[Document]:
    return [Document.from_row(row) for row in rows]


def session_list_item(
    row: ListedSession,
    known: tuple[str, str | None],
    viewer: Principal,
    now: datetime | None = None,
) -> models.SessionListed:
    """Builds a session list entry.

    `known` holds the upper committee's receipt for the session's report and its review, as JSON.
    """
    receipt, answer = known
    by_office = ("secretary", row.cell_id) in viewer.roles
    chairs = row.chair_account_id == viewer.account_id if row.chair_id else by_office
    return models.SessionListed.from_row(
        row,
        cancelled=_is_cancelled(row),
        i_chair=chairs and (row.kind != "group" or bool(row.round)),
        needs_new_time=chairs and now is not None and _group_missed_day(row, now),
        report_received_at=json.loads(receipt)["received_at"] if receipt else None,
        report_returned=json.loads(answer)["state"] == "returned" if answer else False,
    )


def _summons(row: NamedSummons, news: Sequence[MessageRow], now: datetime) -> models.Summons:
    member_mails = [mail for mail in news if mail.member_id == row.member_id]
    sent_times = [mail.sent_at for mail in member_mails if mail.sent_at]
    errors = dict.fromkeys(mail.error for mail in member_mails if mail.error)
    timely = [mail for mail in member_mails if not is_too_late(mail.kind, mail.starts_at, now)]
    unconfirmed_errors = " ".join(mail.error for mail in timely if mail.state == "unknown")
    return models.Summons.from_row(
        row,
        unconfirmed=unconfirmed_errors,
        reached_at=max(sent_times, default=None),
        not_reached="" if sent_times else " ".join(errors),
    )


def _schedule_warnings(conn: Connection, prepared: Preparation, now: datetime) -> Iterator[str]:
    session = prepared.session
    days = prepared.rules.number("materials.lead_days")
    if now < session.starts_at < now + timedelta(days=days):
        yield say("convening.short_notice", hours=days * 24)
    other_sessions = store.other_sessions(conn, session, REGULAR) if session.kind in REGULAR else []
    if first := next((other for other in other_sessions if other.month == session.month), None):
        month = month_vi(session.month)
        day = date_vi(first.meets_at)
        yield say("convening.second_monthly", month=month, day=day)


def _left_out_warnings(left_out: Sequence[OpenItem]) -> Iterator[str]:
    """Names the items that would be lost. A petition stays open until it is answered."""
    titles_by_month = defaultdict[str, list[str]](list)
    for item in left_out:
        if not item.is_petition:
            titles_by_month[item.month].append(f"“{item.row.title}”")
    for month, titles in titles_by_month.items():
        yield say("convening.left_out", month=month_vi(month), titles=", ".join(titles))


def _name_warnings(prepared: Preparation) -> Iterator[str]:
    if not names_a_committee(prepared.session.committee):
        yield say("convening.no_committee")


def size_warnings(prepared: Preparation) -> Iterator[str]:
    """Yields a warning for each secret vote with too many voters for devices to compute.

    This does not block the convening, because a list of names can be voted on in parts.
    """
    rules = prepared.rules
    if prepared.one_room or not rules.flag("online.secret_ballot_allowed"):
        return
    voters = sum(row.kind == "official" and not row.exempt for row in prepared.summoned)
    for item in prepared.items:
        if item.decision not in ON_PAPER:
            continue
        slip = _likely_slip(prepared, item.decision)
        if voters > (most := most_voters(slip, rules)):
            sizes = {"names": slip.rows, "most": most, "voters": voters}
            yield say("boxes.too_large", number=item.number, **sizes)


def _likely_slip(prepared: Preparation, decision: str) -> Slip:
    """Guesses a secret vote's ballot paper from the kind of decision, to estimate its size.

    Grading members lists all of them; a committee election, the maximum of seats plus one.
    """
    if decision == DecisionKind.CLASSIFY_MEMBER:
        return Slip("classes", tuple(row.id for row in prepared.members if not row.exempt))
    if decision == DecisionKind.ELECT_COMMITTEE:
        seats = prepared.rules.number("election.committee_most")
        return Slip("election", tuple(map(str, range(seats + 1))), seats)
    return Slip("question")


def latest_signed_resolution(conn: Connection, ended: Sequence[SessionListed]) -> str | None:
    """The id of the first of these sessions whose resolution everybody has signed."""
    for session in [listed for listed in ended if not listed.cancelled][:SESSIONS_BACK]:
        for row in issuing.versions(conn, issuing.OURS, session.id):
            if row.name == "resolution" and Record.from_signed_json(row.sealed).next_signer is None:
                return session.id
    return None


def session_revision(session: SessionRow, agenda: Sequence[AgendaItemRow]) -> str:
    """Returns a hash of the session's editable fields, to detect concurrent edits."""
    heading = (session.title, session.starts_at.timestamp(), session.place, session.mode)
    items = list(map(astuple, agenda))
    people = session.participants, session.chair_id, session.minute_taker_id
    return revision_of(heading, session.kind, people, session.month, items)


def require_session_revision(conn: Connection, session_id: str, read: str | None) -> None:
    """Locks the session. Raises Conflict if it has changed since revision `read`."""
    store.lock_session(conn, session_id)
    session = store.session_by_id(conn, session_id)
    if session is None:
        raise NotFound()
    require_revision(read, session_revision(session, store.agenda(conn, session_id)))

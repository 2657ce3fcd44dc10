"""Converts a prepared session into the parts of its log's first entry."""

from server.accounts.people.roster import (
    eligibility_view,
)
from server.base.keys import Keyring
from server.base.names import committee_heading
from server.base.times import to_text
from server.meeting.convening.preparation import Preparation, lacks_draft, roster_line
from server.meeting.rounds.groups import (
    stored_line,
)
from server.session.log import events
from server.store.tables.meeting import AgendaItemRow, DocumentRow
from server.store.tables.people import AuthorisationRow
from voting.signing import to_base64url


def convened_event(prepared: Preparation, keys: Keyring, web_bundle: str) -> events.Convened:
    """Builds Convened, the log's first event. The caller must have checked for obstacles."""
    session = prepared.session
    names = prepared.pseudonyms
    chair, *others = [names[row.id] for row in prepared.presiding]
    return events.Convened(
        installation=keys.installation_id,
        seal_key=keys.seal.key_id,
        seal_spki=to_base64url(keys.seal.public.spki),
        cell_id=session.cell_id,
        cell_name=session.cell_name,
        committee=committee_heading(session.committee),
        title=session.title,
        starts_at=to_text(session.starts_at),
        place=session.place,
        mode=session.mode,
        chair=chair,
        deputy=others[0] if others else None,
        roster=tuple(roster_line(prepared, row, names[row.id]) for row in prepared.members),
        items=tuple(_agenda_line(prepared, row) for row in prepared.items),
        documents=tuple(document_line(row) for row in prepared.documents),
        authorisation=authorisation_line(prepared.authorisation),
        eligibility=eligibility_sum(prepared),
        rule_version=prepared.rules.version,
        rules=prepared.rules.to_data(),
        web_bundle=web_bundle,
        law=events.LAW,
        wording=events.WORDING,
        tasks=prepared.tasks,
        answers=prepared.answers,
        sittings=prepared.sittings,
        kind=session.kind,
        month=session.month,
        round=stored_line(session.round),
        minute_taker_id=prepared.minute_taker_id,
        cell_members=prepared.cell_members,
    )


def _agenda_line(prepared: Preparation, row: AgendaItemRow) -> events.AgendaLine:
    return events.AgendaLine(
        id=row.id,
        number=row.number,
        kind=row.kind,
        title=row.title,
        minutes=row.minutes,
        motion=None if lacks_draft(prepared, row) else row.motion,  # then the chair is asked
        decision=row.decision,
        presenter_id=prepared.if_summoned(row.presenter_id),
        contents=tuple(row.contents),
    )


def document_line(row: DocumentRow) -> events.DocumentLine:
    """Converts an attachment's row to its form in the log."""
    return events.DocumentLine(
        id=row.id,
        item_id=row.item_id,
        name=row.name,
        pages=row.pages,
        size=row.size,
        sha256=row.sha256,
        uploaded_at=to_text(row.uploaded_at),
        late_reason=row.late_reason,
        contents=tuple(row.contents),
    )


def authorisation_line(row: AuthorisationRow | None) -> events.Authorisation:
    if row is None:  # only when the rules of the day ask for none
        return events.Authorisation(issuer="", number="", date="", valid_until="")
    return events.Authorisation(
        issuer=row.issuer,
        number=row.number,
        date=row.date.isoformat(),
        valid_until=row.valid_until.isoformat(),
    )


def eligibility_sum(prepared: Preparation) -> events.EligibilitySum:
    view = eligibility_view(list(prepared.members), prepared.rules, prepared.day)
    return events.EligibilitySum(
        members=view.members,
        denominator=view.denominator,
        cannot_meet=view.cannot_meet,
        needed=view.needed,
        eligible=view.eligible,
        sentence=view.sentence,
    )

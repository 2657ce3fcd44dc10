"""Checks a reported session against the committee's member lists, permits and rules."""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from datetime import date, timedelta
from typing import NamedTuple

from server.accounts.people.rules_view import format_value
from server.base.access_scope import Cell
from server.base.keys import fingerprint
from server.base.names import fold_for_matching
from server.base.threads import in_thread_pool
from server.base.times import stamp_vi, vietnam_day
from server.federation.committee import register_history as history
from server.federation.queries import register
from server.oversight.register.roster_grounds import (
    contact_grounds,
    listed,
    name_grounds,
    roster_grounds,
)
from server.oversight.register.session_claims import SessionClaims, earlier_names, read_claims
from server.store.accounts import assignments
from server.store.accounts.rulings import rules_of_cell
from server.store.accounts.scopes import body_scope
from server.store.bodies.tree import body_of_cell
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import peers, permits
from server.store.federation.peers import ReceivedReport
from server.store.federation.permits import Permit, same_number
from server.verify.answers import Ground, Outside, ground
from server.verify.catalogue import phrase
from server.verify.chain import VerifiedEntry
from server.verify.malformed import DATA_ERRORS
from voting.kinds import least_minutes
from voting.rules import Confidence, Rule, RuleSet
from voting.rules_english import rule_title
from voting.rules_product import OUTSIDE_SESSIONS
from voting.signing import PublicKey

RECENT_DAYS = "register.recent_days"
REPORT_MARGIN = timedelta(days=1)  # a change that waited with a report arrives within this time
MINUTE = timedelta(minutes=1)
SAME_MOMENT = timedelta(minutes=1)  # the chair's action and the revocation may be concurrent
NO_EFFECT_ON_SESSIONS = frozenset(rule.key for rule in OUTSIDE_SESSIONS)
SHORT_FINGERPRINT_LENGTH = 9  # characters


class _RulingNote(NamedTuple):
    code: str
    document: str  # the source of the ruling


async def register_grounds(
    services: CoreServices,
    row: ReceivedReport,
    log: Sequence[VerifiedEntry],
    earlier: Sequence[Sequence[VerifiedEntry]],
) -> Outside:
    """Checks a session against the committee's member lists, permits and rules.

    `earlier` holds the cell's previous logs, newest first.
    """
    try:
        session = await in_thread_pool(read_claims, log)
        names = earlier_names(earlier)
    except DATA_ERRORS:
        return Outside(
            grounds=[ground("committee_register.register_unreadable")] if log[0].data else []
        )
    return await services.database.read(_compare, row, session, names, services.keys.public_keys)


def _compare(
    conn: Connection,
    row: ReceivedReport,
    session: SessionClaims,
    names: dict[str, str],
    keys: Sequence[PublicKey],
) -> Outside:
    session_row = peers.followed_row(conn, row.peer_id, row.session_id)
    assert session_row is not None
    cell = row.peer_id, session_row.cell_id
    rules = rules_of_cell(conn, cell, session.day)
    recent_period = timedelta(
        days=rules_of_cell(conn, cell, row.received_at.date()).number(RECENT_DAYS)
    )
    entries = register.entries(conn, *cell)
    cutoff = row.received_at + REPORT_MARGIN
    if history.is_intact(entries, keys):
        steps = [step for step in history.read_steps(entries) if step.entry.at <= cutoff]
        grounds = list(roster_grounds(session, steps, recent_period))
    else:
        steps = []
        grounds = [ground("committee_register.register_damaged")]
    grounds += name_grounds(session, steps, names, recent_period)
    grounds += _cell_grounds(conn, row, cell, session.cell_name)
    grounds += ruling_grounds(session.rules, rules)
    cell_permits = permits.permits_of(conn, *cell)
    grounds += permit_grounds(session, cell_permits)
    if steps:
        grounds += contact_grounds(session, steps, recent_period)
    grounds += length_grounds(session, rules)
    return Outside(grounds=grounds)


def _cell_grounds(conn: Connection, row: ReceivedReport, cell: Cell, name: str) -> Iterator[Ground]:
    is_first_report = not peers.reported_before(conn, row.peer_id, row.session_id, 1)
    if is_first_report:
        yield ground("committee_register.first_report")
    if has_namesake(conn, cell, name, vietnam_day(row.received_at)):
        key = "same_name_first" if is_first_report else "same_name"
        yield ground(f"committee_register.{key}", **origin(conn, row.peer_id))


def namesakes(names: Mapping[Cell, str], body_of: Callable[[Cell], str]) -> set[Cell]:
    """Returns the cells with a duplicate name in their Party body, ignoring case and accents."""
    comparison_keys = {
        cell: (body_of(cell), fold_for_matching(name)) for cell, name in names.items()
    }
    counts = Counter(comparison_keys.values())
    return {cell for cell, name in comparison_keys.items() if counts[name] > 1}


def has_namesake(conn: Connection, cell: Cell, name: str, today: date) -> bool:
    scope = body_scope(conn, body_of_cell(conn, cell, today), today)
    names = assignments.cells_where(conn, scope, scope.in_own_body) | {cell: name}
    return cell in namesakes(names, scope.placements.body_of)


def origin(conn: Connection, peer_id: str) -> dict[str, str]:
    """Returns a paired installation's name as `server` and its short fingerprint as `key`."""
    peer = peers.peer_by_id(conn, peer_id)
    assert peer is not None
    return {
        "server": peer.name,
        "key": fingerprint(PublicKey.from_text(peer.spki).spki)[:SHORT_FINGERPRINT_LENGTH],
    }


def length_grounds(session: SessionClaims, rules: RuleSet) -> Iterator[Ground]:
    """Yields a warning if a session was far shorter than the committee's minimum length."""
    minimum_minutes = least_minutes(session.kind, rules)
    shortest_credible = minimum_minutes * MINUTE * rules.number("desk.length_percent") / 100
    outage = session.outage_minutes * MINUTE
    if session.length is not None and session.length + outage < shortest_credible:
        yield ground(
            "committee_register.far_too_short",
            session.closed_seq,
            minutes=session.length // MINUTE,
            least=minimum_minutes,
        )


def permit_grounds(session: SessionClaims, permits: Sequence[Permit]) -> Iterator[Ground]:
    """Yields verdict notes if a session's cited online permit is unknown or was revoked."""
    if not session.online:
        return
    cited_permits = [row for row in permits if same_number(row.issued.number, session.permit)]
    if cited_permits:
        yield from _revocation_grounds(session, cited_permits[0])
        return
    revocations = [
        row.revoked for row in permits if row.revoked and row.revoked.at < session.opened_at
    ]
    if not session.permit:
        return
    if revocations:
        yield ground(
            "committee_register.permit_other", number=session.permit, revoked=revocations[-1].number
        )
    else:
        yield ground("committee_register.permit_unchecked", number=session.permit)


def _revocation_grounds(session: SessionClaims, permit: Permit) -> Iterator[Ground]:
    if (revocation := permit.revoked) is None:
        return
    params = {"number": revocation.number, "at": stamp_vi(revocation.at)}
    if revocation.at >= session.opened_at:
        yield ground("committee_register.permit_revoked_later", **params)
    elif permit.told_at is None:
        yield ground("committee_register.permit_revoked_untold", **params)
    elif permit.told_at + SAME_MOMENT < session.opened_at:
        yield ground("committee_register.permit_revoked", **params, told=stamp_vi(permit.told_at))
    else:
        yield ground(
            "committee_register.permit_revoked_late", **params, told=stamp_vi(permit.told_at)
        )


def ruling_grounds(cited_rules: RuleSet, own_rules: RuleSet) -> Iterator[Ground]:
    """Compares the rules that a log cites with the committee's own on the session's day.

    Compares only values, because the two administrators typed the citations separately.
    """
    by_key = {rule.key: rule for rule in own_rules.entries}
    values_by_note = defaultdict[_RulingNote, list[str]](list)
    for rule in cited_rules.entries:
        if (own_rule := by_key.get(rule.key)) and (note := _compare_rulings(rule, own_rule)):
            values_by_note[note].append(_both_values(rule, own_rule))
    for (code, document), rules in values_by_note.items():
        yield ground(
            f"committee_register.{code}", document=document, count=len(rules), rules=listed(rules)
        )


def _compare_rulings(cited_rule: Rule, own_rule: Rule) -> _RulingNote | None:
    """Compares a session's rule with the committee's. Returns None if there is nothing to note."""
    cell_cites_ruling = cited_rule.confidence is Confidence.DECIDED
    committee_has_ruled = own_rule.confidence is Confidence.DECIDED
    affects_sessions = own_rule.key not in NO_EFFECT_ON_SESSIONS
    if cited_rule.value == own_rule.value:
        if not cell_cites_ruling:
            return None
        if committee_has_ruled:
            return _RulingNote("ruling_ours", own_rule.source)
        return _RulingNote("ruling_unknown_same", cited_rule.source)
    if cell_cites_ruling:
        code = "ruling_differs" if committee_has_ruled else "ruling_unknown"
        return _RulingNote(code if affects_sessions else f"{code}_harmless", cited_rule.source)
    if committee_has_ruled and affects_sessions:
        return _RulingNote("ruling_not_applied", own_rule.source)
    return None


def _both_values(cited_rule: Rule, own_rule: Rule) -> str:
    return phrase(
        "committee_register.rule",
        rule=rule_title(own_rule),
        there=format_value(own_rule.key, cited_rule.value),
        here=format_value(own_rule.key, own_rule.value),
    )

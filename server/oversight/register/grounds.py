"""Checks a reported session against the committee's member lists, permits and rules."""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from datetime import date, timedelta

from server.accounts.people.rules_view import format_value
from server.base.access_scope import Cell
from server.base.keys import fingerprint
from server.base.names import fold_for_matching
from server.base.threads import in_thread_pool
from server.base.times import stamp_vi, vietnam_day
from server.federation.committee import register_history as history
from server.federation.peers.formats import has_announced
from server.federation.protocol.formats import REVOCATION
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
    followed = peers.followed_row(conn, row.peer_id, row.session_id)
    assert followed is not None
    cell = row.peer_id, followed.cell_id
    rules = rules_of_cell(conn, cell, session.day)
    recent = timedelta(days=rules_of_cell(conn, cell, row.received_at.date()).number(RECENT_DAYS))
    entries = register.entries(conn, *cell)
    until = row.received_at + REPORT_MARGIN
    if history.is_intact(entries, keys):
        steps = [step for step in history.read_steps(entries) if step.entry.at <= until]
        grounds = list(roster_grounds(session, steps, recent))
    else:
        steps = []
        grounds = [ground("committee_register.register_damaged")]
    grounds += name_grounds(session, steps, names, recent)
    grounds += _cell_grounds(conn, row, cell, session.cell_name)
    grounds += ruling_grounds(session.rules, rules)
    issued = permits.permits_of(conn, *cell)
    grounds += permit_grounds(session, issued, has_announced(conn, row.peer_id, REVOCATION))
    grounds += contact_grounds(session, steps, recent) if steps else ()
    grounds += length_grounds(session, rules)
    return Outside(grounds=grounds)


def _cell_grounds(conn: Connection, row: ReceivedReport, cell: Cell, name: str) -> Iterator[Ground]:
    first = not peers.reported_before(conn, row.peer_id, row.session_id, 1)
    if first:
        yield ground("committee_register.first_report")
    if has_namesake(conn, cell, name, vietnam_day(row.received_at)):
        key = "same_name_first" if first else "same_name"
        yield ground(f"committee_register.{key}", **origin(conn, row.peer_id))


def namesakes(names: Mapping[Cell, str], body_of: Callable[[Cell], str]) -> set[Cell]:
    """Returns the cells with a duplicate name in their Party body, ignoring case and accents."""
    folded = {cell: (body_of(cell), fold_for_matching(name)) for cell, name in names.items()}
    counts = Counter(folded.values())
    return {cell for cell, name in folded.items() if counts[name] > 1}


def has_namesake(conn: Connection, cell: Cell, name: str, today: date) -> bool:
    scope = body_scope(conn, body_of_cell(conn, cell, today), today)
    names = assignments.cells_where(conn, scope, scope.in_own_body) | {cell: name}
    return cell in namesakes(names, scope.placements.body_of)


def origin(conn: Connection, peer_id: str) -> dict[str, str]:
    """Returns a paired installation's name as `server` and its short fingerprint as `key`."""
    peer = peers.peer_by_id(conn, peer_id)
    assert peer is not None
    return {"server": peer.name, "key": fingerprint(PublicKey.from_text(peer.spki).spki)[:9]}


def length_grounds(session: SessionClaims, rules: RuleSet) -> Iterator[Ground]:
    """Yields a warning if a session was far shorter than the committee's minimum length."""
    least = least_minutes(session.kind, rules)
    credible = least * MINUTE * rules.number("desk.length_percent") / 100
    if session.length is not None and session.length < credible:
        params = {"minutes": session.length // MINUTE, "least": least}
        yield ground("committee_register.far_too_short", session.closed_seq, **params)


def permit_grounds(
    session: SessionClaims, permits: Sequence[Permit], can_be_told: bool
) -> Iterator[Ground]:
    """Yields verdict notes if a session's cited online permit is unknown or was revoked."""
    if not session.online:
        return
    cited = [row for row in permits if same_number(row.issued.number, session.permit)]
    if cited:
        yield from _revocation(session, cited[0], can_be_told)
        return
    revoked = [row.revoked for row in permits if row.revoked and row.revoked.at < session.opened_at]
    if not session.permit:
        return
    if revoked:
        yield ground(
            "committee_register.permit_other", number=session.permit, revoked=revoked[-1].number
        )
    else:
        yield ground("committee_register.permit_unchecked", number=session.permit)


def _revocation(session: SessionClaims, permit: Permit, can_be_told: bool) -> Iterator[Ground]:
    if (revoked := permit.revoked) is None:
        return
    about = {"number": revoked.number, "at": stamp_vi(revoked.at)}
    if revoked.at >= session.opened_at:
        yield ground("committee_register.permit_revoked_later", **about)
    elif permit.told_at is None:
        code = "permit_revoked_untold" if can_be_told else "permit_revoked_older"
        yield ground(f"committee_register.{code}", **about)
    elif permit.told_at + SAME_MOMENT < session.opened_at:
        yield ground("committee_register.permit_revoked", **about, told=stamp_vi(permit.told_at))
    else:
        yield ground(
            "committee_register.permit_revoked_late", **about, told=stamp_vi(permit.told_at)
        )


def ruling_grounds(cited: RuleSet, own: RuleSet) -> Iterator[Ground]:
    """Compares the rules that a log cites with the committee's `own` on the session's day.

    Compares only values, because the two administrators typed the citations separately.
    """
    by_key = {rule.key: rule for rule in own.entries}
    grouped = defaultdict[tuple[str, str], list[str]](list)
    for rule in cited.entries:
        if (own_rule := by_key.get(rule.key)) and (result := _compare_rulings(rule, own_rule)):
            grouped[result].append(_both_values(rule, own_rule))
    for (code, document), rules in grouped.items():
        yield ground(
            f"committee_register.{code}", document=document, count=len(rules), rules=listed(rules)
        )


def _compare_rulings(cited: Rule, own: Rule) -> tuple[str, str] | None:
    """Compares a session's rule with the committee's. Returns (finding, source) or None."""
    they_cite, we_ruled = (rule.confidence is Confidence.DECIDED for rule in (cited, own))
    binding = own.key not in NO_EFFECT_ON_SESSIONS
    if cited.value == own.value:
        if not they_cite:
            return None
        if we_ruled:
            return "ruling_ours", own.source
        return "ruling_unknown_same", cited.source
    if they_cite:
        code = "ruling_differs" if we_ruled else "ruling_unknown"
        return code if binding else f"{code}_harmless", cited.source
    return ("ruling_not_applied", own.source) if we_ruled and binding else None


def _both_values(cited: Rule, own: Rule) -> str:
    there, here = (format_value(own.key, rule.value) for rule in (cited, own))
    return phrase("committee_register.rule", rule=rule_title(own), there=there, here=here)

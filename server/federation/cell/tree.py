"""Polls each committee above for our cells' place in the Party hierarchy and its rulings.

Nothing is queued. Both sides compare what they hold, so either may have been restored.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date, timedelta

from pydantic import ValidationError

from server.accounts.bodies.queries import cells_without_committee, leaders_and_administrators
from server.accounts.people.rules_view import format_value
from server.accounts.people.ruling_notices import RuleNotice, notify_of_document
from server.base.texts import say
from server.base.threads import in_thread_pool
from server.base.times import vietnam_day
from server.federation.cell.tree_mirror import OwnClaim, TreeMirror, build_claim
from server.federation.outbox import Kind, Message, Peer, address
from server.federation.protocol import tree as tree_protocol
from server.federation.protocol.client import PeerClient, PeerUnavailable
from server.federation.protocol.tree import BindingRuling
from server.store import key_values
from server.store.accounts import rulings
from server.store.bodies import received
from server.store.bodies import tree as bodies
from server.store.bodies.tree import tree_on
from server.store.caller import Actor
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import peers, verdicts
from server.store.federation.routing import committee_of_cell
from server.store.tables.bodies import ReceivedRulingRow
from voting.guidance import neutral_note
from voting.rules import Rule, RuleValue, Ruling, rules_at
from voting.signing import PublicKey

POLL_INTERVAL = timedelta(minutes=1)
PREFIX = "tree/"  # of a key in the key-value store, for the last answer's version


def tree_kind(services: CoreServices, client: PeerClient) -> Kind[OwnClaim]:
    """Returns the outbox task that syncs the Party hierarchy, periodically and on each change."""

    def pending(conn: Connection, committee: Peer) -> Sequence[Message[OwnClaim]]:
        own_claim = build_claim(conn, committee, vietnam_day(services.clock()))
        return [Message(own_claim.claim.digest(), own_claim)]

    async def send(committee: Peer, own_claim: OwnClaim) -> None:
        await sync_tree(services, client, committee, own_claim)

    return Kind("tree", pending, send, receivers=peers.committees_above, every=POLL_INTERVAL)


async def claim_first(
    services: CoreServices, client: PeerClient, committee: Peer, cell_id: str
) -> None:
    """Tells the committee which Party body a cell belongs to, if it has not been told yet.

    Called before any of the cell's data is sent, so that only that body's officers can read it.
    """
    if await services.database.read(
        _is_unclaimed, committee, cell_id, vietnam_day(services.clock())
    ):
        await sync_tree(services, client, committee)


def _is_unclaimed(conn: Connection, committee: Peer, cell_id: str, today: date) -> bool:
    if received.has_answered(conn, committee.id, cell_id):
        return False
    body_id = bodies.body_of_cell(conn, ("", cell_id), today)
    if body_id == bodies.own_body(conn) and not bodies.tree_on(conn, today).bodies[body_id].code:
        return False  # there is nothing to claim
    cell_committee = committee_of_cell(conn, cell_id, today)
    return cell_committee is not None and cell_committee.id == committee.id


async def sync_tree(
    services: CoreServices, client: PeerClient, committee: Peer, own_claim: OwnClaim | None = None
) -> None:
    """Syncs our hierarchy of Party bodies with the committee.

    Raises PeerUnavailable or PeerRefused.
    """
    read = services.database.read
    if own_claim is None:
        own_claim = await read(build_claim, committee, vietnam_day(services.clock()))
    claim = own_claim.claim
    version_entry = await read(key_values.get, PREFIX + committee.id)
    query = tree_protocol.TreeQuestion(
        nonce=services.new_id(),
        digest=claim.digest(),
        version=version_entry[0] if version_entry else "",
    )
    needs_names = bool(own_claim.cells.keys() & await read(cells_without_committee))

    async def ask(question: tree_protocol.TreeQuestion) -> tree_protocol.TreeAnswer:
        return await client.post_model(
            address(committee), tree_protocol.PATH, question, tree_protocol.TreeAnswer
        )

    if version_entry and not needs_names:
        # A question without the claim only asks if our copy is still current.
        answer = await ask(query)
        if answer.same:
            return
    answer = await ask(query.model_copy(update={"claim": claim}))
    tree = await in_thread_pool(
        _verify_answer, answer, committee, services.keys.installation_id, query.nonce
    )
    actor = Actor(None, services.clock(), services.new_id)
    await services.database.write(_apply_answer, actor, committee, query.digest, tree)


def _verify_answer(
    answer: tree_protocol.TreeAnswer, committee: Peer, receiver: str, nonce: str
) -> tree_protocol.TreeAbove:
    if not PublicKey.from_text(committee.spki).verify(
        tree_protocol.statement(answer.body), answer.signature
    ):
        raise PeerUnavailable("the tree is not signed by the committee")
    try:
        tree = tree_protocol.TreeAbove.model_validate_json(answer.body, extra="ignore")
    except ValidationError as error:
        raise PeerUnavailable("unreadable tree") from error
    if (tree.receiver, tree.nonce) != (receiver, nonce):
        raise PeerUnavailable("the tree answers another question")
    return tree


def _apply_answer(
    conn: Connection, actor: Actor, committee: Peer, digest: str, answer: tree_protocol.TreeAbove
) -> None:
    bodies.lock_tree(conn)
    own_claim = build_claim(conn, committee, actor.today)
    if own_claim.claim.digest() != digest:
        return  # our tree has changed meanwhile, and the new claim is due
    has_moved = TreeMirror(conn, actor, committee, own_claim, answer).apply()
    if receive_rulings(conn, actor, committee, answer.rulings) or has_moved:
        verdicts.mark_undecided_stale(conn)
    key_values.put(conn, PREFIX + committee.id, answer.version, actor.now)


def receive_rulings(
    conn: Connection, actor: Actor, committee: Peer, sent: Sequence[BindingRuling]
) -> bool:
    """Replaces the stored rule settings that a committee imposes. Returns whether any changed.

    A ruling that is no longer listed ends too: the committee was restored, or our cells have left
    its body. If kept, it would bind for ever, because nobody could withdraw it.
    """
    old_rows = {row.id: row for row in received.rulings(conn, committee.id)}
    new_rows = {
        ruling.id: ReceivedRulingRow(
            committee.id, remote_id=ruling.body, **ruling.model_dump(exclude={"body"})
        )
        for ruling in sent
    }
    if new_rows == old_rows:
        return False
    active_ids = {id_ for id_, row in old_rows.items() if row.withdrawn is None}
    unlisted_reason = say("tree_sync.unlisted")
    ended_rows = [
        replace(old_rows[id_], withdrawn=unlisted_reason)
        for id_ in sorted(active_ids - new_rows.keys())
    ]
    started_or_ended_rows = [
        row
        for row in (*new_rows.values(), *ended_rows)
        if (row.withdrawn is None) != (row.id in active_ids)
    ]
    earlier_values = _values_in_force(conn, actor, started_or_ended_rows)
    received.replace_rulings(conn, committee.id, new_rows.values())
    values = _values_in_force(conn, actor, started_or_ended_rows)
    # Rulings that came into force or ended with the same document are announced together.
    rows_by_document = defaultdict[tuple[object, ...], list[ReceivedRulingRow]](list)
    for row in started_or_ended_rows:
        rows_by_document[row.remote_id, row.source, row.effective_from, row.withdrawn].append(row)
    replaced_values = {id_: value for id_, value in earlier_values.items() if values[id_] != value}
    for rows in rows_by_document.values():
        _announce(conn, actor, rows, replaced_values)
    return True


def _bound_bodies(conn: Connection, row: ReceivedRulingRow) -> list[str]:
    links = received.links(conn, row.peer_id).values()
    return [link.body_id for link in links if row.remote_id in link.bound_by]


def _values_in_force(
    conn: Connection, actor: Actor, rows: Sequence[ReceivedRulingRow]
) -> dict[str, RuleValue]:
    """Returns, by ruling, the value of its rule for the first of our bodies that it binds."""
    book = rulings.RuleBook(conn)
    values = {}
    for row in rows:
        if _is_known(row) and (body_ids := _bound_bodies(conn, row)):
            rules = book.of_body(min(body_ids), max(actor.today, row.effective_from))
            values[row.id] = next(
                (rule.value for rule in rules.entries if rule.key == row.key), None
            )
    return values


def _announce(
    conn: Connection,
    actor: Actor,
    rows: Sequence[ReceivedRulingRow],
    earlier_values: Mapping[str, RuleValue],
) -> None:
    """Logs each rule setting that one document of a committee imposes or withdraws.

    Also notifies leaders and administrators, except of what has expired or is unknown to this
    release. `earlier_values` has the rulings that changed a value here.
    """
    notices = []
    for row in rows:
        words = _ruling_words(row)
        if row.withdrawn is None:
            actor.audit(conn, "rule.receive", say("people.ruling_audit", **words))
        else:
            actor.audit(conn, "rule.withdraw", say("people.ruling_withdrawn_audit", **words))
        if row.id in earlier_values:
            words["before"] = format_value(row.key, earlier_values[row.id])
        if _is_known(row) and (row.until is None or actor.today < row.until):
            code = "ruling_received" if row.withdrawn is None else "ruling_lifted"
            notices.append(RuleNotice(code, words))
    bound_body_ids = tree_on(conn, actor.today).subtree(_bound_bodies(conn, rows[0]))
    recipients = leaders_and_administrators(conn, bound_body_ids, actor.today)
    notify_of_document(conn, recipients, notices, actor.now)


def _rule_of(row: ReceivedRulingRow) -> Rule | None:
    return next(
        (rule for rule in rules_at(row.effective_from).entries if rule.key == row.key), None
    )


def _is_known(row: ReceivedRulingRow) -> bool:
    """Returns whether this release has the ruling's rule and accepts its value."""
    rule = _rule_of(row)
    ruling = Ruling(row.key, rulings.value_of(row), row.effective_from, row.source, binding=True)
    return rule is not None and rulings.is_rule_value(row.value) and ruling.fits(rule)


def _ruling_words(row: ReceivedRulingRow) -> dict[str, str]:
    rule = _rule_of(row)
    value = rulings.value_of(row)
    return {
        "key": row.key,
        "rule": neutral_note(rule) if rule else row.key,
        "value": format_value(row.key, value) if _is_known(row) else say("tree_sync.unknown"),
        "day": f"{row.effective_from:%d/%m/%Y}",
        "document": row.source,
        "reason": row.withdrawn or "",
    }

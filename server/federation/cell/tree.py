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
from server.federation.cell.formats import exchange_formats
from server.federation.cell.tree_mirror import OwnClaim, TreeMirror, build_claim
from server.federation.outbox import Kind, Message, Peer, address
from server.federation.peers.formats import announced_formats
from server.federation.protocol import tree as tree_protocol
from server.federation.protocol.client import PeerClient, PeerRefused, PeerUnavailable
from server.federation.protocol.formats import TREE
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

    def pending(conn: Connection, to: Peer) -> Sequence[Message[OwnClaim]]:
        if (formats := announced_formats(conn, to.id)) and formats.lacks(TREE):
            return []
        own = build_claim(conn, to, vietnam_day(services.clock()))
        return [Message(own.claim.digest(), own)]

    async def send(to: Peer, own: OwnClaim) -> None:
        await sync_tree(services, client, to, own)

    return Kind("tree", pending, send, receivers=peers.committees_above, every=POLL_INTERVAL)


async def claim_first(services: CoreServices, client: PeerClient, to: Peer, cell_id: str) -> None:
    """Tells the committee which Party body a cell belongs to, if it has not been told yet.

    Called before any of the cell's data is sent, so that only that body's officers can read it.
    """
    if await services.database.read(_is_unclaimed, to, cell_id, vietnam_day(services.clock())):
        await sync_tree(services, client, to)


def _is_unclaimed(conn: Connection, to: Peer, cell_id: str, today: date) -> bool:
    if received.has_answered(conn, to.id, cell_id):
        return False
    body_id = bodies.body_of_cell(conn, ("", cell_id), today)
    if body_id == bodies.own_body(conn) and not bodies.tree_on(conn, today).bodies[body_id].code:
        return False  # there is nothing to claim
    routed = committee_of_cell(conn, cell_id, today)
    return routed is not None and routed.id == to.id


async def sync_tree(
    services: CoreServices, client: PeerClient, to: Peer, own: OwnClaim | None = None
) -> None:
    """Syncs our hierarchy of Party bodies with the committee, if its release supports that.

    Raises PeerUnavailable or PeerRefused.
    """
    read = services.database.read
    formats = await read(announced_formats, to.id) or await exchange_formats(services, client, to)
    if formats.lacks(TREE):
        return
    if own is None:
        own = await read(build_claim, to, vietnam_day(services.clock()))
    claim = own.claim
    stored = await read(key_values.get, PREFIX + to.id)
    query = tree_protocol.TreeQuestion(
        nonce=services.new_id(), digest=claim.digest(), version=stored[0] if stored else ""
    )
    needs_names = bool(own.cells.keys() & await read(cells_without_committee))
    try:
        if (
            stored
            and not needs_names
            and (
                await client.post_model(
                    address(to), tree_protocol.PATH, query, tree_protocol.TreeAnswer
                )
            ).same
        ):
            return
        query = query.model_copy(update={"claim": claim})
        answer = await client.post_model(
            address(to), tree_protocol.PATH, query, tree_protocol.TreeAnswer
        )
    except PeerRefused as refusal:
        if refusal.is_unknown_route and (await exchange_formats(services, client, to)).lacks(TREE):
            return  # it was rolled back
        raise
    tree = await in_thread_pool(_verified, answer, to, services.keys.installation_id, query.nonce)
    actor = Actor(None, services.clock(), services.new_id)
    await services.database.write(_apply, actor, to, query.digest, tree)


def _verified(
    answer: tree_protocol.TreeAnswer, to: Peer, receiver: str, nonce: str
) -> tree_protocol.TreeAbove:
    if not PublicKey.from_text(to.spki).verify(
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


def _apply(
    conn: Connection, actor: Actor, to: Peer, digest: str, answer: tree_protocol.TreeAbove
) -> None:
    bodies.lock_tree(conn)
    own = build_claim(conn, to, actor.today)
    if own.claim.digest() != digest:
        return  # our tree has changed meanwhile, and the new claim is due
    moved = TreeMirror(conn, actor, to, own, answer).apply()
    if receive_rulings(conn, actor, to, answer.rulings) or moved:
        verdicts.mark_undecided_stale(conn)
    key_values.put(conn, PREFIX + to.id, answer.version, actor.now)


def receive_rulings(
    conn: Connection, actor: Actor, to: Peer, sent: Sequence[BindingRuling]
) -> bool:
    """Replaces the stored rule settings that a committee imposes. Returns whether any changed.

    A ruling that is no longer listed ends too: the committee was restored, or our cells have left
    its body. If kept, it would bind for ever, because nobody could withdraw it.
    """
    before = {row.id: row for row in received.rulings(conn, to.id)}
    after = {
        new.id: ReceivedRulingRow(to.id, remote_id=new.body, **new.model_dump(exclude={"body"}))
        for new in sent
    }
    if after == before:
        return False
    active = {id_ for id_, row in before.items() if row.withdrawn is None}
    unlisted = say("tree_sync.unlisted")
    ended = [replace(before[id_], withdrawn=unlisted) for id_ in sorted(active - after.keys())]
    news = [
        row for row in (*after.values(), *ended) if (row.withdrawn is None) != (row.id in active)
    ]
    earlier_values = _values_in_force(conn, actor, news)
    received.replace_rulings(conn, to.id, after.values())
    values = _values_in_force(conn, actor, news)
    by_document = defaultdict[tuple[object, ...], list[ReceivedRulingRow]](list)
    for row in news:
        by_document[row.remote_id, row.source, row.effective_from, row.withdrawn].append(row)
    changed = {id_: value for id_, value in earlier_values.items() if values[id_] != value}
    for rows in by_document.values():
        _announce(conn, actor, rows, changed)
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
        if _is_known(row) and (bound := _bound_bodies(conn, row)):
            rules = book.of_body(min(bound), max(actor.today, row.effective_from))
            values[row.id] = next((r.value for r in rules.entries if r.key == row.key), None)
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
    bound = tree_on(conn, actor.today).subtree(_bound_bodies(conn, rows[0]))
    to = leaders_and_administrators(conn, bound, actor.today)
    notify_of_document(conn, to, notices, actor.now)


def _rule_of(row: ReceivedRulingRow) -> Rule | None:
    return next((r for r in rules_at(row.effective_from).entries if r.key == row.key), None)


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

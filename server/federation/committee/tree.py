"""Places a peer's cells in our Party hierarchy, and sends it the bodies and rulings above."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from datetime import date

from server.accounts.identity.access_grants import notify_accounts
from server.base.errors import BadInput
from server.base.keys import Keyring
from server.base.texts import say
from server.base.tree import ALWAYS, Tree
from server.federation.committee import tree_matching
from server.federation.committee.tree_matching import Matches, match_bodies
from server.federation.protocol import tree as tree_protocol
from server.federation.protocol.register import MAX_CELLS
from server.federation.protocol.tree import BindingRuling
from server.http.call import Call
from server.store.accounts import rulings
from server.store.bodies import received
from server.store.bodies import tree as store
from server.store.bodies.administration import STAFF, staff_of
from server.store.bodies.history import TreeHistory, cell_periods, cells_with_sessions, period_on
from server.store.caller import Actor
from server.store.database import Connection
from server.store.federation import peers, verdicts


async def compare_tree(call: Call[tree_protocol.TreeQuestion]) -> tree_protocol.TreeAnswer:
    """Assigns a peer's cells to our Party bodies and returns the signed hierarchy. Idempotent.

    If the request lists no bodies and cells, only says whether the peer's copy is current.
    """
    database = call.services.database
    keys = call.services.keys
    query = call.body
    peer_id = call.peer_id
    if query.claim is None:
        version = await database.read(_version, keys, peer_id, query.digest, call.actor.today)
        return tree_protocol.TreeAnswer(same=version == query.version)
    _require_consistent(query.claim)
    tree = await database.write(_answer, keys, call.actor, peer_id, query.claim, query.nonce)
    body = tree.model_dump_json()
    return tree_protocol.TreeAnswer(
        same=False, body=body, signature=keys.seal.sign(tree_protocol.statement(body))
    )


def _require_consistent(claim: tree_protocol.Claim) -> None:
    seen = {""}
    for body in claim.bodies:
        if body.id in seen or body.parent not in seen:
            raise BadInput("tree_claim_unfit")
        seen.add(body.id)
    if not seen.issuperset(claim.cells.values()):
        raise BadInput("tree_claim_unfit")


def _version(conn: Connection, keys: Keyring, peer_id: str, digest: str, today: date) -> str:
    """Returns a hash of the hierarchy and rulings for a peer, to tell if its copy is current.

    Unlike a counter, it also detects a restore.
    """
    tree = store.tree_on(conn, today)
    above = [peer.id for peer in peers.committees_above(conn)]
    state = (
        digest,
        store.body_of_cell(conn, (peer_id, ""), today),
        sorted(tree.bodies.items()),
        sorted(tree.parents.items()),
        sorted(_placed(conn, tree, peer_id, today).items()),
        tree_matching.stored(conn, peer_id),
        rulings.standing_ids(conn),
        [(received.links(conn, upper), received.rulings(conn, upper)) for upper in above],
    )
    return keys.mac("tree", repr(state).encode())


def _placed(conn: Connection, tree: Tree, peer_id: str, today: date) -> dict[str, tuple[str, date]]:
    """Maps each of a peer's cells to its current Party body and the date it joined that body."""
    placed = {}
    for (_, cell_id), periods in cell_periods(conn, peer_id).items():
        if period := period_on(periods, today):
            body = tree.bodies[period.body_id]
            heir = tree.heir(period.body_id)
            if tree.bodies[heir].exists_on(today):
                placed[cell_id] = heir, body.until or period.since
    return placed


def _answer(
    conn: Connection,
    keys: Keyring,
    actor: Actor,
    peer_id: str,
    claim: tree_protocol.Claim,
    nonce: str,
) -> tree_protocol.TreeAbove:
    store.lock_tree(conn)
    today = actor.today
    tree = store.tree_on(conn, today)
    paired = tree.heir(store.body_of_cell(conn, (peer_id, ""), today))
    placed = _placed(conn, tree, peer_id, today)
    homes = {body_id for cell_id, (body_id, _) in placed.items() if cell_id in claim.cells}
    matches = match_bodies(tree, paired, _above(tree, {paired, *homes}), claim.bodies, peer_id)
    new = {
        cell_id: matches.homes[claimed]
        for cell_id, claimed in claim.cells.items()
        if cell_id not in placed and matches.homes[claimed] != paired
    }
    # A peer that keeps inventing cells cannot fill the table.
    if len(placed) + len(new) > 2 * MAX_CELLS:
        raise BadInput("register_full", most=MAX_CELLS)
    placed |= _place(conn, actor, tree, peer_id, new)
    cells = {
        cell_id: tree_protocol.Placement(body=at[0], since=at[1])
        for cell_id, at in placed.items()
        if cell_id in claim.cells
    }
    tree_matching.remember(conn, peer_id, claim, matches, actor.now)
    shown = _shown(tree, {paired, *(at.body for at in cells.values())}, claim, matches)
    bodies = _describe(conn, tree, shown, today)
    return tree_protocol.TreeAbove(
        receiver=peer_id,
        nonce=nonce,
        version=_version(conn, keys, peer_id, claim.digest(), today),
        paired=paired,
        stand_in=matches.stand_in,
        joined={claimed: local for claimed, local in matches.joined.items() if local in shown},
        bodies=bodies,
        cells=cells,
        rulings=binding_rulings(conn, tree, {id_ for body in bodies for id_ in body.bound_by}),
    )


def _place(
    conn: Connection, actor: Actor, tree: Tree, peer_id: str, new: Mapping[str, str]
) -> dict[str, tuple[str, date]]:
    """Assigns a peer's newly listed cells to Party bodies; past sessions keep their former body."""
    if not new:
        return {}
    peer = peers.peer_by_id(conn, peer_id)
    with_sessions = cells_with_sessions(conn, peer_id)
    assert peer is not None
    by_body = defaultdict[str, list[str]](list)
    placed = {}
    for cell_id, body_id in new.items():
        placed[cell_id] = body_id, actor.today if cell_id in with_sessions else ALWAYS
        store.place_cell(conn, (peer_id, cell_id), *placed[cell_id])
        by_body[body_id].append(cell_id)
    for body_id, cells in by_body.items():
        words = {"count": len(cells), "peer": peer.name, "body": tree.bodies[body_id].name}
        actor.audit(conn, "tree.claimed", subject := say("tree_sync.placed", **words))
        if with_sessions.intersection(cells):
            staff = staff_of(conn, STAFF, [body_id, peer.body_id or tree.root])
            params = {"committee": peer.name, "subject": subject}
            notify_accounts(conn, "tree_received", staff, params, actor.now)
    if with_sessions.intersection(new):
        verdicts.mark_undecided_stale(conn, peer_id=peer_id)
    return placed


def _above(tree: Tree, bodies: Collection[str]) -> set[str]:
    return {upper for body_id in bodies for upper in tree.chain(body_id)}


def _shown(tree: Tree, holding: set[str], claim: tree_protocol.Claim, matches: Matches) -> set[str]:
    """Returns the bodies to show a peer: those above its cells, and those it already knows."""
    known = {b.known_as for b in claim.bodies if matches.joined.get(b.id) == b.known_as}
    shown = _above(tree, holding | {tree.heir(body_id) for body_id in known})
    return shown | {body_id for body_id in matches.joined.values() if tree.heir(body_id) in shown}


def _describe(
    conn: Connection, tree: Tree, shown: set[str], today: date
) -> list[tree_protocol.BodyAbove]:
    book = rulings.RuleBook(conn)
    history = TreeHistory(conn)
    described = []
    for body in (tree.bodies[body_id] for body_id in sorted(shown)):
        period = history.parent_period(body.id, today)
        heir = tree.heir(body.id)
        described.append(
            tree_protocol.BodyAbove.from_row(
                body,
                parent=tree.parents.get(body.id, ""),
                moved_on=period.since if period else body.since,
                successor="" if heir == body.id else heir,
                bound_by=bound_by(book, tree.chain(heir)),
            )
        )
    return described


def bound_by(book: rulings.RuleBook, chain: Sequence[str]) -> list[str]:
    """Returns the Party bodies whose rulings bind a body, highest first.

    `chain` is that body followed by its ancestors.
    """
    above = book.binding_of(chain)
    return [*(above.bound_by if above else ()), *reversed(chain)]


def binding_rulings(conn: Connection, tree: Tree, bodies: Collection[str]) -> list[BindingRuling]:
    """Returns the rule settings that these Party bodies impose, including withdrawn ones.

    They include those received from higher committees.
    """
    passed_on = [
        BindingRuling.from_row(row, body=row.remote_id)
        for above in peers.committees_above(conn)
        for row in received.rulings(conn, above.id)
        if row.remote_id in bodies
    ]
    return passed_on + _own(conn, tree, bodies)


def _own(conn: Connection, tree: Tree, bodies: Collection[str]) -> list[BindingRuling]:
    """Returns the binding rulings entered here for these Party bodies, even ended or withdrawn.

    Each lasts until the body's next unwithdrawn ruling on that rule.
    """
    reasons = rulings.withdrawal_reasons(conn)
    binding = []
    following: dict[tuple[str, str], date] = {}
    in_order = sorted(rulings.rulings_of(conn, bodies), key=lambda row: row.effective_from)
    for row in reversed(in_order):
        if row.binding:
            binding.append(
                BindingRuling.from_row(
                    row,
                    body=row.body_id,
                    body_name=tree.bodies[row.body_id].name,
                    until=following.get((row.body_id, row.key)),
                    source=rulings.cited(row),
                    withdrawn=reasons.get(row.id),
                )
            )
        if row.id not in reasons:
            following[row.body_id, row.key] = row.effective_from
    return binding

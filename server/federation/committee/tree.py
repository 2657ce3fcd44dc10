"""Places a peer's cells in our Party hierarchy, and sends it the bodies and rulings above."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from datetime import date
from typing import NamedTuple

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


class _CellPlacement(NamedTuple):
    body_id: str
    since: date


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
    """Requires unique ids, parents listed before their children, and cells in listed bodies."""
    listed_ids = {""}  # the parent of a top body
    for body in claim.bodies:
        if body.id in listed_ids or body.parent not in listed_ids:
            raise BadInput("tree_claim_unfit")
        listed_ids.add(body.id)
    if not listed_ids.issuperset(claim.cells.values()):
        raise BadInput("tree_claim_unfit")


def _version(conn: Connection, keys: Keyring, peer_id: str, digest: str, today: date) -> str:
    """Returns a hash of the hierarchy and rulings for a peer, to tell if its copy is current.

    Unlike a counter, it also detects a restore.
    """
    tree = store.tree_on(conn, today)
    upper_ids = [peer.id for peer in peers.committees_above(conn)]
    placements = _current_placements(conn, tree, peer_id, today)
    # The hash covers the `repr`, so placements are plain tuples: a class name would change it.
    state = (
        digest,
        store.body_of_cell(conn, (peer_id, ""), today),
        sorted(tree.bodies.items()),
        sorted(tree.parents.items()),
        sorted((cell_id, tuple(placement)) for cell_id, placement in placements.items()),
        tree_matching.stored(conn, peer_id),
        rulings.standing_ids(conn),
        [
            (received.links(conn, upper_id), received.rulings(conn, upper_id))
            for upper_id in upper_ids
        ],
    )
    return keys.mac("tree", repr(state).encode())


def _current_placements(
    conn: Connection, tree: Tree, peer_id: str, today: date
) -> dict[str, _CellPlacement]:
    """Maps each of a peer's cells to its current Party body and the date it joined that body."""
    placements = {}
    for (_, cell_id), periods in cell_periods(conn, peer_id).items():
        if period := period_on(periods, today):
            body = tree.bodies[period.body_id]
            heir = tree.heir(period.body_id)
            if tree.bodies[heir].exists_on(today):
                placements[cell_id] = _CellPlacement(heir, body.until or period.since)
    return placements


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
    paired_id = tree.heir(store.body_of_cell(conn, (peer_id, ""), today))
    placements = _current_placements(conn, tree, peer_id, today)
    home_ids = {body_id for cell_id, (body_id, _) in placements.items() if cell_id in claim.cells}
    matches = match_bodies(
        tree, paired_id, _with_ancestors(tree, {paired_id, *home_ids}), claim.bodies, peer_id
    )
    new_homes = {
        cell_id: matches.homes[claimed_id]
        for cell_id, claimed_id in claim.cells.items()
        if cell_id not in placements and matches.homes[claimed_id] != paired_id
    }
    # A peer that keeps inventing cells cannot fill the table.
    if len(placements) + len(new_homes) > 2 * MAX_CELLS:
        raise BadInput("register_full", most=MAX_CELLS)
    placements |= _place_new_cells(conn, actor, tree, peer_id, new_homes)
    cells = {
        cell_id: tree_protocol.Placement(body=placement.body_id, since=placement.since)
        for cell_id, placement in placements.items()
        if cell_id in claim.cells
    }
    tree_matching.remember(conn, peer_id, claim, matches, actor.now)
    shown_ids = _bodies_to_show(
        tree, {paired_id, *(placement.body for placement in cells.values())}, claim, matches
    )
    bodies = _describe_bodies(conn, tree, shown_ids, today)
    return tree_protocol.TreeAbove(
        receiver=peer_id,
        nonce=nonce,
        version=_version(conn, keys, peer_id, claim.digest(), today),
        paired=paired_id,
        stand_in=matches.stand_in,
        joined={
            claimed_id: local_id
            for claimed_id, local_id in matches.joined.items()
            if local_id in shown_ids
        },
        bodies=bodies,
        cells=cells,
        rulings=binding_rulings(conn, tree, {id_ for body in bodies for id_ in body.bound_by}),
    )


def _place_new_cells(
    conn: Connection, actor: Actor, tree: Tree, peer_id: str, new_homes: Mapping[str, str]
) -> dict[str, _CellPlacement]:
    """Assigns a peer's newly listed cells to Party bodies; past sessions keep their former body."""
    if not new_homes:
        return {}
    peer = peers.peer_by_id(conn, peer_id)
    cells_that_met = cells_with_sessions(conn, peer_id)
    assert peer is not None
    cells_by_body = defaultdict[str, list[str]](list)
    placements = {}
    for cell_id, body_id in new_homes.items():
        since = actor.today if cell_id in cells_that_met else ALWAYS
        placements[cell_id] = _CellPlacement(body_id, since)
        store.place_cell(conn, (peer_id, cell_id), body_id, since)
        cells_by_body[body_id].append(cell_id)
    for body_id, cells in cells_by_body.items():
        subject = say(
            "tree_sync.placed", count=len(cells), peer=peer.name, body=tree.bodies[body_id].name
        )
        actor.audit(conn, "tree.claimed", subject)
        if cells_that_met.intersection(cells):
            staff = staff_of(conn, STAFF, [body_id, peer.body_id or tree.root])
            params = {"committee": peer.name, "subject": subject}
            notify_accounts(conn, "tree_received", staff, params, actor.now)
    if cells_that_met.intersection(new_homes):
        verdicts.mark_undecided_stale(conn, peer_id=peer_id)
    return placements


def _with_ancestors(tree: Tree, bodies: Collection[str]) -> set[str]:
    return {upper for body_id in bodies for upper in tree.chain(body_id)}


def _bodies_to_show(
    tree: Tree, home_ids: set[str], claim: tree_protocol.Claim, matches: Matches
) -> set[str]:
    """Returns the bodies to show a peer: those above its cells, and those it already knows."""
    known_ids = {
        body.known_as for body in claim.bodies if matches.joined.get(body.id) == body.known_as
    }
    shown_ids = _with_ancestors(tree, home_ids | {tree.heir(body_id) for body_id in known_ids})
    return shown_ids | {
        body_id for body_id in matches.joined.values() if tree.heir(body_id) in shown_ids
    }


def _describe_bodies(
    conn: Connection, tree: Tree, body_ids: set[str], today: date
) -> list[tree_protocol.BodyAbove]:
    book = rulings.RuleBook(conn)
    history = TreeHistory(conn)
    descriptions = []
    for body in (tree.bodies[body_id] for body_id in sorted(body_ids)):
        period = history.parent_period(body.id, today)
        heir = tree.heir(body.id)
        descriptions.append(
            tree_protocol.BodyAbove.from_row(
                body,
                parent=tree.parents.get(body.id, ""),
                moved_on=period.since if period else body.since,
                successor="" if heir == body.id else heir,
                bound_by=bound_by(book, tree.chain(heir)),
            )
        )
    return descriptions


def bound_by(book: rulings.RuleBook, chain: Sequence[str]) -> list[str]:
    """Returns the Party bodies whose rulings bind a body, highest first.

    `chain` is that body followed by its ancestors.
    """
    upper_binding = book.binding_of(chain)
    return [*(upper_binding.bound_by if upper_binding else ()), *reversed(chain)]


def binding_rulings(conn: Connection, tree: Tree, bodies: Collection[str]) -> list[BindingRuling]:
    """Returns the rule settings that these Party bodies impose, including withdrawn ones.

    They include those received from higher committees.
    """
    received_rulings = [
        BindingRuling.from_row(row, body=row.remote_id)
        for committee in peers.committees_above(conn)
        for row in received.rulings(conn, committee.id)
        if row.remote_id in bodies
    ]
    return received_rulings + _own_binding_rulings(conn, tree, bodies)


def _own_binding_rulings(
    conn: Connection, tree: Tree, bodies: Collection[str]
) -> list[BindingRuling]:
    """Returns the binding rulings entered here for these Party bodies, even ended or withdrawn.

    Each lasts until the body's next unwithdrawn ruling on that rule.
    """
    reasons = rulings.withdrawal_reasons(conn)
    results = []
    next_start_dates: dict[tuple[str, str], date] = {}
    oldest_first = sorted(rulings.rulings_of(conn, bodies), key=lambda row: row.effective_from)
    for row in reversed(oldest_first):
        if row.binding:
            results.append(
                BindingRuling.from_row(
                    row,
                    body=row.body_id,
                    body_name=tree.bodies[row.body_id].name,
                    until=next_start_dates.get((row.body_id, row.key)),
                    source=rulings.cited(row),
                    withdrawn=reasons.get(row.id),
                )
            )
        if row.id not in reasons:
            next_start_dates[row.body_id, row.key] = row.effective_from
    return results

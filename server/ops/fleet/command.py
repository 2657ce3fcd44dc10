"""`chibo pair`: pairs installations and shows their health from the command line."""

import asyncio
import json
import sys
from argparse import Namespace
from collections.abc import Sequence
from contextlib import closing
from datetime import timedelta
from typing import Any

from server.accounts.identity.installation import register_installation
from server.accounts.people.lists.places import body_key
from server.base.errors import BadInput
from server.base.keys import fingerprint, normalise_typed_code
from server.base.machine import format_size
from server.base.names import title_order
from server.base.terminal import for_operator
from server.base.texts import say
from server.base.times import date_vi, hour_vi, to_text
from server.base.tree import Tree
from server.base.user_text import one_line
from server.config import Config
from server.federation.peers import pairing
from server.federation.peers.reporting import CommitteeChoice, set_committee
from server.federation.protocol.models import SeenKeyBody
from server.ops.fleet.overview import PeerHealth, fleet_health
from server.store.bodies.tree import tree_on
from server.store.caller import Actor
from server.store.composition import build_core
from server.store.core import CoreServices
from server.store.database import Connection, Database
from server.store.federation import peers
from server.store.schema import require_current
from server.store.tables.federation import PeerRow
from voting.signing import from_base64url

NEEDS_ATTENTION = 3  # exit status; 1 is a refusal and 2 a wrong argument
_QUOTED_LENGTH = 80  # characters of a wrong fingerprint that the error message repeats
Row = dict[str, Any]


class _Operator(Actor):
    """The command-line user, who has no account. Audit entries name the command instead."""

    def audit(
        self, conn: Connection, action: str, subject: str = "", about: str | None = None
    ) -> None:
        super().audit(conn, action, say("pair.audited", subject=subject).strip(), about)


def run(config: Config, options: Namespace) -> int:
    with closing(Database(config.database_url)) as database:
        database.write_blocking(require_current)
    services = build_core(config)
    with closing(services.database):
        return asyncio.run(run_action(services, options))


async def run_action(services: CoreServices, options: Namespace) -> int:
    database = services.database
    actor = _Operator(None, services.clock(), services.new_id, command=True)
    await database.write(register_installation, services.config, services.keys, actor.now)
    own_key = {"fingerprint": fingerprint(services.keys.seal.public.spki)}
    match options.action:
        case "health":
            return await _show_health(services, options.json)
        case "fingerprint":
            rows = [own_key]
        case "code":
            codes = await database.write(_issue_codes, actor, options)
            rows = [{**code, "url": services.config.public_url, **own_key} for code in codes]
        case "join":
            rows = await _join(services, actor, options)
        case "confirm":
            fingerprints = [*options.fingerprints, *_fingerprints_from_file(options)]
            ids = await database.write(_confirm, actor, fingerprints, options)
            rows = await database.read(_peer_rows, actor, ids)
        case _:
            rows = await database.read(_peer_rows, actor, None)
    _print(rows, options.json)
    return 0


def _print(rows: Sequence[Row], as_json: bool) -> None:
    """Prints rows as JSON or tab-separated lines, sanitising names from other installations."""
    if as_json:
        print(json.dumps(rows, ensure_ascii=False, indent=1))
        return
    for row in rows:
        cells = (for_operator(v) if isinstance(v, str) else str(v) for v in row.values())
        print("\t".join(one_line(cell) or "-" for cell in cells))


def _find_body(tree: Tree, query: str) -> str:
    """Returns the id of the Party body with this id, code or name. Raises BadInput."""
    bodies = [tree.bodies[body_id] for body_id in (tree.root, *tree.parents)]
    term = one_line(query)
    for matches in (
        [body.id for body in bodies if body.id == term],
        [body.id for body in bodies if body.code == term != ""],
        [body.id for body in bodies if body.name == term],
        [body.id for body in bodies if body_key(body.name) == body_key(term)],
    ):
        if len(matches) > 1:
            raise BadInput("pair_body_ambiguous", name=query)
        if matches:
            return matches[0]
    raise BadInput("pair_body_unknown", name=query)


def _bodies_for_codes(conn: Connection, tree: Tree, options: Namespace) -> list[str]:
    """Returns the ids of the bodies that get a pairing code. A code for no body has an empty id."""
    named_ids = [_find_body(tree, name) for name in options.body or ()]
    if not options.all:
        return named_ids or [""]
    paired_ids = {row.body_id for row in peers.peers(conn) if row.confirmed_at}
    unpaired_ids = [child for child in tree.children(tree.root) if child not in paired_ids]
    if not unpaired_ids:
        raise BadInput("pair_no_bodies")
    return sorted(unpaired_ids, key=lambda body_id: title_order(tree.bodies[body_id].name))


def _issue_codes(conn: Connection, actor: Actor, options: Namespace) -> list[Row]:
    tree = tree_on(conn, actor.today)
    body_ids = _bodies_for_codes(conn, tree, options)
    expires_at = actor.now + (timedelta(hours=options.hours or 0) or pairing.CODE_TTL)
    return [
        {
            "code": pairing.issue_code(conn, actor, body_id, expires_at),
            "expires_at": to_text(expires_at),
            "body_code": tree.bodies[body_id].code if body_id else "",
            "body": tree.bodies[body_id].name if body_id else "",
        }
        for body_id in dict.fromkeys(body_ids)
    ]


async def _join(services: CoreServices, actor: Actor, options: Namespace) -> list[Row]:
    if options.fingerprint is None and (options.body or options.all):
        raise BadInput("pair_body_unconfirmed")
    if options.body:  # before the code is used up
        _find_body(await services.database.read(tree_on, actor.today), options.body)
    peer_id = await pairing.join(services, actor, options.url, options.code)
    if options.fingerprint is not None:
        await services.database.write(_confirm, actor, [options.fingerprint], options, peer_id)
    own_fingerprint = fingerprint(services.keys.seal.public.spki)
    print(for_operator(say("pair.joined", fingerprint=own_fingerprint)), file=sys.stderr)
    return await services.database.read(_peer_rows, actor, [peer_id])


def _fingerprints_from_file(options: Namespace) -> list[str]:
    text = options.file.read_text("utf-8-sig", "replace") if options.file else ""
    return [line for line in text.splitlines() if line.strip()]


def _confirm(
    conn: Connection,
    actor: Actor,
    fingerprints: Sequence[str],
    options: Namespace,
    only_peer_id: str | None = None,
) -> list[str]:
    """Confirms the pairing of installations by their key fingerprints; returns their ids.

    A removed one can be readmitted only on the web page, so an old list cannot bring it back.
    """
    if not fingerprints:
        raise BadInput("pair_no_fingerprint")
    tree = tree_on(conn, actor.today)
    body_name = tree.root if options.all else options.body
    body_id = _find_body(tree, body_name) if body_name else None
    candidates = [row for row in peers.peers(conn) if only_peer_id in (None, row.id)]
    keys = [(normalise_typed_code(_fingerprint(row)), row) for row in candidates]
    confirmed_ids = []
    for text in fingerprints:
        typed_key = normalise_typed_code(text)
        matches = [row for key, row in keys if key == typed_key]
        if len(matches) != 1:
            raise BadInput("pair_fingerprint", fingerprint=one_line(text)[:_QUOTED_LENGTH])
        [peer] = matches
        if peer.removed_at:
            raise BadInput("pair_removed", name=one_line(peer.name))
        request = SeenKeyBody(fingerprint=typed_key, body_id=body_id, level=options.level)
        pairing.confirm(conn, actor, peer.id, request)
        if body_id:
            _require_body(conn, actor, peer.id, body_id, tree.root)
        confirmed_ids.append(peer.id)
    return confirmed_ids


def _require_body(conn: Connection, actor: Actor, peer_id: str, body_id: str, root: str) -> None:
    """Ties a paired installation to the Party body named in the command, or raises BadInput.

    A committee that countersigns logs becomes the one to which that body's cells report. A lower
    installation must already be paired under that body.
    """
    row = peers.peer_by_id(conn, peer_id)
    assert row is not None
    if row.kind == "committee" and row.witness:
        set_committee(conn, actor, body_id, CommitteeChoice(committee_id=peer_id))
    elif row.kind == "committee" or (row.body_id or root) != body_id:
        raise BadInput("pair_other_body", name=one_line(row.name))


def _fingerprint(row: PeerRow) -> str:
    return fingerprint(from_base64url(row.spki))


def _pairing_state(row: PeerRow) -> str:
    if row.removed_at:
        return "removed"
    return "confirmed" if row.confirmed_at else "waiting"


def _peer_rows(conn: Connection, actor: Actor, peer_ids: Sequence[str] | None) -> list[Row]:
    bodies = tree_on(conn, actor.today).bodies
    return [
        {
            "state": _pairing_state(row),
            "kind": row.kind,
            "fingerprint": _fingerprint(row),
            "url": row.url,
            "name": row.name,
            "body": bodies[row.body_id].name if row.body_id in bodies else "",
        }
        for row in peers.peers(conn)
        if peer_ids is None or row.id in peer_ids
    ]


async def _show_health(services: CoreServices, as_json: bool) -> int:
    fleet = (await services.database.read(fleet_health, services.clock(), {})).installations
    _print(
        [row.model_dump(mode="json") if as_json else _readable_row(row) for row in fleet], as_json
    )
    return 0 if all(row.state == "good" for row in fleet) else NEEDS_ATTENTION


def _readable_row(peer: PeerHealth) -> Row:
    facts = {
        "seen": peer.seen_at and hour_vi(peer.seen_at),
        "backup": peer.backup_at and hour_vi(peer.backup_at),
        "certificate": peer.certificate_ends and date_vi(peer.certificate_ends),
        "disk": peer.disk_free is not None and format_size(peer.disk_free),
    }
    return {
        "state": peer.state,
        "name": peer.name,
        "release": peer.release,
        **{key: say(f"pair.{key}", value=value) if value else "" for key, value in facts.items()},
        "alarms": ",".join(alarm.code for alarm in peer.alarms),
    }

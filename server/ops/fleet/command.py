"""`chibo pair`: what the administrator's page for peers does, for scripts."""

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
from server.base.fingerprints import fingerprint, normalise_typed_code
from server.base.machine import format_size
from server.base.names import title_order
from server.base.texts import say
from server.base.times import date_vi, hour_vi, to_text
from server.base.tree import Tree
from server.base.user_text import one_line
from server.config import Config
from server.federation.peers import enrolment
from server.federation.peers.reporting import CommitteeChoice, set_committee
from server.federation.protocol.models import SeenKeyBody
from server.ops.fleet.overview import PeerHealth, fleet_health
from server.store.bodies.tree import tree_on
from server.store.caller import Actor
from server.store.composition import build_core
from server.store.core import CoreServices
from server.store.database import Connection, Database
from server.store.federation import peers
from server.store.federation.rows import PeerRow
from server.store.schema import require_current
from voting.signing import from_base64url

NEEDS_ATTENTION = 3  # exit status; 1 is a refusal and 2 a wrong argument
Row = dict[str, Any]


class _Operator(Actor):
    """Whoever runs the command. They have no account, so the audit log says how they came."""

    def audit(self, conn: Connection, action: str, subject: str) -> None:
        super().audit(conn, action, say("pair.audited", subject=subject).strip())


def run(config: Config, options: Namespace) -> int:
    with closing(Database(config.database_url)) as database:
        database.write_blocking(require_current)
    services = build_core(config)
    with closing(services.database):
        return asyncio.run(run_action(services, options))


async def run_action(services: CoreServices, options: Namespace) -> int:
    database, actor = services.database, _Operator(None, services.clock(), services.new_id)
    await database.write(register_installation, services.config, services.keys, actor.now)
    ours = {"fingerprint": fingerprint(services.keys.seal.public.spki)}
    match options.action:
        case "health":
            return await _show_health(services, options.json)
        case "fingerprint":
            rows = [ours]
        case "code":
            codes = await database.write(_issue_codes, actor, options)
            rows = [{**one, "url": services.config.public_url, **ours} for one in codes]
        case "join":
            rows = await _join(services, actor, options)
        case "confirm":
            given = [*options.fingerprints, *_lines(options)]
            ids = await database.write(_confirm, actor, given, options)
            rows = await database.read(_peer_rows, actor, ids)
        case _:
            rows = await database.read(_peer_rows, actor, None)
    _print(rows, options.json)
    return 0


def _print(rows: Sequence[Row], as_json: bool) -> None:
    """A line for each row, with tabs between its fields. A peer chooses its own name."""
    if as_json:
        print(json.dumps(rows, ensure_ascii=False, indent=1))
        return
    for row in rows:
        print("\t".join(one_line(str(value)) or "-" for value in row.values()))


def _find_body(tree: Tree, named: str) -> str:
    """The existing body with this id, code or name. Raises BadInput."""
    existing = [tree.bodies[one] for one in (tree.root, *tree.parents)]
    wanted = one_line(named)
    for found in (
        [one.id for one in existing if one.id == wanted],
        [one.id for one in existing if one.code == wanted != ""],
        [one.id for one in existing if one.name == wanted],
        [one.id for one in existing if body_key(one.name) == body_key(wanted)],
    ):
        if len(found) > 1:
            raise BadInput("pair_body_ambiguous", name=named)
        if found:
            return found[0]
    raise BadInput("pair_body_unknown", name=named)


def _issue_codes(conn: Connection, actor: Actor, options: Namespace) -> list[Row]:
    tree = tree_on(conn, actor.today)
    chosen = [_find_body(tree, one) for one in options.body] if options.body else [""]
    if options.all:
        paired = {row.body_id for row in peers.peers(conn) if row.confirmed_at}
        chosen = [one for one in tree.children(tree.root) if one not in paired]
        chosen.sort(key=lambda one: title_order(tree.bodies[one].name))
        if not chosen:
            raise BadInput("pair_no_bodies")
    expires_at = actor.now + (timedelta(hours=options.hours or 0) or enrolment.CODE_TTL)
    return [
        {
            "code": enrolment.issue_code(conn, actor, one, expires_at),
            "expires_at": to_text(expires_at),
            "body_code": tree.bodies[one].code if one else "",
            "body": tree.bodies[one].name if one else "",
        }
        for one in dict.fromkeys(chosen)
    ]


async def _join(services: CoreServices, actor: Actor, options: Namespace) -> list[Row]:
    if options.fingerprint is None and (options.body or options.all):
        raise BadInput("pair_body_unconfirmed")
    if options.body:  # before the code is used up
        _find_body(await services.database.read(tree_on, actor.today), options.body)
    peer_id = await enrolment.join(services, actor, options.url, options.code)
    if options.fingerprint is not None:
        await services.database.write(_confirm, actor, [options.fingerprint], options, peer_id)
    ours = fingerprint(services.keys.seal.public.spki)
    print(say("pair.joined", fingerprint=ours), file=sys.stderr)
    return await services.database.read(_peer_rows, actor, [peer_id])


def _lines(options: Namespace) -> list[str]:
    text = options.file.read_text("utf-8-sig", "replace") if options.file else ""
    return [line for line in text.splitlines() if line.strip()]


def _confirm(
    conn: Connection,
    actor: Actor,
    given: Sequence[str],
    options: Namespace,
    among: str = "",
) -> list[str]:
    """Confirms the peers with these fingerprints, and returns their ids.

    A removed peer is admitted again only on the page, so that an old list cannot bring it back.
    """
    if not given:
        raise BadInput("pair_no_fingerprint")
    tree = tree_on(conn, actor.today)
    named = tree.root if options.all else options.body
    body_id = _find_body(tree, named) if named else None
    known = [row for row in peers.peers(conn) if among in ("", row.id)]
    keys = [(normalise_typed_code(_fingerprint(row)), row) for row in known]
    confirmed = []
    for one in given:
        typed = normalise_typed_code(one)
        found = [row for key, row in keys if key == typed]
        if len(found) != 1:
            raise BadInput("pair_fingerprint", fingerprint=one_line(one)[:80])
        if found[0].removed_at:
            raise BadInput("pair_removed", name=one_line(found[0].name))
        seen = SeenKeyBody(fingerprint=typed, body_id=body_id, level=options.level)
        enrolment.confirm(conn, actor, found[0].id, seen)
        if body_id:
            _require_body(conn, actor, found[0].id, body_id, tree.root)
        confirmed.append(found[0].id)
    return confirmed


def _require_body(conn: Connection, actor: Actor, peer_id: str, body_id: str, root: str) -> None:
    """Makes the body's cells report to a witness. Any other peer must be paired for the body."""
    row = peers.peer_by_id(conn, peer_id)
    assert row is not None
    if row.kind == "committee" and row.witness:
        set_committee(conn, actor, body_id, CommitteeChoice(committee_id=peer_id))
    elif row.kind == "committee" or (row.body_id or root) != body_id:
        raise BadInput("pair_other_body", name=one_line(row.name))


def _fingerprint(row: PeerRow) -> str:
    return fingerprint(from_base64url(row.spki))


def _peer_rows(conn: Connection, actor: Actor, only: Sequence[str] | None) -> list[Row]:
    bodies = tree_on(conn, actor.today).bodies
    return [
        {
            "state": "removed"
            if row.removed_at
            else "confirmed"
            if row.confirmed_at
            else "waiting",
            "kind": row.kind,
            "fingerprint": _fingerprint(row),
            "url": row.url,
            "name": row.name,
            "body": bodies[row.body_id].name if row.body_id in bodies else "",
        }
        for row in peers.peers(conn)
        if only is None or row.id in only
    ]


async def _show_health(services: CoreServices, as_json: bool) -> int:
    found = (await services.database.read(fleet_health, services.clock(), {})).installations
    _print([one.model_dump(mode="json") if as_json else _in_words(one) for one in found], as_json)
    return 0 if all(one.state == "good" for one in found) else NEEDS_ATTENTION


def _in_words(one: PeerHealth) -> Row:
    told = {
        "seen": one.seen_at and hour_vi(one.seen_at),
        "backup": one.backup_at and hour_vi(one.backup_at),
        "certificate": one.certificate_ends and date_vi(one.certificate_ends),
        "disk": one.disk_free is not None and format_size(one.disk_free),
    }
    return {
        "state": one.state,
        "name": one.name,
        "release": one.release,
        **{key: say(f"pair.{key}", value=value) if value else "" for key, value in told.items()},
        "alarms": ",".join(alarm.code for alarm in one.alarms),
    }

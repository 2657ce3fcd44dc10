"""Creates, renames and deletes bodies. Each function validates, writes and audits."""

from server.accounts.bodies import queries, rules
from server.accounts.bodies.rules import NO_DECISION, Decision
from server.base.errors import Conflict
from server.base.revisions import require_revision, revision_of
from server.base.texts import say
from server.base.tree import Body, Level
from server.store.bodies import administration
from server.store.bodies import tree as store
from server.store.caller import Actor
from server.store.database import Connection


def create_body(
    conn: Connection,
    actor: Actor,
    parent_id: str,
    level: Level,
    name: str,
    code: str = "",
    decision: Decision = NO_DECISION,
) -> str:
    """Creates a Party body and returns its id.

    It exists from the day of the founding `decision`, or else from its parent's start date.
    """
    managed_tree = rules.locked_tree(conn, actor)
    parent = rules.existing_body(managed_tree, parent_id)
    name, code = rules.valid_name(managed_tree.tree, "", parent_id, name, code)
    rules.require_below(name, level, parent.name, parent.level)
    if decision.document:
        rules.require_not_before(decision, parent.since, parent.name)
    body = Body(
        id=actor.new_id(),
        level=level,
        name=name,
        code=code,
        since=max(decision.day, parent.since),
        until=None,
        successor_id="",
        peer_id="",
    )
    store.create_body(conn, body, parent_id)
    subject = say("tree.created", name=name, parent=parent.name)
    rules.record(conn, actor, "created", decision, body.id, subject)
    return body.id


def body_revision(body: Body) -> str:
    return revision_of(body.level, body.name, body.code)


def rename_body(
    conn: Connection,
    actor: Actor,
    body_id: str,
    level: Level,
    name: str,
    code: str,
    decision: Decision = NO_DECISION,
    revision: str | None = None,
) -> None:
    """Changes a Party body's name, level or code.

    The former name is recorded only if an official `decision` is cited.
    """
    managed_tree = rules.locked_tree(conn, actor)
    tree = managed_tree.tree
    body = rules.existing_body(managed_tree, body_id)
    require_revision(revision, body_revision(body))
    parent_id = tree.parents.get(body_id, "")
    name, code = rules.valid_name(tree, body_id, parent_id, name, code)
    if (level, name, code) == (body.level, body.name, body.code):
        return
    if parent_id:
        if (level, code) != (body.level, body.code):
            rules.require_parent_managed(managed_tree, body)
        rules.require_below(name, level, tree.bodies[parent_id].name, tree.bodies[parent_id].level)
    for child in tree.children(body_id):
        rules.require_below(tree.bodies[child].name, tree.bodies[child].level, name, level)
    if decision.document:
        rules.require_latest(conn, decision, body)
    store.change_body(conn, body_id, {"level": level, "name": name, "code": code})
    if name != body.name and body_id != tree.root:
        placements = store.placements_on(conn, actor.today).placed
        queries.set_committee(conn, [key for key in placements if placements[key] == body_id], name)
    before = _describe_body(body.name, body.level, body.code)
    after = _describe_body(name, level, code)
    subject = say("tree.renamed", before=before, after=after)
    if decision.document:
        former = body.name if name != body.name else ""
        rules.record(conn, actor, "renamed", decision, body_id, subject, former_name=former)
    else:
        actor.audit(conn, "tree.renamed", subject)


def _describe_body(name: str, level: Level, code: str) -> str:
    return f"{name} ({', '.join(filter(None, (say(f'body_level.{level}'), code)))})"


def delete_body(conn: Connection, actor: Actor, body_id: str) -> None:
    """Deletes a body that was created by mistake: one to which nothing refers."""
    managed = rules.locked_tree(conn, actor)
    body = rules.existing_body(managed, body_id)
    rules.require_parent_managed(managed, body)
    if administration.body_has_history(conn, body_id):
        raise Conflict("body_in_use", name=body.name)
    administration.delete_body(conn, body_id)
    actor.audit(conn, "tree.deleted", body.name)

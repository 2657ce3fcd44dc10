"""Validation and recording of changes to the tree of Party bodies."""

from dataclasses import dataclass
from datetime import date

from server.accounts.bodies import queries
from server.base.errors import BadInput, Conflict, Forbidden, NotFound
from server.base.names import canonical_spelling
from server.base.texts import say
from server.base.tree import ALWAYS, LEVELS, Body, Level, Tree
from server.base.user_text import one_line
from server.store.bodies.administration import Managed, managed_by
from server.store.bodies.tree import lock_tree
from server.store.caller import Actor
from server.store.database import Connection

PARTY_FOUNDED = date(1930, 2, 3)
MAX_DOCUMENT = 200


@dataclass(frozen=True, slots=True)
class Decision:
    """The day from which a change holds, and the document that decided it."""

    day: date
    document: str


NO_DECISION = Decision(ALWAYS, "")  # for what existed before it was entered


def valid_decision(day: date, document: str, today: date) -> Decision:
    """Validates the date and document of a decision to change the tree of Party bodies.

    Future dates are refused, so today's tree is always the latest.
    """
    document = one_line(document)
    if not PARTY_FOUNDED <= day <= today:
        raise BadInput("tree_day_unfit")
    if not 2 <= len(document) <= MAX_DOCUMENT:
        raise BadInput("tree_document_needed", most=MAX_DOCUMENT)
    return Decision(day, document)


def locked_tree(conn: Connection, actor: Actor) -> Managed:
    """Locks the tree for this transaction and returns the part that the actor manages."""
    lock_tree(conn)
    return managed_by(conn, actor.account_id, actor.today)


def require_existing(managed: Managed, body_id: str) -> None:
    """Raises NotFound unless the actor manages the body, and Conflict if it has ended."""
    if body_id not in managed:
        raise NotFound("body_not_found")
    if body_id not in managed.bodies:
        raise Conflict("body_has_ended", name=managed.tree.bodies[body_id].name)


def existing_body(managed: Managed, body_id: str) -> Body:
    require_existing(managed, body_id)
    return managed.tree.bodies[body_id]


def valid_name(tree: Tree, body_id: str, parent_id: str, name: str, code: str) -> tuple[str, str]:
    """Returns the normalised name, unique among siblings, and code, unique in the tree."""
    name = one_line(name)
    code = one_line(code)
    if not 2 <= len(name) <= 120 or len(code) > 40:
        raise BadInput("body_name_unfit")
    siblings = (tree.bodies[child] for child in tree.children(parent_id) if child != body_id)
    if canonical_spelling(name) in {canonical_spelling(sibling.name) for sibling in siblings}:
        raise Conflict("body_name_taken", name=name)
    other_body_ids = tree.subtree([tree.root]) - {body_id}
    if code and any(tree.bodies[other].code == code for other in other_body_ids):
        raise Conflict("body_code_taken", taken=code)
    return name, code


def require_parent_managed(managed: Managed, body: Body) -> None:
    """Raises Refused unless the administrator also manages the body's parent."""
    if body.id == managed.tree.root:
        raise Conflict("body_is_root", name=body.name)
    if managed.tree.parents[body.id] not in managed:
        raise Forbidden("body_decided_above", name=body.name)


def require_below(name: str, level: Level, parent_name: str, parent_level: Level) -> None:
    """Raises Conflict unless the level is below the parent's. This also rules out cycles."""
    if LEVELS.index(level) <= LEVELS.index(parent_level):
        lower = say(f"body_level.{level}")
        upper = say(f"body_level.{parent_level}")
        raise Conflict("body_level_order", name=name, lower=lower, parent=parent_name, upper=upper)


def require_not_before(decision: Decision, last: date, name: str) -> None:
    if decision.day < last:
        raise Conflict("tree_change_too_early", name=name, day=f"{last:%d/%m/%Y}")


def require_latest(conn: Connection, decision: Decision, body: Body) -> None:
    """Raises Conflict if the decision is dated before the body's last recorded change."""
    require_not_before(decision, queries.last_change_of_body(conn, body.id), body.name)


def record(
    conn: Connection,
    actor: Actor,
    kind: queries.ChangeKind,
    decision: Decision,
    body_id: str,
    subject: str,
    **more: str,
) -> None:
    """Writes the change to the history and to the audit log."""
    actor_id = actor.account_id
    now = actor.now
    change = queries.TreeChange(
        kind=kind,
        day=decision.day,
        document=decision.document,
        body_id=body_id,
        subject=subject,
        entered_by=actor_id,
        entered_at=now,
        **more,
    )
    queries.record(conn, change)
    actor.audit(conn, f"tree.{kind}", with_decision(subject, decision))


def with_decision(subject: str, decision: Decision) -> str:
    if not decision.document:
        return subject
    day = f"{decision.day:%d/%m/%Y}"
    return say("tree.decided", subject=subject, day=day, document=decision.document)

"""Stores the binding rulings that a committee above has sent, and tells people of the changes."""

from collections.abc import Sequence
from dataclasses import replace

from server.accounts.bodies.queries import leaders_and_administrators
from server.accounts.identity.access_grants import notify_accounts
from server.accounts.people.rules_view import format_value
from server.base.texts import say
from server.federation.outbox import Peer
from server.federation.protocol.tree import BindingRuling
from server.store.accounts import rulings
from server.store.bodies import received
from server.store.bodies.tree import tree_on
from server.store.caller import Actor
from server.store.database import Connection
from server.store.tables.bodies import ReceivedRulingRow
from voting.rules import rules_at


def receive_rulings(
    conn: Connection, actor: Actor, to: Peer, sent: Sequence[BindingRuling]
) -> bool:
    """Replaces the stored binding rulings of a committee. Returns whether any changed.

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
    received.replace_rulings(conn, to.id, after.values())
    active = {id_ for id_, row in before.items() if row.withdrawn is None}
    unlisted = say("tree_sync.unlisted")
    ended = [replace(before[id_], withdrawn=unlisted) for id_ in sorted(active - after.keys())]
    for row in (*after.values(), *ended):
        if (row.withdrawn is None) != (row.id in active):
            _announce(conn, actor, row)
    return True


def _announce(conn: Connection, actor: Actor, row: ReceivedRulingRow) -> None:
    """Audits a received or withdrawn ruling, and notifies leaders if this release knows it."""
    rule = next(
        (rule for rule in rules_at(row.effective_from).entries if rule.key == row.key), None
    )
    known = rule and rulings.is_rule_value(row.value) and rule.accepts(rulings.value_of(row))
    words = {
        "body": row.body_name,
        "rule": rule.note_vi if rule else row.key,
        "value": format_value(row.key, rulings.value_of(row))
        if known
        else say("tree_sync.unknown"),
        "day": f"{row.effective_from:%d/%m/%Y}",
        "document": row.source,
        "reason": row.withdrawn or "",
    }
    if row.withdrawn is None:
        actor.audit(conn, "rule.receive", say("people.ruling_audit", **words))
    else:
        actor.audit(conn, "rule.withdraw", say("people.ruling_withdrawn_audit", **words))
    if known and (row.until is None or actor.today < row.until):
        tree, links = tree_on(conn, actor.today), received.links(conn, row.peer_id).values()
        bound = tree.subtree(link.body_id for link in links if row.remote_id in link.bound_by)
        code = "ruling_received" if row.withdrawn is None else "ruling_lifted"
        to = leaders_and_administrators(conn, bound, actor.today)
        notify_accounts(conn, code, to, words, actor.now)

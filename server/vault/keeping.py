"""Loads, changes and describes the retention state of a recording."""

import json
from collections.abc import Iterator
from datetime import date

from server.caller import Actor
from server.http.errors import NotFound
from server.session.log.times import date_vi, from_text, to_text
from server.store import access, accesses, accounts, need_to_know, people, vault
from server.store.database import Connection, RowMapping
from server.store.rulings import rules_on
from server.texts import say
from server.vault.models import Keeping, KeepingBody, Keepings
from server.vault.retention import Deed, Role, Standing, Term, decide, open_acts
from server.verify.destruction import losses, months_after, told
from server.written import one_line

MOST_DUE = 50  # listed at once


def standing(conn: Connection, session_id: str, today: date) -> tuple[Standing, RowMapping]:
    """With its row of `vault.subject`. Raises NotFound."""
    row = vault.subject(conn, session_id)
    if row is None:
        raise NotFound("no_recording")
    reviews = [one["state"] for one in vault.logged(conn, session_id, "report-reviewed")]
    term, accepted = Term.of(rules_on(conn, today)), "accepted" in (row["review"], *reviews)
    done = row["hold"], row["asked"], row["approved"]
    return Standing(term, row["since"], accepted, *done, bool(row["certificate"])), row


def act(conn: Connection, session_id: str, body: KeepingBody, actor: Actor, admin: bool) -> Keeping:
    """Apply a retention action, audit it and notify the others involved. Raises Refused."""
    standing(conn, session_id, actor.today)  # no row for what is no session
    vault.locked(conn, session_id)
    (now, row), account = standing(conn, session_id, actor.today), actor.account_id or ""
    deed, role = deed_of(conn, actor, body), role_of(conn, row, account, admin)
    vault.change(conn, session_id, decide(now, body.act, role, deed, actor.today))
    announce(conn, actor, row, f"recording.{body.act}", f"{row['cell_name']}, {row['title']}", deed)
    return shown(conn, session_id, actor, admin)


def deed_of(conn: Connection, actor: Actor, body: KeepingBody) -> Deed:
    account = actor.account_id or ""
    name, reason = accesses.name_of(conn, account), one_line(body.reason)
    return {"account": account, "name": name, "time": to_text(actor.now), "reason": reason}


def announce(
    conn: Connection, actor: Actor, row: RowMapping, what: str, subject: str, deed: Deed
) -> None:
    """Write to the audit log, and notify the administrators and others who may decide."""
    reason = deed["reason"]
    actor.audit(conn, what, f"{subject}: {reason}" if reason else subject)
    others = {*_keepers(conn, row), *(p["id"] for p in people.holders(conn, "administrator", None))}
    words = {"name": deed["name"], "title": row["title"], "cell": row["cell_name"]}
    words |= {"subject": subject, "reason": reason}
    notice = {"code": what.replace(".", "_"), "params": words, "created_at": actor.now}
    accounts.notify(
        conn,
        [{"id": actor.new_id(), "account_id": to, **notice} for to in others - {deed["account"]}],
    )


def shown(conn: Connection, session_id: str, actor: Actor, admin: bool) -> Keeping:
    now, row = standing(conn, session_id, actor.today)
    return in_words(conn, now, row, actor, admin, _sentences(now, row))


def in_words(
    conn: Connection, now: Standing, row: RowMapping, actor: Actor, admin: bool, said: Iterator[str]
) -> Keeping:
    account = actor.account_id or ""
    states = {
        "destroyed": now.destroyed,
        "held": now.hold,
        "approved": now.approved,
        "asked": now.asked,
        "due": now.obstacle(actor.today) is None,
    }
    return Keeping.model_validate(
        {
            **{name: row[name] for name in ("title", "cell_name")},
            "session_id": row["id"],
            "ended_at": row["since"],
            "kept_until": now.until,
            "state": next((state for state, holds in states.items() if holds), "kept"),
            "sentences": list(said),
            "acts": open_acts(now, role_of(conn, row, account, admin), account, actor.today),
        }
    )


def listed(conn: Connection, actor: Actor) -> Keepings:
    term = Term.of(rules_on(conn, actor.today))
    due = [
        row["id"]
        for row in vault.oldest(conn, MOST_DUE)
        if months_after(row["since"], term.months) <= actor.today
    ]
    found = (shown(conn, one, actor, True) for one in dict.fromkeys((*vault.pending(conn), *due)))
    return Keepings(rule=_rule(term), recordings=[one for one in found if one.state != "kept"])


def role_of(conn: Connection, row: RowMapping, account: str, admin: bool) -> Role:
    return "keeper" if account in _keepers(conn, row) else "administrator" if admin else "reader"


def _keepers(conn: Connection, row: RowMapping) -> set[str]:
    if not row["peer_id"]:
        held = (people.holders(conn, role, row["cell_id"]) for role in access.LEADERS)
        return {one["id"] for holders in held for one in holders}
    assigned = need_to_know.assigned(conn).get((row["peer_id"], row["cell_id"]))
    return set(assigned or need_to_know.officers(conn))


def _sentences(now: Standing, row: RowMapping) -> Iterator[str]:
    for text in (row["certificate"], row["cells_certificate"]):
        if text:
            yield told(json.loads(text))
            yield from losses(json.loads(text))
    if now.destroyed:
        yield say("vault.backups" if row["wiped_at"] else "vault.wiping")
        return
    yield _rule(now.term)
    if now.until and now.term.months:
        yield say("vault.until", day=f"{now.until:%d/%m/%Y}")
    yield from deeds(now)
    if row["waits"]:
        yield row["waits"]


def _rule(term: Term) -> str:
    length = say("vault.months", n=term.months) if term.months else say("vault.no_months")
    source = say("vault.uncertain") if term.uncertain else say("vault.source", source=term.source)
    return f"{length} {source}"


def deeds(now: Standing) -> Iterator[str]:
    for what, deed in (("hold", now.hold), ("asked", now.asked), ("approved", now.approved)):
        if deed:
            yield say(f"vault.{what}", day=date_vi(from_text(deed["time"])), **deed)

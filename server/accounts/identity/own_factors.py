"""Handlers to list, rename and remove a person's own second factors."""

from server.accounts.identity import access_grants, models, sign_in
from server.accounts.identity.factor_steps import account_of, require_may_add_factor
from server.accounts.identity.queries import factors
from server.base.errors import BadInput, Conflict, NotFound
from server.base.model import Done
from server.base.user_text import one_line
from server.http.call import Call
from server.store.accounts import people
from server.store.database import Connection

LONGEST_LABEL = 60


async def list_factors(call: Call) -> models.Factors:
    rows = await call.services.database.read(factors.confirmed, account_of(call))
    return models.Factors(
        factors=[
            models.FactorHeld(id=row.id, kind=row.kind, label=row.label, created_at=row.created_at)
            for row in rows
        ]
    )


async def rename_factor(call: Call[models.FactorLabel]) -> Done:
    label = one_line(call.body.label)
    if not 1 <= len(label) <= LONGEST_LABEL:
        raise BadInput("label_length", most=LONGEST_LABEL)
    renamed = await call.services.database.write(
        factors.rename, account_of(call), call.path["factor_id"], label
    )
    if not renamed:
        raise NotFound
    return Done()


async def remove_factor(call: Call) -> Done:
    """Removes a second factor, unless that would leave only recovery codes."""
    await require_may_add_factor(call)
    await call.services.database.write(_remove, call)
    return Done()


def _remove(conn: Connection, call: Call) -> None:
    account_id, factor_id = account_of(call), call.path["factor_id"]
    confirmed = factors.confirmed(conn, account_id)
    row = next((factor for factor in confirmed if factor.id == factor_id), None)
    if row is None:
        raise NotFound
    usable = {row.id for row in sign_in.usable_factors(conn, account_id) if row.kind != "recovery"}
    if row.kind != "recovery" and not usable - {factor_id}:
        raise Conflict("last_way_in")
    factors.revoke_one(conn, factor_id, call.now)
    words = {"device": row.label}
    access_grants.notify_accounts(conn, f"removed_{row.kind}", [account_id], words, call.now)
    people.write_audit(conn, call.now, account_id, "factor.remove", row.label or row.kind)

"""Handlers that show a Party body's procedural rules and record its decisions on them."""

from datetime import date

from server.accounts.people import rulings
from server.accounts.people.models import RulesInForce, RulingBody, WithdrawalBody
from server.accounts.people.rules_view import rules_in_force
from server.http.call import Call
from server.store.bodies.administration import staff_roles
from server.store.bodies.tree import body_of_cell
from server.store.caller import Principal
from server.store.database import Connection


async def show_own_rules(call: Call) -> RulesInForce:
    return await call.services.database.read(_own_rules, call.principal, call.actor.today)


def _own_rules(conn: Connection, who: Principal, today: date) -> RulesInForce:
    """Returns the rules in force for the caller's cell, or else for the body of their role."""
    if who.cell_id:
        return rules_in_force(conn, today, body_of_cell(conn, ("", who.cell_id), today))
    bodies = (body_id for _, body_id in staff_roles(conn, who.required_account_id))
    return rules_in_force(conn, today, next(bodies, None))


async def show_rules(call: Call) -> RulesInForce:
    """Returns the rules in force for the body in the path, or for the root body."""
    read = call.services.database.read
    return await read(rules_in_force, call.actor.today, call.path.get("body_id"))


async def rule_on(call: Call[RulingBody]) -> RulesInForce:
    body_id = call.path.get("body_id")
    await call.services.database.write(rulings.rule_on, call.actor, call.body, body_id)
    return await show_rules(call)


async def withdraw_ruling(call: Call[WithdrawalBody]) -> RulesInForce:
    arguments = call.path["ruling_id"], call.body.reason, call.path.get("body_id")
    await call.services.database.write(rulings.withdraw, call.actor, *arguments)
    return await show_rules(call)

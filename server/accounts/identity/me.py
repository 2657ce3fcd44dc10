"""The signed-in person's profile (`Me`) and the sign-in cookie."""

from dataclasses import dataclass
from datetime import datetime, timedelta

from starlette.requests import HTTPConnection
from starlette.responses import Response

from server.accounts.identity import models, passwords, recovery_codes
from server.accounts.identity.installation import (
    Countersigner,
    countersigner_of,
    describe_installation,
)
from server.accounts.identity.sign_in import PASSKEY_ALONE, factor_choices, may_unlock_alone
from server.base.errors import NotSignedIn
from server.base.model import Model
from server.base.names import is_generated_number
from server.base.short_names import short_name
from server.base.texts import say
from server.base.times import vietnam_day
from server.http import idle_lock
from server.http.authenticate import cookie_name, csrf_token, factor_lifetime, step_up_lifetime
from server.http.call import Call
from server.http.services import Services
from server.store.accounts import accounts, rulings
from server.store.accounts.sign_ins import LONGEST
from server.store.bodies import administration
from server.store.bodies.tree import tree_on
from server.store.caller import Principal
from server.store.database import Connection


@dataclass(frozen=True, slots=True)
class AccountFacts:
    name: str
    phone: str
    cell_name: str | None
    cells: dict[str, str]
    witness: Countersigner
    factor_lasts: timedelta
    step_up_lasts: timedelta
    factors: list[models.FactorChoice]
    staff_roles: list[models.RoleHeld]
    has_bodies: bool
    passkey_alone: bool
    recovery_codes_due: bool
    has_password: bool
    unlock_alone: bool
    secretary_phone: str | None


def load_account_facts(conn: Connection, principal: Principal, now: datetime) -> AccountFacts:
    account = accounts.by_id(conn, principal.required_account_id)
    if account is None:
        raise NotSignedIn
    cell_ids = {cell_id for _, cell_id in principal.roles if cell_id}
    if principal.cell_id:
        cell_ids.add(principal.cell_id)
    cells = {c: name for c in cell_ids if (name := accounts.cell_name(conn, c)) is not None}
    cell_name = cells.get(principal.cell_id) if principal.cell_id else None
    staff_roles = _staff_roles(conn, principal, now)
    allowed_anywhere = rulings.is_allowed_anywhere(conn, PASSKEY_ALONE)
    return AccountFacts(
        name=account.name,
        phone=account.phone,
        cell_name=cell_name,
        cells=cells,
        witness=countersigner_of(conn, vietnam_day(now), principal.cell_id),
        factor_lasts=factor_lifetime(conn, now),
        step_up_lasts=step_up_lifetime(conn, now),
        factors=factor_choices(conn, account.id),
        staff_roles=staff_roles,
        has_bodies=bool(staff_roles) and administration.has_bodies(conn),
        passkey_alone=allowed_anywhere,
        recovery_codes_due=bool(staff_roles) and recovery_codes.are_due(conn, account.id),
        has_password=account.password_hash != passwords.NO_PASSWORD,
        unlock_alone=allowed_anywhere and may_unlock_alone(conn, account.id, vietnam_day(now)),
        secretary_phone=secretary_phone(conn, principal.cell_id, account.id),
    )


def secretary_phone(conn: Connection, cell_id: str | None, account_id: str) -> str | None:
    """Returns the number of the cell's secretary, or else of a deputy, but never one's own."""
    numbers = accounts.leaders_phones(conn, cell_id, but=account_id) if cell_id else []
    return next((number for number in numbers if not is_generated_number(number)), None)


def _staff_roles(conn: Connection, principal: Principal, now: datetime) -> list[models.RoleHeld]:
    if all(cell_id for _, cell_id in principal.roles):  # as with most members
        return []
    tree = tree_on(conn, vietnam_day(now))
    return [
        models.RoleHeld.model_validate(
            {"role": role, "cell_id": None, "cell_name": None}
            | {"body_id": body_id, "body_name": administration.body_name(conn, body_id)}
            | {"bodies_below": bool(tree.children(tree.heir(body_id or tree.root)))}
        )
        for role, body_id in administration.staff_roles(conn, principal.required_account_id)
    ]


async def build_me(services: Services, principal: Principal, now: datetime) -> models.Me:
    facts = await services.database.read(load_account_facts, principal, now)
    cell_roles: list[models.RoleHeld] = [
        models.RoleHeld.model_validate(
            {"role": role, "cell_id": cell_id, "cell_name": facts.cells.get(cell_id)}
        )
        for role, cell_id in sorted(principal.roles, key=str)
        if cell_id
    ]
    proven = principal.factor_at
    stepped_up = principal.stepped_up_at
    return models.Me(
        account_id=principal.required_account_id,
        member_id=principal.member_id,
        name=facts.name,
        short_name=short_name(facts.name),
        phone=facts.phone,
        cell_id=principal.cell_id,
        cell_name=facts.cell_name,
        roles=sorted(cell_roles + facts.staff_roles, key=lambda entry: entry.role),
        has_bodies=facts.has_bodies,
        locks_when_idle=idle_lock.applies_to(services.config, principal),
        factor_at=proven,
        factor_fresh_until=proven + facts.factor_lasts if proven else None,
        stepped_up_until=stepped_up + facts.step_up_lasts if stepped_up else None,
        factors=facts.factors,
        recovery_codes_due=facts.recovery_codes_due,
        has_password=facts.has_password,
        unlock_alone=facts.unlock_alone,
        secretary_phone=facts.secretary_phone,
        csrf=csrf_token(services.keys, principal.required_sign_in_id),
        installation=describe_installation(services, facts.witness, facts.passkey_alone),
    )


def with_cookie(call: Call, answer: Model, token: str) -> Response:
    """Returns `answer` as a JSON response that sets the sign-in cookie to `token`."""
    response = Response(answer.model_dump_json(by_alias=True), media_type="application/json")
    config = call.services.config
    response.set_cookie(
        cookie_name(config),
        token,
        max_age=int(LONGEST.total_seconds()),
        path="/",
        secure=config.tls,
        httponly=True,
        samesite="lax",
    )
    return response


def without_cookie(call: Call, answer: Model) -> Response:
    response = Response(answer.model_dump_json(by_alias=True), media_type="application/json")
    config = call.services.config
    response.delete_cookie(cookie_name(config), path="/", secure=config.tls, httponly=True)
    return response


def describe_device(request: HTTPConnection) -> str:
    """Returns the browser and operating system from the user agent, for the sign-in list."""
    agent = request.headers.get("user-agent", "")
    systems = {
        "Android": "Android",
        "iPhone": "iPhone",
        "iPad": "iPad",
        "Windows": "Windows",
        "Mac OS": "macOS",
        "Linux": "Linux",
    }
    browsers = {
        "Edg": "Edge",
        "coc_coc": say("device.coc_coc"),
        "Firefox": "Firefox",
        "Chrom": "Chrome",
        "Safari": "Safari",
    }
    browser = next((name for mark, name in browsers.items() if mark in agent), "")
    system = next((name for mark, name in systems.items() if mark in agent), "")
    return ", ".join(part for part in (browser, system) if part) or say("device.other")

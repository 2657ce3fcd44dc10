"""Using a one-time link: an invitation, a reset, a recovery, or the first administrator's."""

from dataclasses import dataclass
from datetime import datetime
from typing import Annotated

from starlette.responses import Response

from server.accounts.identity import (
    back_in,
    consent,
    models,
    passkeys,
    passwords,
    second_person,
    sign_in,
    throttling,
)
from server.accounts.identity.device_keys import revoke_device_keys
from server.accounts.identity.me import describe_device, secretary_phone, with_cookie
from server.accounts.identity.queries import control, factors
from server.accounts.identity.recovery import HOST_RESET
from server.base import passkey_checks
from server.base.errors import BadInput, Conflict, Forbidden, Refused
from server.base.keys import new_id, token_hash
from server.base.names import normalise_name, normalise_phone
from server.base.times import vietnam_day
from server.http.call import Call
from server.http.client_addresses import client_address
from server.store.accounts import accounts, people, permissions, sign_ins
from server.store.caller import Actor
from server.store.database import Connection
from server.store.tables.accounts import OneTimeLinkRow

FIRST_ADMINISTRATOR = "first_administrator"
INVITATION = "invitation"
RECOVERY = "recovery"


@dataclass(frozen=True, slots=True)
class _Chosen:
    """What the holder of a link chose. Name and number count only for the first administrator."""

    password_hash: str
    name: str
    phone: str


async def preview_link(call: Call[models.LinkToken]) -> models.LinkPreview:
    """Says whom a link is for and what it will ask of them, without spending it."""
    try:
        return await call.services.database.read(_preview, call)
    except Refused as error:
        if error.code != "link_unknown":
            raise
        # Opening an old invitation again is ordinary use, which the security log leaves out.
        raise Conflict("link_over") from None


def _preview(conn: Connection, call: Call[models.LinkToken]) -> models.LinkPreview:
    link = _usable_link(conn, call.body.token, call.now)
    account_id = link.account_id or ""
    account = accounts.by_id(conn, account_id)
    memberships = permissions.memberships_by_account(conn, [account_id])[account_id]
    cell_id = memberships[0][1] if memberships else None
    unlock_alone = sign_in.may_lack_password(conn, account_id, call.actor.today)
    choices = sign_in.factor_choices(conn, account_id)
    options = passkey_checks.creation_options(
        passkeys.page_origin(call),
        _challenge(call, link),
        site=call.services.config.name,
        user_id=account_id or link.id,
        user_name=account.phone if account else FIRST_ADMINISTRATOR,
        display_name=account.name if account else FIRST_ADMINISTRATOR,
        held=[row.credential_id for row in factors.passkeys(conn, account_id)],
        discoverable=unlock_alone,
    )
    return models.LinkPreview(
        purpose=link.purpose,
        account_id=account_id,
        name=account.name if account else "",
        phone=account.phone if account else "",
        cell_name=accounts.cell_name(conn, cell_id) if cell_id else None,
        secretary_phone=secretary_phone(conn, cell_id, account_id),
        unlock_alone=unlock_alone,
        card_number=next((one.next_number for one in choices if one.kind == "card"), None),
        passkey=models.PasskeyQuestion(options=options),
    )


async def sign_in_by_link(
    call: Call[models.LinkSignInBody],
) -> Annotated[Response, models.LinkSignIn]:
    """Spends a link and signs its holder in with a new passkey or the code of their card.

    With only a password, the sign-in awaits its second factor. A refusal leaves the link valid.
    """
    body = call.body
    database = call.services.database
    keys = call.services.keys
    link = await database.read(_usable_link, body.token, call.now)
    passkey = _new_passkey(call, link)
    chosen_credentials = await _read_credentials(call, link, body)
    if body.card_code is not None:
        guesses = [throttling.key(keys, throttling.FACTOR, link.account_id or "")]
        await database.write(throttling.count_attempt, guesses, call.now)
    cookie = keys.token()

    def write(conn: Connection) -> tuple[str, models.FactorStep | None]:
        account_id = _spend(
            conn, call, body.token, chosen_credentials, keeps_card=body.card_code is not None
        )
        alone = body.new_password is None
        if alone and not (
            passkey and sign_in.may_lack_password(conn, account_id, call.actor.today)
        ):
            raise BadInput("password_needed")
        device = describe_device(call.request)
        new_sign_in = sign_in.NewSignIn(
            new_id(), account_id, token_hash(cookie), device, passkey_alone=alone
        )
        sign_in.begin(conn, new_sign_in, call.principal.sign_in_id, call.now)
        factor = _take_factor(conn, call, account_id, passkey)
        owner = call.acting_as(account_id)
        if factor is None:
            owner.audit(conn, "sign_in.password")
            return account_id, sign_in.next_step(conn, account_id)
        sign_in.complete(conn, new_sign_in.id, new_sign_in.token_hash, call.now)
        owner.audit(conn, "sign_in.passkey_alone" if alone else f"sign_in.{factor}")
        return account_id, None

    account_id, step = await database.write(write)
    await _after_use(call, link, account_id)
    return with_cookie(call, models.LinkSignIn(step=step), cookie)


def _usable_link(conn: Connection, token: str, now: datetime) -> OneTimeLinkRow:
    """Returns the link with this token. Raises Refused if it cannot be used now."""
    link = accounts.unused_link(conn, token_hash(token), now)
    if link is None:
        raise BadInput("link_unknown")
    _require_still_allowed(conn, link, now)
    return link


def _require_still_allowed(conn: Connection, link: OneTimeLinkRow, now: datetime) -> set[str]:
    """Returns the cells that approved the link. Raises Refused if it waits or was overtaken."""
    account_id = link.account_id or ""
    issuer_id = link.given_by
    if issuer_id and not control.allows(conn, issuer_id, "link", account_id, vietnam_day(now)):
        raise BadInput("link_unknown")  # its issuer, or the account, holds another role by now
    account = accounts.by_id(conn, account_id)
    if account and account.disabled:
        raise BadInput("link_unknown")
    if link.purpose == FIRST_ADMINISTRATOR and accounts.count_administrators(conn):
        raise Conflict("administrator_exists")
    return second_person.require_link_approved(conn, account_id, link.id)


def _challenge(call: Call, link: OneTimeLinkRow) -> bytes:
    """Returns the WebAuthn challenge of a link. It is single-use because the link is."""
    return call.services.keys.mac("link-passkey", link.token_hash.encode()).encode()


def _new_passkey(
    call: Call[models.LinkSignInBody], link: OneTimeLinkRow
) -> passkey_checks.NewPasskey | None:
    if call.body.credential is None:
        return None
    return passkeys.checked_creation(call, call.body.credential, _challenge(call, link))


async def _read_credentials(
    call: Call, link: OneTimeLinkRow, body: models.LinkSignInBody
) -> _Chosen:
    name = normalise_name(body.name or "") or ""
    phone = normalise_phone(body.phone or "") or ""
    if link.purpose == FIRST_ADMINISTRATOR and not (name and phone):
        raise BadInput("name_and_phone_needed")
    if body.new_password is None:
        return _Chosen(passwords.NO_PASSWORD, name, phone)
    account = await call.services.database.read(accounts.by_id, link.account_id or "")
    passwords.check_password_policy(body.new_password, account.phone if account else phone)
    return _Chosen(await passwords.hash_password(body.new_password), name, phone)


def _spend(conn: Connection, call: Call, token: str, chosen: _Chosen, keeps_card: bool) -> str:
    """Consumes the link, sets the password and ends earlier sign-ins. Returns the account's id."""
    now = call.now
    link = accounts.use_link(conn, token_hash(token), now)
    if link is None:
        raise BadInput("link_unknown")
    account_id = link.account_id or ""
    control.lock(conn, account_id)
    agreed = _require_still_allowed(conn, link, now)
    if link.purpose == FIRST_ADMINISTRATOR:
        account_id = _administrator(conn, chosen.name, chosen.phone, now)
    if not keeps_card:
        _end_doubtful_cards(conn, link, now)
    accounts.set_password(conn, account_id, chosen.password_hash)
    sign_ins.revoke_all(conn, account_id, now)
    back_in.after_link(conn, account_id, now)
    if link.given_by:
        consent.after_link(conn, Actor(link.given_by, now, new_id), account_id, agreed)
    call.acting_as(account_id).audit(conn, f"link.{link.purpose}")
    return account_id


def _end_doubtful_cards(conn: Connection, link: OneTimeLinkRow, now: datetime) -> None:
    """An invitation's card, or one from before a recovery, may be in anybody's hands."""
    for row in factors.confirmed(conn, link.account_id or ""):
        is_from_before = link.purpose == RECOVERY and row.created_at <= link.created_at
        if row.kind == "card" and (link.purpose == INVITATION or is_from_before):
            factors.revoke_one(conn, row.id, now)


def _administrator(conn: Connection, name: str, phone: str, now: datetime) -> str:
    phone_holder = people.account_by_phone(conn, phone)
    account_id = str(phone_holder.id) if phone_holder else new_id()
    if phone_holder is None:
        people.create_account(conn, account_id, phone, name, now)
    if ("administrator", None) not in permissions.roles_held(conn, account_id):
        values = {"id": new_id(), "account_id": account_id, "role": "administrator"}
        people.grant_role(conn, {**values, "cell_id": None, "granted_at": now})
    return account_id


def _take_factor(
    conn: Connection,
    call: Call[models.LinkSignInBody],
    account_id: str,
    passkey: passkey_checks.NewPasskey | None,
) -> str | None:
    """Checks the card's code and stores the passkey. Returns the kind of factor that was given."""
    code = call.body.card_code
    if code is not None:
        if not sign_in.use_code(conn, call.services.keys, account_id, "card", code, call.now):
            raise Forbidden("wrong_code").with_message("wrong_card_code")
        if passkey is None:
            return "card"
    if passkey is None:
        return None
    if any(factor.kind != "card" for factor in factors.confirmed(conn, account_id)):
        raise Conflict("link_has_factor")  # a link replaces a password, never a factor in use
    label = describe_device(call.request)
    owner = call.acting_as(account_id)
    passkeys.store_passkey(conn, owner, passkey, label)
    owner.audit(conn, "factor.given_passkey", label)
    return "passkey"


async def _after_use(call: Call, link: OneTimeLinkRow, account_id: str) -> None:
    """Also forgets the owner's failed attempts with the credentials that they had lost."""
    if link.purpose == HOST_RESET:  # a command cannot write to a session's log
        await revoke_device_keys(call.services, account_id, "reset", call.now)
    keys = call.services.keys
    source = client_address(call.request)
    account = await call.services.database.read(accounts.by_id, account_id)
    assert account is not None
    throttle_keys = [
        throttling.key(keys, throttling.SOURCE_ACCOUNT, source, account.phone),
        throttling.key(keys, throttling.SOURCE_ACCOUNT, source, account_id),
        throttling.key(keys, throttling.FACTOR, account_id),
    ]
    await call.services.database.write(throttling.record_success, throttle_keys, call.now)

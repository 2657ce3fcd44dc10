"""Recovery codes: who is asked to write them down, and how a new set replaces the old one."""

from datetime import datetime

from server.accounts.identity import codes, sign_in
from server.accounts.identity.queries import factors
from server.base.keys import Keyring, new_id
from server.store import key_values
from server.store.bodies.administration import staff_roles
from server.store.database import Connection

DECLINED = "codes_declined/"  # prefix of a key, followed by the account's id


def replace(conn: Connection, keys: Keyring, account_id: str, now: datetime) -> list[str]:
    """Revokes the account's recovery codes and returns new ones.

    Only their hashes are stored, under a key that is kept outside the database.
    """
    factors.revoke(conn, account_id, now, "recovery")
    key_values.forget(conn, DECLINED + account_id)
    factor_id = new_id()
    sign_in.add_factor(conn, keys, account_id, factor_id, "recovery", "", now, confirmed=True)
    new_codes = codes.new_recovery_codes()
    hashes = [(new_id(), sign_in.recovery_hash(keys, factor_id, code)) for code in new_codes]
    factors.add_recovery_codes(conn, factor_id, hashes)
    return new_codes


def decline(conn: Connection, account_id: str, now: datetime) -> None:
    key_values.put(conn, DECLINED + account_id, {}, now)


def are_first_of_staff(conn: Connection, account_id: str) -> bool:
    """Returns whether signing in asks this account for codes that replace no earlier ones."""
    has_set = any(factor.kind == "recovery" for factor in factors.confirmed(conn, account_id))
    return bool(staff_roles(conn, account_id)) and not has_set and are_due(conn, account_id)


def are_due(conn: Connection, account_id: str) -> bool:
    """Returns whether the account has no recovery code left, and has not declined new ones.

    A refusal from before the account's oldest second factor no longer counts, as after a reset.
    """
    confirmed_factors = factors.confirmed(conn, account_id)
    usable_kinds = {factor.kind for factor in sign_in.usable_factors(conn, account_id)}
    if not confirmed_factors or "recovery" in usable_kinds:
        return False
    decline_record = key_values.get(conn, DECLINED + account_id)
    if decline_record is None:
        return True
    _, declined_at = decline_record
    return declined_at < confirmed_factors[0].created_at

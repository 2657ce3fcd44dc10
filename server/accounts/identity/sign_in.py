"""The steps of signing in, each one database transaction."""

from dataclasses import asdict, dataclass
from datetime import date, datetime, timedelta

from server.accounts.identity import back_in, codes
from server.accounts.identity.models import FactorChoice, FactorStep
from server.accounts.identity.queries import factors
from server.base.errors import BadInput
from server.base.keys import Keyring
from server.store import revocations
from server.store.accounts import accounts, permissions, sign_ins
from server.store.accounts.rulings import RuleBook
from server.store.bodies.administration import ADMINISTRATORS, staff_roles
from server.store.database import Connection
from server.store.federation import restore_waits
from server.store.tables.accounts import FactorRow

PENDING_SIGN_IN_LASTS = timedelta(minutes=10)  # to give the second factor after the password
PASSKEY_ALONE = "factor.passkey_alone"  # the rule


@dataclass(frozen=True, slots=True)
class NewSignIn:
    id: str
    account_id: str
    token_hash: str
    device: str
    sso_issuer: str = ""
    passkey_alone: bool = False


def begin(conn: Connection, new: NewSignIn, replaces: str | None, now: datetime) -> None:
    """Creates a sign-in that awaits its second factor, and ends the browser's previous one."""
    restore_waits.require_sign_in_allowed(conn, now)
    if replaces:
        sign_ins.supersede(conn, replaces, new.account_id, now)
    sign_ins.create(conn, asdict(new), now, PENDING_SIGN_IN_LASTS)


def may_unlock_alone(conn: Connection, account_id: str, today: date) -> bool:
    """Returns whether every Party body of the account lets a passkey replace the password."""
    book = RuleBook(conn)
    memberships = permissions.memberships_by_account(conn, [account_id])[account_id]
    rule_sets = [book.of_cell(("", cell_id), today) for _, cell_id in memberships]
    for _, body_id in staff_roles(conn, account_id):
        rule_sets.append(book.of_body(body_id, today))
    return bool(rule_sets) and all(rules.flag(PASSKEY_ALONE) for rules in rule_sets)


def may_lack_password(conn: Connection, account_id: str, today: date) -> bool:
    """Staff always have a password, because their recovery codes work only after one."""
    return not staff_roles(conn, account_id) and may_unlock_alone(conn, account_id, today)


def next_step(conn: Connection, account_id: str, *, by_provider: bool = False) -> FactorStep:
    """Only a password, and not single sign-on, lets somebody add their first second factor."""
    roles = {role for role, _ in staff_roles(conn, account_id)}
    return FactorStep(
        name=accounts.name_of(conn, account_id),
        factors=factor_choices(conn, account_id),
        enrol=not by_provider and not factors.confirmed(conn, account_id),
        administrator=any(role in ADMINISTRATORS for role in roles),
        officer="officer" in roles,
        member=bool(permissions.memberships(conn, account_id)),
    )


EASIEST_FIRST = ("passkey", "card", "totp", "recovery")


def factor_choices(conn: Connection, account_id: str) -> list[FactorChoice]:
    """Returns the account's usable kinds of second factor, easiest first.

    Each kind appears once; a phone picks the matching passkey itself.
    """
    choices: dict[str, FactorChoice] = {}
    for row in usable_factors(conn, account_id):
        number = row.counter + 1 if row.kind == "card" else None
        choice = FactorChoice(kind=row.kind, label=row.label, next_number=number)
        choices.setdefault(row.kind, choice)
    return [choices[kind] for kind in EASIEST_FIRST if kind in choices]


def usable_factors(conn: Connection, account_id: str) -> list[FactorRow]:
    """Returns the factors that have a code left, or need none."""
    return [row for row in factors.confirmed(conn, account_id) if _has_more(conn, row)]


def _has_more(conn: Connection, row: FactorRow) -> bool:
    if row.kind == "card":
        return bool(row.counter < codes.CARD_CODES)
    return row.kind != "recovery" or factors.recovery_codes_left(conn, row.id) > 0


def use_code(
    conn: Connection, keys: Keyring, account_id: str, kind: str, code: str, now: datetime
) -> bool:
    """Consumes a one-time code. Returns False if it is wrong or was already used."""
    return any(
        _use(conn, keys, row, code, now)
        for row in factors.confirmed(conn, account_id)
        if row.kind == kind
    )


def _use(conn: Connection, keys: Keyring, row: FactorRow, code: str, now: datetime) -> bool:
    match row.kind:
        case "recovery":
            code_hash = recovery_hash(keys, row.id, code)
            return factors.use_recovery_code(conn, row.id, code_hash, now)
        case "totp":
            counter = codes.totp_counter(secret_of(keys, row), code, now, row.counter)
        case "card":
            counter = codes.card_counter(secret_of(keys, row), code, row.counter)
        case other:
            raise AssertionError(f"a factor of kind {other}")
    if counter is None or not factors.use_counter(conn, row.id, counter):
        return False
    if row.kind == "card":  # an authenticator's codes expire by themselves
        revocations.record_card_code(conn, row.id, counter, now)
    return True


def complete(conn: Connection, sign_in_id: str, token_hash: str, now: datetime) -> None:
    if account_id := sign_ins.account_awaiting_factor(conn, sign_in_id):
        back_in.after_sign_in(conn, account_id, now)
    sign_ins.complete(conn, sign_in_id, token_hash, now)


def clock_is_off(
    conn: Connection, keys: Keyring, account_id: str, code: str, now: datetime
) -> bool:
    """Returns whether a refused code comes from an authenticator app with a wrong clock."""
    apps = [row for row in factors.confirmed(conn, account_id) if row.kind == "totp"]
    if waiting := factors.pending(conn, account_id, "totp"):
        apps.append(waiting)
    return any(codes.clock_is_off(secret_of(keys, row), code, now, row.counter) for row in apps)


def confirm_totp(
    conn: Connection, keys: Keyring, account_id: str, code: str, now: datetime
) -> str | None:
    """Confirms the pending authenticator app; returns its id, or None if the code is wrong.

    The account's earlier app is revoked.
    """
    row = factors.pending(conn, account_id, "totp")
    if row is None:
        raise BadInput("no_pending_totp")
    counter = codes.totp_counter(secret_of(keys, row), code, now, row.counter)
    if counter is None:
        return None
    for old in factors.confirmed(conn, account_id):
        if old.kind == "totp":
            factors.revoke_one(conn, old.id, now)
    return str(row.id) if factors.confirm(conn, row.id, counter, now) else None


def add_factor(
    conn: Connection,
    keys: Keyring,
    account_id: str,
    factor_id: str,
    kind: str,
    secret: str,
    now: datetime,
    *,
    confirmed: bool,
    counter: int = -1,
) -> None:
    values = {
        "id": factor_id,
        "account_id": account_id,
        "kind": kind,
        "secret": keys.encrypt(secret.encode(), f"factor/{factor_id}"),
        "counter": counter,
        "created_at": now,
        "confirmed_at": now if confirmed else None,
    }
    factors.create(conn, values)


def secret_of(keys: Keyring, row: FactorRow) -> str:
    """Decrypts a factor's secret. Raises KeysUnusable if the keys do not match the database."""
    return keys.decrypt(row.secret, f"factor/{row.id}").decode()


def recovery_hash(keys: Keyring, factor_id: str, code: str) -> str:
    return keys.mac("recovery", f"{factor_id}/{codes.normalise_code(code)}".encode())

"""Tables for sign-in, second factors and account recovery."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated, Literal

from sqlalchemy import BigInteger

from server.store.columns import Id, Key, Sql, ref, table
from server.store.tables.accounts import Verification

RecoveryState = Literal["shown", "verified", "approved", "ended"]


@dataclass(frozen=True, slots=True)
class PasskeyRow:
    factor_id: Annotated[str, ref("factor", index=False, primary_key=True)]
    credential_id: Annotated[str, Sql(unique=True)]  # base64url, by the phone
    public_key: bytes  # COSE
    host: str  # the host name to which the passkey is bound
    counter: Annotated[int, Sql(type=BigInteger())]  # signature count; many phones send 0


passkey = table("passkey", PasskeyRow)


@dataclass(frozen=True, slots=True)
class ThrottleRow:
    key: Annotated[str, Sql(80, primary_key=True)]  # hash of source, or of source and account
    failures: int
    last_at: dt.datetime
    blocked_until: dt.datetime | None


throttle = table("throttle", ThrottleRow)


@dataclass(frozen=True, slots=True)
class RecoveryRequestRow:
    """A browser that waits to be let in. It names nobody until a leader types its code."""

    id: Key
    secret_hash: Annotated[str, Sql(64, unique=True)]  # of the secret that only the browser has
    code_hash: Annotated[str, Sql(64, unique=True)]
    device: str
    created_at: dt.datetime
    expires_at: dt.datetime
    state: Annotated[RecoveryState, Sql(10)] = "shown"
    account_id: Id | None = None
    verifier_id: Id | None = None
    verified_by: Annotated[Literal[Verification, ""], Sql(10, default="")] = ""
    verified_at: dt.datetime | None = None


recovery_request = table("recovery_request", RecoveryRequestRow)

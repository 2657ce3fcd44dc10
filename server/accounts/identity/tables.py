"""Tables for sign-in, second factors and account recovery."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated

from sqlalchemy import BigInteger

from server.store.columns import Sql, ref, table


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

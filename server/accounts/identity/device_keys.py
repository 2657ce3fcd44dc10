"""Revokes the device keys of an ended sign-in in every session that has not ended."""

from collections import defaultdict
from datetime import datetime
from typing import Literal

from server.http.services import Services
from server.store.meeting import recoveries
from server.store.meeting import sessions as store


async def revoke_device_keys(
    services: Services,
    account_id: str,
    by: Literal["member", "reset"],
    now: datetime,
    *,
    sign_in_id: str | None = None,
    but: str | None = None,
) -> None:
    """Revokes, in unfinished sessions, the device keys of one sign-in or of all except `but`.

    A reset is also stated in each unfinished session that summons the account's owner.
    """
    rows = await services.database.read(store.device_keys_of, account_id, sign_in_id)
    keys_by_person = defaultdict(set)
    for row in rows:
        if row.sign_in_id != but:
            keys_by_person[row.session_id, row.person].add(row.key_id)
    for (session_id, person), keys in keys_by_person.items():
        await services.session.revoke_keys(session_id, person, keys, by, now)
    if by == "reset":
        for seat in await services.database.read(recoveries.seats_of, [account_id]):
            await services.session.record_recoveries(seat.session_id, now)

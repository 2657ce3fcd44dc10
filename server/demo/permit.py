"""The authorisation to meet online that the demo's committee has sent to its cell."""

from contextlib import closing
from datetime import UTC, datetime, timedelta

from server.base.keys import Keyring
from server.base.times import VIETNAM
from server.config import Config
from server.federation.cell.dispatches import accept_dispatch
from server.store.database import Database
from server.store.federation import dispatches
from server.store.federation.dispatch_envelopes import sign_dispatch


def issue_permit(cell: Config, committee: Config, cell_id: str, officer: str) -> None:
    """Stores the authorisation to meet online at both installations, to save waiting for it."""
    committee_keys, cell_keys = Keyring.open(committee.keys_dir), Keyring.open(cell.keys_dir)
    now = datetime.now(UTC)
    today = now.astimezone(VIETNAM).date()
    envelope = sign_dispatch(
        committee_keys,
        now,
        kind="permit",
        receiver=cell_keys.installation_id,
        cell_id=cell_id,
        issuer=committee.name,
        by=officer,
        title="Cho phép chi bộ họp trực tuyến",
        number=f"{today.year % 100}-CV/ĐU",
        until=today + timedelta(days=335),
    )
    with closing(Database(committee.database_url)) as database:
        database.write_blocking(dispatches.put, cell_keys.installation_id, envelope, now)
    with closing(Database(cell.database_url)) as database:
        database.write_blocking(accept_dispatch, cell_keys, envelope, now)

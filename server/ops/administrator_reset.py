"""`chibo reset-administrator`."""

from server.accounts.identity.host_reset import reset_administrator
from server.base.texts import say
from server.base.times import hour_vi
from server.config import Config
from server.ops.backup.copy_marker import require_original
from server.store.caller import Actor
from server.store.composition import existing_core


def issue_link(config: Config, phone: str | None) -> str:
    """Resets the administrator's account, and returns the link with instructions."""
    with existing_core(config) as services:
        database = services.database
        database.write_blocking(require_original, config)  # `take-over` would end the link
        host = Actor(None, services.clock(), services.new_id, command=True)
        link = database.write_blocking(reset_administrator, config, services.keys, host, phone)
    return say(
        "host_reset.done",
        name=link.account.name,
        phone=link.account.phone,
        until=hour_vi(link.expires_at),
        url=link.url,
    )

"""Tables for health checks, alarms and metrics."""

import datetime as dt
from dataclasses import dataclass
from typing import Any

from server.store.columns import Key, table


# Separate from the `peer` table, because changes to that wake the outbox.
@dataclass(frozen=True, slots=True)
class PeerHealthRow:
    peer_id: Key
    seen_at: dt.datetime  # its last signed request
    reported_at: dt.datetime | None
    report: Any | None


peer_health = table("peer_health", PeerHealthRow)

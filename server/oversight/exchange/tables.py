"""Tables for petitions and dispatches between committees."""

from dataclasses import dataclass

from server.store.columns import Key, table


# Whom a higher committee's dispatch was passed on to.
@dataclass(frozen=True, slots=True)
class ForwardedDispatchRow:
    dispatch_id: Key
    peer_id: Key
    cell_id: Key  # empty: a lower committee


forwarded_dispatch = table("forwarded_dispatch", ForwardedDispatchRow)

"""Records where the committee's own database differs from the signed records."""

from datetime import datetime

from server.federation.queries import own_records as store
from server.store.accounts import accounts
from server.store.database import Connection
from server.store.federation import peers, verdicts
from server.store.tables.oversight import InboxRow


def record_fault(conn: Connection, row: InboxRow, part: store.Part, now: datetime) -> None:
    """Permanently notes a database inconsistency in the dossier, and notifies administrators."""
    if not store.add_fault(conn, row.session_id, part, now):
        return
    verdicts.mark_stale(conn, row.peer_id, row.session_id)
    if part != "access_restored":
        followed = peers.followed_row(conn, row.peer_id, row.session_id)
        params = {"session": followed.title if followed else row.session_id}
        accounts.replace_notices(
            conn, "database_fault", accounts.administrator_ids(conn), params, now
        )

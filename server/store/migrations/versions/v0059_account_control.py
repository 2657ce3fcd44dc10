"""Records which cell membership manages a shared account. Nobody loses access."""

from collections import defaultdict
from typing import Any

import sqlalchemy as sa
from alembic import op

revision = "0059"
down_revision = "0058"

_SHARE_ALL = """
    UPDATE member SET control = 'shares'
    WHERE account_id IN (SELECT account_id FROM member GROUP BY account_id HAVING count(*) > 1)
"""
_ENTRIES = """
    SELECT id, account_id, left_at, "temporary", EXISTS (
        SELECT 1 FROM approval
        WHERE approval.account_id = member.account_id AND approval.cell_id = member.cell_id
        AND approval.kind = 'return' AND state = 'approved' AND decided_at >= member.created_at
    ) AS returned
    FROM member WHERE control = 'shares' ORDER BY created_at, id
"""


def upgrade() -> None:
    op.add_column(
        "member",
        sa.Column("control", sa.String(length=10), server_default="manages", nullable=False),
    )
    op.add_column("member", sa.Column("waiting_account_id", sa.String(length=40), nullable=True))
    op.create_index(op.f("ix_member_waiting_account_id"), "member", ["waiting_account_id"])
    conn = op.get_bind()
    by_account = defaultdict(list)
    conn.execute(sa.text(_SHARE_ALL))
    for entry in conn.execute(sa.text(_ENTRIES)):
        by_account[entry.account_id].append(entry)
    if managing := [{"id": entry.id} for entry in map(_managing, by_account.values()) if entry]:
        conn.execute(sa.text("UPDATE member SET control = 'manages' WHERE id = :id"), managing)


def _managing(entries: list[Any]) -> Any:
    """Picks the membership that manages a shared account, or None if a person has to choose."""
    current = [entry for entry in entries if entry.left_at is None]
    if not current:
        return max(reversed(entries), key=lambda entry: (entry.temporary != "here", entry.left_at))
    permanent = [entry for entry in current if entry.temporary != "here"] or current
    if len(permanent) == 1:
        return permanent[0]
    if returned := [entry for entry in permanent if entry.returned]:
        return returned[-1]
    creator = entries[0]
    return creator if creator in permanent else None

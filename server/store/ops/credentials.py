"""Ends the sign-ins, links and codes of a restored database.

Any of them may have been used or withdrawn after the backup.
"""

from datetime import datetime

from sqlalchemy import Connection, Delete, Update, delete, select, update

from server.store.tables.accounts import app_device, factor, one_time_link, sign_in
from server.store.tables.federation import enrolment_code, proposed_key
from server.store.tables.meeting import room_device
from server.store.tables.messages import message
from server.store.tables.oversight import (
    confirmation_link,
    confirmation_round,
    enrolment_invitation,
)
from server.store.tables.people import opinion_link


def ending_statements(now: datetime) -> list[Update | Delete]:
    links = select(confirmation_link.c.id).union(select(opinion_link.c.id))
    carries_link = message.c.id.in_(links) & (message.c.state == "waiting")
    unused_invitations = update(enrolment_invitation).filter_by(used_at=None, revoked_at=None)
    unexpired_links = update(confirmation_link).where(confirmation_link.c.expires_at > now)
    return [
        delete(message).where(carries_link | message.c.recipient.in_(select(app_device.c.id))),
        update(sign_in).filter_by(revoked_at=None).values(revoked_at=now),
        delete(app_device),
        update(factor).filter_by(confirmed_at=None, revoked_at=None).values(revoked_at=now),
        update(one_time_link).filter_by(used_at=None).values(used_at=now),
        update(room_device).filter_by(ended_at=None).values(ended_at=now),
        delete(enrolment_code).filter_by(used_at=None),
        delete(proposed_key),
        unused_invitations.values(revoked_at=now),
        unexpired_links.values(expires_at=now),
        update(confirmation_round).values(reminders=0, reminded_at=None),  # to send new links
        delete(opinion_link),
    ]


def end_outstanding(conn: Connection, now: datetime) -> None:
    for statement in ending_statements(now):
        conn.execute(statement)

"""A trustee's key part and the messages of the key rounds: encrypted, and erased after use."""

from datetime import datetime

from sqlalchemy import ColumnElement, Connection, delete, select

from server.base.keys import Keyring
from server.secret_ballots.tables import box_secret
from server.store.database import Database
from server.store.rows import insert_if_absent

c = box_secret.c


def _context(box: str, name: str) -> str:
    return f"box/{box}/{name}"


def put(
    conn: Connection, keys: Keyring, session_id: str, box: str, name: str, text: str, now: datetime
) -> str:
    """Encrypts and stores a box's secret unless that name exists. Returns the stored value."""
    encrypted = keys.encrypt(text.encode(), _context(box, name))
    row = {"session_id": session_id, "box": box, "name": name, "encrypted": encrypted}
    insert_if_absent(conn, box_secret, {**row, "stored_at": now})
    return get(conn, keys, box, name) or ""


def get(conn: Connection, keys: Keyring, box: str, name: str) -> str | None:
    encrypted = conn.scalar(select(c.encrypted).where(c.box == box, c.name == name))
    return None if encrypted is None else keys.decrypt(encrypted, _context(box, name)).decode()


def has(conn: Connection, box: str, name: str) -> bool:
    return conn.scalar(select(c.name).where(c.box == box, c.name == name)) is not None


def of_box(conn: Connection, keys: Keyring, box: str) -> dict[str, str]:
    """Returns all decrypted secrets of a ballot box, by name."""
    rows = conn.execute(select(c.name, c.encrypted).where(c.box == box))
    return {name: keys.decrypt(data, _context(box, name)).decode() for name, data in rows}


def drop(conn: Connection, box: str) -> None:
    """Deletes a box's secrets. Call `Database.clear_journal` after the commit."""
    conn.execute(delete(box_secret).where(c.box == box))


async def erase(database: Database, box: str) -> None:
    await _erase(database, c.box == box)


async def erase_older(database: Database, time: datetime) -> None:
    await _erase(database, c.stored_at < time)


async def _erase(database: Database, which: ColumnElement[bool]) -> None:
    if await database.write(lambda conn: conn.execute(delete(box_secret).where(which)).rowcount):
        await database.clear_journal()

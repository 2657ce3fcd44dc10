"""Rotates the signing key (`chibo rotate-key`) or replaces lost keys."""

from contextlib import closing
from datetime import datetime

from server.base.fingerprints import fingerprint
from server.base.keys import rotate
from server.base.times import to_text
from server.config import Config
from server.ops.queries import heartbeats
from server.store.database import Connection, Database
from server.store.meeting import sessions
from server.store.schema import require_current
from voting.signing import from_base64url


class RotationRefused(Exception):
    """The key cannot be changed now. The message says what to do first."""


def rotate_key(config: Config, now: datetime) -> str:
    """Rotates the signing key and returns a summary. Raises RotationRefused or KeysUnusable."""
    with closing(Database(config.database_url)) as database:
        database.write_blocking(_require_idle, now)
    change = rotate(config.keys_dir, to_text(now))
    return (
        f"Đã đổi khóa. Mã đối chiếu cũ: {fingerprint(from_base64url(change.former))}. "
        f"Mã đối chiếu mới: {fingerprint(from_base64url(change.spki))}. "
        "Khởi động lại chibo: các máy đã ghép sẽ được báo, có chữ ký của khóa cũ. "
        "Đọc mã đối chiếu mới cho người quản trị các bên để đối chiếu."
    )


def require_stopped(conn: Connection, now: datetime) -> None:
    require_current(conn)
    if heartbeats.is_server_running(conn, now):
        raise RotationRefused("Hãy dừng chibo trước khi đổi khóa.")


def _require_idle(conn: Connection, now: datetime) -> None:
    require_stopped(conn, now)
    unfinished = sessions.titles(conn, sessions.NOT_ENDED)
    if unfinished:
        names = ", ".join(f"“{title}”" for title in unfinished)
        raise RotationRefused(
            f"Nhật ký của {names} đã nêu khóa hiện nay. Đổi khóa khi không còn buổi nào đã triệu "
            "tập mà chưa kết thúc."
        )

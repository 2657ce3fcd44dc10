"""Rotates the signing key (`chibo rotate-key`) or replaces lost keys."""

from contextlib import closing
from datetime import datetime

from server.base.keys import (
    FILES,
    ROTATIONS,
    Keyring,
    KeysUnusable,
    create_key_files,
    fingerprint,
    rotate,
)
from server.base.texts import say
from server.base.times import to_text
from server.config import Config
from server.ops.queries import heartbeats
from server.ops.security_log import chain
from server.recordings.keys import age_key
from server.store.accounts import accounts, people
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


def replace_lost_keys(config: Config, now: datetime) -> str:
    """Creates new keys and returns the operator's next steps. Raises RotationRefused.

    The installation keeps its id, people and records. Whatever only the old keys could decrypt is
    lost, including every second factor, and a password alone must not be enough to set a new one.
    So the administrator starts again from the link that `chibo serve` prints, and invites the rest.
    """
    database = Database(config.database_url)
    try:
        installation, unfinished = database.write_blocking(_forget, config, now)
    finally:
        database.close()
    age_key.preserve_derived_key(config.keys_dir)
    for name in (*FILES, ROTATIONS):
        (config.keys_dir / name).unlink(missing_ok=True)  # foreign or incomplete
    create_key_files(config.keys_dir, installation)
    keys = Keyring.open(config.keys_dir)
    with closing(Database(config.database_url)) as database:
        database.write_blocking(chain.restart, keys, now)
    print_ = fingerprint(keys.seal.public.spki)
    again = (
        f"Triệu tập lại: {', '.join(unfinished)}; nhật ký đã mở nêu khóa cũ. " if unfinished else ""
    )
    return (
        f"Đã làm khóa mới. Mã đối chiếu: {print_}. Mật khẩu và mã đăng nhập cũ không dùng được "
        "nữa: khởi động lại chibo, người quản trị mở đường dẫn được in ra rồi mời lại từng người. "
        "Ghép lại với cấp trên: bên đó gõ mã đối chiếu nghe đọc. "
        f"{say('vault.lost_keys')} "
        f"{again}Máy đã từng vào họp sẽ báo chữ ký sai cho đến khi xóa dữ liệu của trang này."
    )


def _forget(conn: Connection, config: Config, now: datetime) -> tuple[str, list[str]]:
    """Erases account secrets. Returns the installation id and the unfinished sessions' titles."""
    require_stopped(conn, now)
    row = accounts.installation_row(conn)
    if row is None:
        raise RotationRefused("Cơ sở dữ liệu còn trống: chỉ cần chạy chibo serve.")
    if _key_owner(config) == row.id:
        raise RotationRefused("Khóa vẫn còn đủ. Muốn đổi khóa, hãy chạy: chibo rotate-key")
    accounts.forget_secrets(conn, now)
    people.write_audit(conn, now, None, "keys.replace", "", command=True)
    return str(row.id), sessions.titles(conn, sessions.NOT_ENDED)


def _key_owner(config: Config) -> str:
    """Returns the installation id of the keys on disk, or '' if they are missing or unusable."""
    if not any((config.keys_dir / name).exists() for name in FILES):
        return ""
    try:
        return Keyring.open(config.keys_dir).installation_id
    except (KeysUnusable, ValueError):
        return ""

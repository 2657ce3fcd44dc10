"""Queries about the host for setup and checks: users, permissions, DNS and clock."""

import ctypes
import os
import pwd
import shutil
import socket
import subprocess
import sys
from contextlib import suppress
from pathlib import Path

from signaling.client.localhost import is_local
from signaling.shared.files import children, exists
from voting.translatable import with_english

SERVICE = "chibo"  # the name of the packaged systemd service and of its user
UNITS = Path("/etc/systemd/system"), Path("/usr/lib/systemd/system"), Path("/lib/systemd/system")
UNSYNCHRONISED = 5  # TIME_ERROR of adjtimex(2)


def service_user(data: Path) -> str:
    """Returns the OS user that runs the server: the current user or, when called as root, the
    systemd service's user or the data folder's owner.
    """
    me = pwd.getpwuid(os.geteuid()).pw_name
    if os.geteuid() != 0:
        return me
    with suppress(OSError, KeyError):
        if not has_service():
            return data.owner()
    with suppress(KeyError):
        return pwd.getpwnam(SERVICE).pw_name
    return me


def has_service() -> bool:
    """Returns whether the server's systemd unit is installed on this host."""
    return any(exists(folder / f"{SERVICE}.service") for folder in UNITS)


def start_command() -> str:
    return f"sudo systemctl start {SERVICE}" if has_service() else "chibo serve"


def is_serving(recordings: Path, user: str) -> bool:
    """Returns whether `chibo serve` has processes running for this installation.

    They are recognised by the recording folder in their environment, which no change of port
    alters. The service's capability hides its environment, so its owner `user` is matched instead.
    """
    variable = b"CHIBO_RECORDING_DIR=" + os.fsencode(recordings)
    for process in children(Path("/proc"), "[0-9]*"):
        with suppress(OSError, KeyError):  # the process ended, or is another user's
            if b"\0-P\0-m\0server.cli\0" not in (process / "cmdline").read_bytes():
                continue
            try:
                if variable in (process / "environ").read_bytes().split(b"\0"):
                    return True
            except PermissionError:
                if has_service() and process.owner() == user:
                    return True
    return False


def has_permission(user: str, right: str, path: Path) -> bool:
    """Whether `user` may read ("r"), write ("w") or enter ("x") there.

    Only root can ask for somebody else.
    """
    account = pwd.getpwnam(user)
    if account.pw_uid == os.geteuid():
        return os.access(path, {"r": os.R_OK, "w": os.W_OK, "x": os.X_OK}[right])
    return not subprocess.run(
        ["test", f"-{right}", path.absolute()],
        cwd="/",
        user=account.pw_uid,
        group=account.pw_gid,
        extra_groups=os.getgrouplist(user, account.pw_gid),
    ).returncode


def resolve_host(host: str) -> list[str]:
    """Returns a host name's IP addresses, or an empty list if it does not resolve."""
    try:
        addresses = socket.getaddrinfo(host, None, type=socket.SOCK_STREAM)
    except OSError:
        return []
    return list(dict.fromkeys(str(info[4][0]) for info in addresses))


def has_local_address(addresses: list[str]) -> bool:
    return any(is_local(address) for address in addresses)


def is_clock_synchronised() -> bool:
    """Whether the clock is synchronised, e.g. by NTP. Assumed outside Linux."""
    if not sys.platform.startswith("linux"):
        return True
    request = ctypes.create_string_buffer(1024)  # larger than struct timex; zeros mean read-only
    return int(ctypes.CDLL(None).adjtimex(request)) != UNSYNCHRONISED


def media_buffer() -> int:
    """Returns the kernel's limit on socket receive buffers (rmem_max), in bytes."""
    with suppress(OSError, ValueError):
        return int(Path("/proc/sys/net/core/rmem_max").read_text())
    return sys.maxsize


def share_file_system(one: Path, other: Path) -> bool:
    return one.stat().st_dev == other.stat().st_dev


def free_bytes(folder: Path) -> int:
    """Returns the free disk space at a folder, which need not exist yet."""
    existing = next(path for path in (folder, *folder.parents) if exists(path))
    return shutil.disk_usage(existing).free


def format_size(count: int) -> str:
    """Formats a byte count as gigabytes with a decimal comma, in English a point."""
    size = f"{count / 1024**3:.1f} GB"
    return with_english(size.replace(".", ","), size)


def format_file_size(count: int) -> str:
    """Like `format_size`, but in megabytes below one gigabyte."""
    if count >= 1024**3:
        return format_size(count)
    size = f"{count / 1024**2:.1f} MB"
    return with_english(size.replace(".", ","), size)

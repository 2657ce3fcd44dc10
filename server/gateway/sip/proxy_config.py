"""Kamailio's configuration and command line, derived from the settings."""

import json
import os
import shutil
from collections.abc import Sequence
from pathlib import Path
from string import Template

from server.base.settings.gateway import GatewaySettings

PROXY_FOLDER = "kamailio"  # in the data folder
FILE = "kamailio.cfg"


class _Template(Template):
    delimiter = "@"  # Kamailio's own variables begin with $


def find_kamailio() -> str | None:
    return shutil.which("kamailio") or shutil.which("kamailio", path="/usr/local/sbin:/usr/sbin")


def proxy_command(folder: Path) -> tuple[str, ...]:
    """Returns the command that runs Kamailio in the foreground."""
    program = find_kamailio() or "kamailio"
    options = ("-DD", "-E", "--atexit=no", "-A", "CONFINED")
    return (program, *options, "-f", str(folder / FILE), "-Y", str(folder))


def write_proxy_config(settings: GatewaySettings, folder: Path, copies: Sequence[str] = ()) -> Path:
    """Writes Kamailio's files, which hold no secret, and returns the main one.

    Confined, it reads certificate and key from `copies`; started by hand, from their own files.
    """
    folder.mkdir(parents=True, exist_ok=True)
    lines = [
        f"listen={transport}:{settings.host}:{port} advertise {settings.public_ip}:{port}"
        for transport, port in settings.listeners.items()
    ]
    if settings.tls_cert:
        lines.append("#!define WITH_TLS")
        _replace(folder / "kamailio-tls.cfg", _tls_config(settings.tls_cert, settings.tls_key))
    if copies:
        _replace(folder / "kamailio-tls-confined.cfg", _tls_config(*copies))
    text = _Template(Path(__file__).with_name(FILE).read_text("utf-8")).substitute(
        listen="\n".join(lines),
        host=settings.host,
        port=settings.port,
        proxy_port=settings.proxy_port,
        stack_port=settings.stack_port,
        from_exchange=" || ".join(f"src_ip == {net}" for net in settings.exchanges) or "0",
    )
    _replace(folder / FILE, text)
    return folder / FILE


def _tls_config(*files: Path | str | None) -> str:
    cert, key = (json.dumps(str(file), ensure_ascii=False) for file in files)
    return f"[server:default]\nmethod = TLSv1.2+\ncertificate = {cert}\nprivate_key = {key}\n"


def _replace(path: Path, text: str) -> None:
    path.unlink(missing_ok=True)  # root may have written it, and must not follow a link
    with path.open("x", encoding="utf-8") as file:
        os.fchmod(file.fileno(), 0o644)
        file.write(text)

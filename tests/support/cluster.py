"""The example proxy configurations for LiveKit, on loopback."""

import os
import re
from pathlib import Path

from tests.support.authority import Authority
from tests.support.ports import free_port

HOSTS = Path(__file__).parents[2] / "server/packaging/hosts"


def caddy_command(folder: Path, front: int, app: str, engine: str) -> list[str]:
    certificate, key = Authority(folder).issue("localhost")
    site = f"https://localhost:{front} {{\nbind 127.0.0.1\ntls {certificate} {key}"
    text = (HOSTS.parent / "Caddyfile").read_text("utf-8").replace("hop.example.vn {", site)
    text = text.partition("hop.example.vn:80")[0]
    text = text.replace("127.0.0.1:8000", app).replace("127.0.0.1:7880", engine)
    (file := folder / "Caddyfile").write_text("{\nadmin off\nauto_https off\n}\n" + text)
    return ["caddy", "run", "--config", str(file)]


def nginx_command(folder: Path, ports: dict[str, int]) -> list[str]:
    """Adapts the example. `ports` replaces its addresses, such as `10.0.0.21:7880`."""
    certificate, key = Authority(folder).issue("localhost")
    text = (HOSTS / "nginx.conf").read_text("utf-8")
    text = re.sub(
        r"10\.0\.0\.\d+:\d+|(?<=listen )(\[::\]:)?(80|443)",
        lambda match: f"127.0.0.1:{ports.get(match[0]) or free_port()}",
        text,
    )
    text = re.sub(r"\S+fullchain.pem", str(certificate), re.sub(r"\S+privkey.pem", str(key), text))
    text = text.replace("allow 10.0.0.11", "allow 127.0.0.1")
    for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"):
        text += f"{kind}_temp_path {folder}/{kind};"
    file = folder / "nginx.conf"
    file.write_text(
        f"{'user root;' if os.geteuid() == 0 else ''} daemon off; master_process off;"
        f"pid {folder}/nginx.pid; events {{}} http {{ access_log off; {text} }}"
    )
    return ["nginx", "-e", "stderr", "-c", str(file)]

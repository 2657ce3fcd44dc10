"""The example proxy configurations, on loopback.

Only addresses, certificates and paths are replaced, so that a test sees the examples' own faults.
"""

import os
import re
from pathlib import Path

from tests.support.authority import Authority
from tests.support.ports import free_port
from tests.support.shipped import PACKAGING

HOSTS = PACKAGING / "hosts"


def confine_caddyfile(caddyfile: str, folder: Path) -> str:
    """Moves Caddy's home into `folder`, and keeps Caddy off the ports 80 and 2019."""
    assert "\n\tadmin " in caddyfile, "Caddy would listen on localhost:2019"
    text = caddyfile.replace("\n\tadmin ", "\n\tauto_https off\n\tadmin ")
    return text.replace("/var/lib/caddy", str(folder))


def caddy_command(folder: Path, front: int, app: str, engine: str) -> list[str]:
    certificate, key = Authority(folder).issue("localhost")
    site = f"https://localhost:{front} {{\nbind 127.0.0.1\ntls {certificate} {key}"
    text = (PACKAGING / "Caddyfile").read_text("utf-8").replace("hop.example.vn {", site)
    text = text.partition("hop.example.vn:80")[0]
    text = text.replace("127.0.0.1:8000", app).replace("127.0.0.1:7880", engine)
    (file := folder / "Caddyfile").write_text(confine_caddyfile(text, folder))
    return ["caddy", "run", "--config", str(file)]


def nginx_command(
    folder: Path, ports: dict[str, int], example: Path = HOSTS / "nginx.conf"
) -> list[str]:
    """Adapts an example. `ports` replaces its addresses, such as `10.0.0.21:7880`.

    As in Debian's main file, the access log is on unless the example says otherwise.
    """
    certificate, key = Authority(folder).issue("localhost")
    text = re.sub(
        r"(10|127)\.0\.0\.\d+:\d+|(?<=listen )(\[::\]:)?(80|443)",
        lambda match: f"127.0.0.1:{ports.get(match[0]) or free_port()}",
        example.read_text("utf-8"),
    )
    text = re.sub(r"\S+fullchain.pem", str(certificate), re.sub(r"\S+privkey.pem", str(key), text))
    text = text.replace("allow 10.0.0.11", "allow 127.0.0.1")
    text = text.replace("/var/log/nginx", str(folder))
    for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"):
        text += f"{kind}_temp_path {folder}/{kind};"
    file = folder / "nginx.conf"
    file.write_text(
        f"{'user root;' if os.geteuid() == 0 else ''} daemon off; master_process off;"
        f"pid {folder}/nginx.pid; error_log stderr; events {{}}"
        f"http {{ access_log {folder}/access.log; {text} }}"
    )
    return ["nginx", "-e", "stderr", "-c", str(file)]

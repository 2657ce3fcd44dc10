"""The example nginx and Caddy configurations, each in front of a running installation."""

import os
import re
import signal
import ssl
import subprocess
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from dataclasses import dataclass
from pathlib import Path
from unittest import mock

import httpx
import pytest

from server.base.sizes import MB
from server.cli import main
from server.ops.supervisor import bind_errno
from tests.server.ops.serving import ROOT, SOON, serve
from tests.support.authority import Authority
from tests.support.cluster import confine_caddyfile
from tests.support.databases import with_schema
from tests.support.ports import free_port
from tests.support.waiting import until_blocking

EXAMPLES = ROOT / "server/packaging"
PAPERS = "/api/sessions/any/documents"


@dataclass(frozen=True)
class Site:
    """The ports and files of an installation that a test will put behind a reverse proxy."""

    folder: Path
    front: int  # the proxy's port
    plain: int  # its port without TLS
    app: int
    media: int
    certificate: Path
    key: Path

    @property
    def url(self) -> str:
        return f"https://localhost:{self.front}"

    @property
    def settings(self) -> Path:
        return self.folder / "chibo.env"

    def adapted(self, example: str, changes: dict[str, str]) -> Path:
        """Writes a copy of an example proxy config with this site's values; returns its path."""
        text = (EXAMPLES / example).read_text("utf-8")
        changes = changes | {
            "127.0.0.1:8000": f"127.0.0.1:{self.app}",
            "127.0.0.1:7880": f"127.0.0.1:{self.media}",
        }
        for old, new in changes.items():
            assert old in text, f"{example} has no {old}"
            text = text.replace(old, new)
        file = self.folder / example
        file.write_text(text)
        return file


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    folder = tmp_path_factory.mktemp("site")
    files = Authority(folder).issue("localhost")
    site = Site(folder, free_port(), free_port(), free_port(), free_port(), *files)
    site.settings.write_text(
        f"CHIBO_PUBLIC_URL={site.url}\nCHIBO_TRUSTED_PROXIES=127.0.0.1\n"
        f"CHIBO_DATA={folder}/data\nCHIBO_PORT={site.app}\nCHIBO_MEDIA_PORT={site.media}\n"
    )
    with_schema(f"sqlite:///{folder}/data/chibo.db")
    process = serve(
        folder,
        CHIBO_SETTINGS=str(site.settings),
        CHIBO_PORT=str(site.app),
        CHIBO_MEDIA_PORT=str(site.media),
    )
    assert process.stdout is not None
    first = process.stdout.readline()
    assert f"cổng {site.front}. Nếu có nginx hoặc Caddy phía trước thì khởi động nó" in first
    yield site
    process.send_signal(signal.SIGTERM)
    assert process.wait(SOON) == 0


@contextmanager
def running(site: Site, *command: str, **env: str) -> Iterator[None]:
    with (site.folder / f"{command[0]}.log").open("w") as log:
        process = subprocess.Popen(command, env=os.environ | env, stdout=log, stderr=log)
    try:
        until_blocking(lambda: process.poll() is not None or bind_errno("127.0.0.1", site.front))
        assert process.poll() is None, Path(log.name).read_text()
        yield
    finally:
        process.terminate()
        process.wait(SOON)


def nginx(site: Site) -> AbstractContextManager[None]:
    changes = {
        "listen 80;": f"listen 127.0.0.1:{site.plain};",
        "/var/log/nginx": str(site.folder),
        "listen [::]:80;": "",
        "listen 443 ssl": f"listen 127.0.0.1:{site.front} ssl",
        "listen [::]:443 ssl http2;": "",
        "server_name hop.example.vn": "server_name localhost",
        "/etc/letsencrypt/live/hop.example.vn/fullchain.pem": str(site.certificate),
        "/etc/letsencrypt/live/hop.example.vn/privkey.pem": str(site.key),
    }
    example = site.adapted("nginx.conf", changes)
    places = "".join(
        f"{kind}_temp_path {site.folder}/{kind};"
        for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
    )
    whole = site.folder / "whole.conf"
    whole.write_text(
        f"{'user root;' if os.geteuid() == 0 else ''} daemon off; pid {site.folder}/nginx.pid;"
        f"events {{}} http {{ access_log {site.folder}/access.log; {places} include {example}; }}"
    )
    return running(site, "nginx", "-e", "stderr", "-c", str(whole))


def caddy(site: Site) -> AbstractContextManager[None]:
    own = (
        f"https://localhost:{site.front} {{\n\tbind 127.0.0.1\n\ttls {site.certificate} {site.key}"
    )
    plain = f"http://localhost:{site.plain} {{\n\tbind 127.0.0.1"
    changes = {"hop.example.vn { # yours": own, "hop.example.vn:80 {": plain}
    example = site.adapted("Caddyfile", changes)
    example.write_text(confine_caddyfile(example.read_text(), site.folder))
    home = {name: str(site.folder) for name in ("HOME", "XDG_DATA_HOME", "XDG_CONFIG_HOME")}
    return running(site, "caddy", "run", "--adapter", "caddyfile", "--config", str(example), **home)


@pytest.mark.parametrize("proxy", [nginx, caddy])
@pytest.mark.needs("nginx", "caddy")
def test_example_proxy_configs_pass_media_and_uploads_and_hide_metrics(
    site: Site,
    proxy: Callable[[Site], AbstractContextManager[None]],
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    # `main` puts the settings into the environment, where later tests would find them.
    with mock.patch.dict(os.environ), monkeypatch.context() as patch, proxy(site):
        for name in [key for key in os.environ if key.startswith(("CHIBO_", "LIVEKIT_"))]:
            patch.delenv(name)
        assert main(["check", "--settings", str(site.settings)]) == 0
        output = capsys.readouterr().out
        assert f"nghe lại được tiếng của mình qua wss://localhost:{site.front}" in output
        assert "Chứng thư còn 89 ngày" in output
        patch.setenv("CHIBO_LANG", "en")
        assert main(["check", "--settings", str(site.settings)]) == 0
        output = capsys.readouterr().out
        assert f"Ready: {site.url}\n  A test joined a session" in output
        assert not re.search("[À-ưẠ-ỹ]", output), output
        trusted = ssl.create_default_context(cafile=site.folder / "root.pem")
        with httpx.Client(base_url=site.url, verify=trusted, timeout=SOON) as browser:
            # The application, not the proxy, refuses an oversized upload, with a readable message.
            answer = browser.post(PAPERS, content=b"x" * 51 * MB)
            assert (answer.status_code, "50 MB" in answer.text) == (413, True)
            assert browser.get("/metrics").status_code == 401
            browser.get("/xac-nhan/the-members-token")
            for path, status in (("/", 3), ("/api/me", 4), ("/rtc/validate", 4)):
                policies = browser.get(path).headers.get_list("Strict-Transport-Security")
                assert set(policies) == {"max-age=31536000"}
                answer = browser.get(f"http://localhost:{site.plain}{path}")
                assert answer.status_code // 100 == status
        trusted.maximum_version = ssl.TLSVersion.TLSv1_2
        assert httpx.get(f"{site.url}/healthz", verify=trusted, timeout=SOON).is_success
        trusted.set_ciphers("AES:!AESGCM")
        with pytest.raises(httpx.ConnectError):
            httpx.get(site.url, verify=trusted, timeout=SOON)
        token = {"Authorization": f"Bearer {(site.folder / 'data/keys/metrics.key').read_text()}"}
        for port in (site.app, site.media):
            assert httpx.get(f"http://127.0.0.1:{port}/metrics").status_code == 401
            assert httpx.get(f"http://127.0.0.1:{port}/metrics", headers=token).status_code == 200
    assert not any("the-members-token" in log.read_text() for log in site.folder.glob("*.log"))

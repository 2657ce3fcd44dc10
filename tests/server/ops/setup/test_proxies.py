"""The examples for nginx and Caddy, each in front of a running installation."""

import os
import signal
import ssl
import subprocess
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from dataclasses import dataclass
from pathlib import Path

import httpx
import pytest

from server.cli import main
from server.ops.supervisor import bind_errno
from tests.server.ops.serving import ROOT, SOON, serve
from tests.support.authority import Authority
from tests.support.ports import free_port
from tests.support.waiting import until_blocking

EXAMPLES = ROOT / "server/packaging"
PAPERS = "/api/sessions/any/documents"
MB = 1024 * 1024


@dataclass(frozen=True)
class Site:
    """An installation behind a proxy that is not there yet."""

    folder: Path
    front: int  # the proxy's port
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
        """The example with this site's names. Each must be in it."""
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
    made = Site(folder, free_port(), free_port(), free_port(), *files)
    made.settings.write_text(
        f"CHIBO_PUBLIC_URL={made.url}\nCHIBO_TRUSTED_PROXIES=127.0.0.1\n"
        f"CHIBO_DATA={folder}/data\nCHIBO_PORT={made.app}\nCHIBO_MEDIA_PORT={made.media}\n"
    )
    process = serve(
        folder,
        CHIBO_SETTINGS=str(made.settings),
        CHIBO_PORT=str(made.app),
        CHIBO_MEDIA_PORT=str(made.media),
    )
    assert process.stdout is not None
    first = process.stdout.readline()
    assert f"cổng {made.front}. Nếu có nginx hoặc Caddy phía trước thì khởi động nó" in first
    yield made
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
        "listen 80;": f"listen 127.0.0.1:{free_port()};",
        "listen [::]:80;": "",
        "listen 443 ssl": f"listen 127.0.0.1:{site.front} ssl",
        "listen [::]:443 ssl http2;": "",
        "server_name hop.example.vn": "server_name localhost",
        "/etc/letsencrypt/live/hop.example.vn/fullchain.pem": str(site.certificate),
        "/etc/letsencrypt/live/hop.example.vn/privkey.pem": str(site.key),
    }
    example = site.adapted("nginx.conf", changes)
    places = "".join(
        f"{each}_temp_path {site.folder}/{each};"
        for each in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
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
    example = site.adapted("Caddyfile", {"hop.example.vn { # yours": own})
    example.write_text("{\n\tadmin off\n\tauto_https off\n}\n" + example.read_text())
    home = {name: str(site.folder) for name in ("HOME", "XDG_DATA_HOME", "XDG_CONFIG_HOME")}
    return running(site, "caddy", "run", "--adapter", "caddyfile", "--config", str(example), **home)


@pytest.mark.parametrize("proxy", [nginx, caddy])
@pytest.mark.needs("nginx", "caddy")
def test_browsers_get_all_they_need_through_the_proxy(
    site: Site,
    proxy: Callable[[Site], AbstractContextManager[None]],
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    with monkeypatch.context() as patch, proxy(site):
        for name in [each for each in os.environ if each.startswith(("CHIBO_", "LIVEKIT_"))]:
            patch.delenv(name)
        assert main(["check", "--settings", str(site.settings)]) == 0
        said = capsys.readouterr().out
        assert f"nghe lại được tiếng của mình qua wss://localhost:{site.front}" in said
        assert "Chứng thư còn 89 ngày" in said
        trusted = ssl.create_default_context(cafile=site.folder / "root.pem")
        with httpx.Client(base_url=site.url, verify=trusted, timeout=SOON) as browser:
            # What is too large is said by the application, in words that people understand.
            answer = browser.post(PAPERS, content=b"x" * 51 * MB)
            assert (answer.status_code, "50 MB" in answer.text) == (413, True)
            # Who comes through the proxy is not taken for this machine.
            assert browser.get("/metrics").status_code == 401
            browser.get("/xac-nhan/the-members-token")
        assert httpx.get(f"http://127.0.0.1:{site.app}/metrics").status_code == 200
    assert not any("the-members-token" in one.read_text() for one in site.folder.glob("*.log"))

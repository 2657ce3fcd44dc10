"""Tests the dependency audit with real pip-audit and npm against fake advisory databases."""

import json
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest

from server.packaging import audit

pytestmark = pytest.mark.needs("npm")
AFFECTED = {
    "package": {"name": "sample", "ecosystem": "PyPI"},
    "ranges": [{"type": "ECOSYSTEM", "events": [{"introduced": "0"}, {"fixed": "2.0"}]}],
}
OSV = {"vulns": [{"id": "TEST-1", "summary": "A flaw", "affected": [AFFECTED]}]}
NPM = {"id": 1, "title": "TEST-2", "url": "", "severity": "low", "vulnerable_versions": "<2"}


class Database(BaseHTTPRequestHandler):
    """A fake vulnerability database whose behaviour is chosen by the first path segment."""

    def do_POST(self) -> None:
        self.rfile.read(int(self.headers.get("content-length", 0)))
        behaviour = self.path.split("/")[1]
        if behaviour == "cut":
            return
        flawed = OSV if self.path.endswith("query") else {"sample": [NPM]}
        body = {"clean": "{}", "flawed": json.dumps(flawed)}.get(behaviour, "<html>Sign in</html>")
        self.send_response(404 if self.command == "GET" or behaviour == "absent" else 200)
        self.end_headers()
        self.wfile.write(body.encode())

    do_GET = do_POST


@pytest.mark.parametrize(
    ("python", "web", "status", "words"),
    [
        ("clean", "clean", 0, ["Python libraries: no published", "Web libraries: no published"]),
        ("flawed", "flawed", 1, ["sample 1.0: TEST-1, fixed in 2.0", "sample <2: TEST-2"]),
        ("cut", "clean", 2, ["Python libraries: NOT CHECKED"]),
        ("absent", "cut", 2, ["Python libraries: NOT CHECKED", "Web libraries: NOT CHECKED"]),
        ("page", "page", 2, ["Python libraries: NOT CHECKED", "Web libraries: NOT CHECKED"]),
    ],
)
def test_audit_passes_only_if_python_and_npm_vulnerability_lookups_are_clean(
    python, web, status, words, tmp_path, monkeypatch, capsys
) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.setenv("npm_config_offline", "true")
    Path("requirements.txt").write_text(f"sample==1.0 --hash=sha256:{'0' * 64}\n")
    Path("web").mkdir()
    project = {"name": "web", "version": "1.0.0", "dependencies": {"sample": "1.0.0"}}
    sample = {"version": "1.0.0", "resolved": "https://mirror.invalid/sample-1.0.0.tgz"}
    locked = {"": project, "node_modules/sample": sample}
    Path("web/package.json").write_text(json.dumps(project))
    Path("web/package-lock.json").write_text(json.dumps({"lockfileVersion": 3, "packages": locked}))
    with ThreadingHTTPServer(("127.0.0.1", 0), Database) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        url = f"http://127.0.0.1:{server.server_port}"
        ended = audit.main([f"--osv-url={url}/{python}/query", f"--npm-registry={url}/{web}/"])
        server.shutdown()
    printed = capsys.readouterr().out
    assert (ended, [sentence for sentence in words if sentence not in printed]) == (status, [])
    assert package_urls(Path("build/python.cdx.json")) == ["pkg:pypi/sample@1.0"]
    assert package_urls(Path("build/web.cdx.json")) == ["pkg:npm/sample@1.0.0"]
    assert "mirror.invalid" not in Path("build/web.cdx.json").read_text()


def package_urls(file: Path) -> list[str]:
    inventory = json.loads(file.read_text())
    assert inventory["bomFormat"] == "CycloneDX"
    return [component["purl"] for component in inventory["components"]]


def test_inventories_cover_the_real_lock_files_and_a_failure_leaves_none(tmp_path, monkeypatch):
    monkeypatch.chdir(Path(__file__).parents[3])
    assert audit.write_inventories(tmp_path)
    names = {
        url.split("@")[0] for file in tmp_path.glob("*.cdx.json") for url in package_urls(file)
    }
    assert names >= {"pkg:pypi/av", "pkg:pypi/future", "pkg:pypi/sippy", "pkg:npm/svelte"}

    monkeypatch.chdir(tmp_path)
    assert not audit.write_inventories(tmp_path)
    assert not list(tmp_path.glob("*.cdx.json"))

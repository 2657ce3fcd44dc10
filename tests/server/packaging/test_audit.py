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
    project = {"dependencies": {"sample": "1.0.0"}}
    locked = {"": project, "node_modules/sample": {"version": "1.0.0"}}
    Path("web/package.json").write_text(json.dumps(project))
    Path("web/package-lock.json").write_text(json.dumps({"lockfileVersion": 3, "packages": locked}))
    with ThreadingHTTPServer(("127.0.0.1", 0), Database) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        url = f"http://127.0.0.1:{server.server_port}"
        ended = audit.main([f"--osv-url={url}/{python}/query", f"--npm-registry={url}/{web}/"])
        server.shutdown()
    printed = capsys.readouterr().out
    assert (ended, [sentence for sentence in words if sentence not in printed]) == (status, [])

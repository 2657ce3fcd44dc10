"""The set-up gives uv the user's settings for pip."""

import hashlib
import os
import shutil
import subprocess
import sys
import zipfile
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread

import pip
import pytest

from server.packaging import install_libraries

LISTING = """\
:env:.index-url='https://env.example/simple'
download.proxy='http://not-for-installing'
global.cert='/office/root.pem'
global.extra-index-url='\\nhttps://a.example\\nhttps://b.example'
global.index-url='https://file.example/simple'
install.proxy='http://proxy.example:3128'
"""


def test_pip_settings_reach_uv_unless_it_has_its_own():
    settings = install_libraries.pip_settings(LISTING)
    env = install_libraries.uv_environment(settings, {})
    assert env["UV_INDEX_URL"] == "https://env.example/simple"
    assert env["UV_EXTRA_INDEX_URL"] == "https://a.example https://b.example"
    assert env["HTTPS_PROXY"] == "http://proxy.example:3128"
    assert env["SSL_CERT_FILE"] == "/office/root.pem"
    assert (
        install_libraries.uv_environment(settings, {"UV_INDEX_URL": "own"})["UV_INDEX_URL"] == "own"
    )


@pytest.fixture
def index(tmp_path):
    """A package index on loopback, and the hash of its only library."""
    (wheel := tmp_path / "index/sample/sample-1-py3-none-any.whl").parent.mkdir(parents=True)
    files = {
        "METADATA": "Metadata-Version: 2.1\nName: sample\nVersion: 1\n",
        "WHEEL": "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n",
        "RECORD": "",
    }
    with zipfile.ZipFile(wheel, "w") as archive:
        for name, text in files.items():
            archive.writestr(f"sample-1.dist-info/{name}", text)
    handler = partial(SimpleHTTPRequestHandler, directory=tmp_path / "index")
    with ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
        Thread(target=server.serve_forever).start()
        yield (
            f"http://127.0.0.1:{server.server_port}",
            hashlib.sha256(wheel.read_bytes()).hexdigest(),
        )
        server.shutdown()


@pytest.mark.parametrize(("right_hash", "installers"), [(True, ["uv"]), (False, [])])
def test_libraries_come_from_the_users_index_by_hash(tmp_path, index, right_hash, installers):
    url, digest = index
    (tmp_path / "lock").write_text(f"sample==1 --hash=sha256:{digest if right_hash else '0' * 64}")
    subprocess.run([sys.executable, "-m", "venv", "--without-pip", tmp_path / "env"], check=True)
    (libraries,) = tmp_path.glob("env/lib/*/site-packages")
    (libraries / "pip").symlink_to(Path(pip.__file__).parent)
    (uv_record,) = Path(pip.__file__).parents[1].glob("uv-*.dist-info")  # the index has no uv
    (libraries / uv_record.name).symlink_to(uv_record)
    (tmp_path / "env/bin/uv").symlink_to(install_libraries.BIN / "uv")
    env = {"HOME": str(tmp_path), "PIP_INDEX_URL": url, "PIP_CONFIG_FILE": os.devnull}
    env |= {"PIP_QUIET": "1", "HTTPS_PROXY": url}  # no request leaves this machine
    done = subprocess.run(
        [tmp_path / "env/bin/python", "-I", install_libraries.__file__, tmp_path / "lock"], env=env
    )
    assert (done.returncode == 0) == right_hash
    assert [file.read_text().strip() for file in libraries.glob("sample*/INSTALLER")] == installers


def test_checkout_with_a_vietnamese_path_is_found_in_any_locale(tmp_path, monkeypatch):
    (root := tmp_path / "Tài liệu").mkdir()
    (root / "sample.py").write_text("print('found')")
    monkeypatch.setattr(install_libraries, "ROOT", root)
    monkeypatch.setattr(install_libraries, "BIN", tmp_path)
    monkeypatch.setattr("sysconfig.get_path", lambda name: tmp_path)
    install_libraries.link_checkout()
    command = [sys.executable, "-c", "import site; site.addsitedir('.'); import sample"]
    assert subprocess.check_output(command, cwd=tmp_path, env={"LC_ALL": "C"}) == b"found\n"


@pytest.mark.needs("make")
def test_make_refuses_the_environment_of_another_checkout(tmp_path):
    shutil.copy(install_libraries.ROOT / "Makefile", tmp_path)
    (tmp_path / "server").mkdir()
    (tmp_path / ".venv").symlink_to(sys.prefix)
    done = subprocess.run(["make", "--dry-run", "routes"], cwd=tmp_path, capture_output=True)
    assert done.returncode
    assert b"rm -r .venv" in done.stderr

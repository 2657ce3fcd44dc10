"""Tests building the wheel and running it without the source checkout."""

import asyncio
import email
import os
import re
import shutil
import subprocess
import sys
import sysconfig
import venv
from pathlib import Path

import av
import pytest

from server.base.release import VERSION
from server.base.texts import english_file, text_files
from server.demo import once
from server.packaging.wheel import make_pages
from signaling.native import build
from tests.support.ports import free_port

ROOT = Path(__file__).parents[3]
SOURCES = ("index.html", "package-lock.json", "vite.config.ts")
PAGE = "<title>stands for the pages</title>"
VISIT = """
import asyncio, httpx
from server.app import create_app
from server.config import Config
from server.ops.launch import prepare_database, with_secrets
from signaling.sfu import media_path

async def visit(app):
    async with httpx.AsyncClient(transport=httpx.ASGITransport(app), base_url="http://x") as http:
        print((await http.get("/")).text)

config = Config.load(with_secrets({"CHIBO_DATA": "data"}))
print(prepare_database(config))
asyncio.run(visit(create_app(config)))
print("Python" if media_path.media() is None else "native code")
"""


def pip(*arguments: str | Path) -> None:
    subprocess.run([sys.executable, "-m", "pip", "--quiet", *arguments], check=True)


@pytest.fixture
def python(tmp_path: Path) -> Path:
    """The interpreter of a virtual environment with the built wheel and the tests' libraries."""
    source = tmp_path / "source"
    for package in ("server", "signaling", "recording", "voting"):
        left_out = shutil.ignore_patterns("__pycache__", "_media-*")
        shutil.copytree(ROOT / package, source / package, ignore=left_out)
    for folder_name in ("docs", "bench"):
        shutil.copytree(ROOT / folder_name, source / folder_name)
    for file in ("pyproject.toml", "requirements.txt", "README.md", "README.vi.md"):
        shutil.copy(ROOT / file, source)
    pages_built(source / "web")
    pip("wheel", "--no-deps", "--no-build-isolation", "--wheel-dir", tmp_path, source)
    shutil.rmtree(source)
    (wheel,) = tmp_path.glob(f"chibo-{VERSION}-*.whl")
    folder = tmp_path / "venv"
    venv.create(folder, symlinks=True)
    place = {"base": str(folder), "platbase": str(folder)}
    libraries = Path(sysconfig.get_path("purelib", "venv", place), "libraries.pth")
    libraries.write_text(sysconfig.get_path("purelib"))
    pip("--python", folder / "bin/python", "install", "--no-deps", "--no-index", wheel)
    return folder / "bin/python"


def pages_built(web: Path) -> None:
    (web / "dist").mkdir(parents=True)
    for name in SOURCES:
        (web / name).touch()
    (web / "dist/index.html").write_text(PAGE)
    (web / "dist/verifier.html.gz").touch()


def test_installed_wheel_includes_data_files_and_manual(python: Path, tmp_path: Path) -> None:
    visit = [python, "-P", "-c", VISIT]
    output = subprocess.run(visit, cwd=tmp_path, check=True, capture_output=True, text=True).stdout
    assert "/mot-lan?dau-tien#" in output  # the database was made, by migrations and texts
    assert PAGE in output
    assert output.split("\n")[-2] == ("Python" if build.missing() else "native code")
    (metadata,) = python.parents[1].glob("lib/*/site-packages/chibo-*.dist-info/METADATA")
    assert "Requires-Dist: httpcore>=" in metadata.read_text("utf-8")  # an indirect dependency
    installed_files = (metadata.parent / "RECORD").read_text("utf-8").splitlines()
    top_level = {line.split("/")[0] for line in installed_files} - {"..", metadata.parent.name}
    assert top_level == {"server", "signaling", "recording", "voting"}
    assert all((metadata.parents[1] / package / "py.typed").exists() for package in top_level)
    described = email.message_from_string(metadata.read_text("utf-8"))
    assert described.get_payload().startswith("# chibo")
    for file in filter(Path.exists, map(english_file, text_files())):
        assert (metadata.parents[1] / file.relative_to(ROOT)).exists()
    installed = python.parents[1] / "share/doc/chibo"
    manual = [page.relative_to(ROOT) for page in ROOT.glob("docs/operating/**/*.md")]
    assert Path("docs/operating/vi/install.md") in manual
    for page in manual:
        assert (installed / page).read_bytes() == (ROOT / page).read_bytes()


@pytest.mark.slow(slice=15)
@pytest.mark.needs("ffmpeg")
@pytest.mark.real_time
@pytest.mark.timeout(600)
def test_demo_once_holds_and_verifies_a_session_from_a_wheel(python: Path, tmp_path: Path) -> None:
    command = [python.with_name("chibo"), "demo", "--once"]
    proxy = f"http://127.0.0.1:{free_port()}"  # nothing listens there, so the demo must avoid it
    env = os.environ | {"http_proxy": proxy, "https_proxy": proxy, "no_proxy": "", "NO_PROXY": ""}
    done = subprocess.run(command, cwd=tmp_path, env=env, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr
    printed = dict(re.findall(r"^ *([\w ]+): +(.+)$", done.stdout, re.MULTILINE))
    assert printed["Quorum"].startswith("14 of 20")
    assert "adopted; 11 for, 3 against" in printed["Result"]
    for question in ("Procedure followed", "Record unchanged", "Members confirm"):
        assert printed[question].startswith("yes"), done.stdout
    assert printed["Verifier"].startswith("Altered")
    assert b"/ByteRange" in Path(printed["Report"]).read_bytes(), "the report is not signed"
    with av.open(printed["Recording"]) as film:
        assert film.streams.video
        assert max(frame.to_ndarray().max() for frame in film.decode(audio=0)) > 0.05

    dossier = Path(printed["Dossier"])
    results = once.Results(tmp_path, tmp_path, dossier, lawful_and_intact=True)
    dossier.write_bytes(dossier.read_bytes()[:-1000])
    assert not asyncio.run(once.verify(results))


def test_build_without_node_explains_what_to_install(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("PATH", str(tmp_path))
    for name in SOURCES:
        (tmp_path / name).touch()
    with pytest.raises(SystemExit, match=r"Node.js 26.* `make wheel`"):
        make_pages(tmp_path)
    (tmp_path / "dist").mkdir()
    (tmp_path / "dist/verifier.html.gz").touch()  # built elsewhere, later than its sources
    assert make_pages(tmp_path) == tmp_path / "dist"

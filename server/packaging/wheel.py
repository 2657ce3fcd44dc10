"""The build hook that adds web pages, pinned libraries, documentation and native code to the wheel.

Called by hatchling, on the machine where the wheel is built. The pages go into `server`, so that
no package `web` is installed. The documentation lies as in a checkout, so that its links work.
"""

import os
import re
import shutil
import subprocess
import sys
import sysconfig
from collections.abc import Iterable
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name
from packaging.version import Version

OLDEST_NODE = 26
UNBOUNDED = {"certifi", "tzdata"}  # data that must stay current
DOCUMENTATION = ("README.md", "README.vi.md", "docs", "bench")
DOCUMENTATION_FOLDER = "share/doc/chibo"  # under the environment's prefix; install.sh links to it


class Wheel(BuildHookInterface[Any]):
    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        if version == "editable":  # in a checkout, `make` builds the pages and native code
            return
        root = Path(self.root)
        build_data["force_include"][make_pages(root / "web")] = "server/pages"
        build_data["force_include"][root / "requirements.txt"] = "server/packaging/requirements.txt"
        lock = (root / "requirements.txt").read_text("utf-8")
        build_data["dependencies"] += indirect_requirements(lock, self.metadata.core.dependencies)
        for name in DOCUMENTATION:
            build_data["shared_data"][name] = f"{DOCUMENTATION_FOLDER}/{name}"
        if library := make_native(root):
            build_data["force_include"][library] = library.relative_to(root)
            platform = re.sub(r"\W", "_", sysconfig.get_platform())
            build_data["tag"] = f"cp315-abi3-{platform}"
            build_data["pure_python"] = False


def locked_versions(lock: str) -> list[tuple[Requirement, Version]]:
    """Parses a lock file's pins. A library has several if Python versions differ."""
    pins = [Requirement(line.rstrip(" \\")) for line in lock.splitlines() if line[:1].isalnum()]
    return [(pin, Version(str(pin.specifier).removeprefix("=="))) for pin in pins]


def tested_range(*versions: Version) -> str:
    """Returns a version range from the lowest tested to the highest one's last patch release."""
    highest = max(versions)
    return f">={min(versions)},<{highest.major}.{highest.minor + 1}"


def indirect_requirements(lock: str, direct: Iterable[str]) -> list[str]:
    """Returns version ranges for transitive dependencies, so that pip keeps to tested ones."""
    skipped = {canonicalize_name(Requirement(text).name) for text in direct} | UNBOUNDED
    return [
        pin.name + tested_range(version) + (f"; {pin.marker}" if pin.marker else "")
        for pin, version in locked_versions(lock)
        if pin.name not in skipped
    ]


def make_pages(web: Path) -> Path:
    """Builds the web bundle if it is stale and returns its folder; exits if that fails."""
    built = web / "dist/verifier.html.gz"  # the last file of a build
    sources = [path for part in ("src", "public", "scripts") for path in (web / part).rglob("*")]
    types = web / "src/lib/api/schema.ts"  # written by every type check, and not in the bundle
    sources = [path for path in sources if path not in (types, types.parent)]
    sources += [web / "index.html", web / "package-lock.json", web / "vite.config.ts"]
    sources += web.parent.glob("requirements.txt")
    if built.exists() and built.stat().st_mtime >= max(path.stat().st_mtime for path in sources):
        return built.parent
    if not shutil.which("npm") or not node_is_supported():
        sys.exit(
            "Building the pages needs Node.js 26 or newer and npm (https://nodejs.org). "
            "Install them, or run `make wheel` on another machine and install that file."
        )
    env = os.environ | {"PYTHON": sys.executable}  # its pip fetches for web/scripts/wheels.js
    for command in (["ci", "--omit=dev", "--no-audit", "--no-fund"], ["run", "build"]):
        if subprocess.run(["npm", *command], cwd=web, env=env).returncode:
            sys.exit(f"The pages were not built: `npm {command[0]}` failed, as shown above.")
    return built.parent


def node_is_supported() -> bool:
    try:
        output = subprocess.run(["node", "--version"], capture_output=True, text=True).stdout
    except OSError:
        return False
    match = re.match(r"v(\d+)\.", output)
    return match is not None and int(match[1]) >= OLDEST_NODE


def make_native(root: Path) -> Path | None:
    """Compiles the native library and returns its path; None leaves the Python fallback."""
    sys.path.insert(0, str(root))
    from signaling.native import build, library

    build.main()
    return library() if library().exists() else None

"""`make audit`: looks up the pinned libraries in the databases of published advisories.

Both tools end with status 1 for an advisory and for an unreachable database, so their reports
decide. The exit status is 0 if nothing is known, 1 for advisories, and 2 if a check was not made
or an inventory not written. The inventories are CycloneDX files, made from the lock files alone.
"""

import argparse
import json
import re
import subprocess
import sys
from functools import partial
from glob import glob
from pathlib import Path
from typing import Any

from cyclonedx.model.bom import Bom
from cyclonedx.model.component import Component
from cyclonedx.output.json import JsonV1Dot5
from packageurl import PackageURL

TIMEOUT = 600  # seconds for each tool


class NotChecked(Exception):
    """An audit tool could not check the libraries; the message is its reason."""


def python_advisories(osv_url: str | None) -> list[str]:
    command = [sys.executable, "-m", "pip_audit", "--disable-pip"]
    command += [f"--requirement={file}" for file in _python_locks()]
    command += ["--strict", "--format=json", "--vulnerability-service=osv"]
    command += ["--osv-url", osv_url] if osv_url else []
    return [
        f"{library['name']} {library['version']}: {advisory['id']}, "
        f"fixed in {', '.join(advisory['fix_versions']) or 'no release'}"
        for library in _report(command, ".", "dependencies")
        for advisory in library["vulns"]
    ]


def web_advisories(registry: str | None) -> list[str]:
    # In offline mode npm asks nobody and reports no advisories.
    command = ["npm", "audit", "--json", "--package-lock-only", "--include=dev", "--offline=false"]
    command += ["--no-update-notifier", *(["--registry", registry] if registry else [])]
    return [
        f"{name} {advisory['range']}: {advisory['title']} ({advisory['url']})"
        for name, library in _report(command, "web", "vulnerabilities").items()
        for advisory in library["via"]
        if isinstance(advisory, dict)  # a name only refers to another library of the report
    ]


def python_inventory() -> str:
    """Uses pip-audit's CycloneDX library: pip-audit itself omits package URLs and needs OSV."""
    locks = "\n".join(Path(file).read_text("utf-8") for file in _python_locks())
    return _inventory("pypi", re.findall(r"^([\w.-]+)(?:\[.*\])?==([^\s;]+)", locks, re.M))


def web_inventory() -> str:
    """Reads the lock file: `npm sbom --omit=dev` drops libraries that test tools also use."""
    locked = json.loads(Path("web/package-lock.json").read_bytes())["packages"]
    libraries = [
        (entry.get("name") or path.rpartition("node_modules/")[2], entry["version"])
        for path, entry in locked.items()
        if path and not entry.get("dev")
    ]
    return _inventory("npm", libraries)


def _inventory(ecosystem: str, libraries: list[tuple[str, str]]) -> str:
    components = []
    for name, version in set(libraries):
        scope, _, short_name = name.rpartition("/")
        url = PackageURL(ecosystem, scope or None, short_name, version)
        components.append(Component(name=name, version=version, purl=url, bom_ref=str(url)))
    return JsonV1Dot5(Bom(components=components)).output_as_string(indent=2)


def write_inventories(folder: Path) -> bool:
    """Returns whether both inventories were written."""
    complete = True
    for name, build in (("Python", python_inventory), ("Web", web_inventory)):
        file = folder / f"{name.lower()}.cdx.json"
        try:
            folder.mkdir(exist_ok=True)
            file.unlink(missing_ok=True)  # an earlier one would pass for current
            file.write_text(build(), "utf-8")
        except (OSError, ValueError) as reason:
            print(f"{name} inventory: NOT WRITTEN.\n  {reason}")
            complete = False
        else:
            print(f"{name} inventory: {file}")
    return complete


def _python_locks() -> list[str]:
    return ["requirements.txt", *glob("server/packaging/requirements-*.txt")]


def _report(command: list[str], folder: str, part: str) -> Any:
    """Returns one part of a tool's JSON report. Raises NotChecked if it is missing."""
    try:
        done = subprocess.run(command, cwd=folder, capture_output=True, text=True, timeout=TIMEOUT)
    except (OSError, subprocess.TimeoutExpired) as error:
        raise NotChecked(str(error)) from None
    try:
        return json.loads(done.stdout)[part]
    except ValueError, KeyError:
        raise NotChecked("\n  ".join(done.stderr.strip().splitlines()[-3:])) from None


def main(arguments: list[str]) -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--osv-url", help="the query address of a mirror of OSV")
    parser.add_argument("--npm-registry", help="another registry than npm's configured one")
    options = parser.parse_args(arguments)
    status = 0 if write_inventories(Path("build")) else 2
    for name, look_up in (
        ("Python", partial(python_advisories, options.osv_url)),
        ("Web", partial(web_advisories, options.npm_registry)),
    ):
        try:
            advisories = look_up()
        except NotChecked as reason:
            print(f"{name} libraries: NOT CHECKED. The database of advisories gave no answer.")
            print(f"  {reason}\n  Run this again on a machine that can reach it.")
            status = 2
        else:
            heading = "published advisories:" if advisories else "no published advisory."
            print(f"{name} libraries: {heading}", *advisories, sep="\n  ")
            status = max(status, int(bool(advisories)))
    return status


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))

"""`make audit`: looks up the pinned libraries in the databases of published advisories.

Both tools end with status 1 for an advisory and for an unreachable database, so their reports
decide. The exit status is 0 if nothing is known, 1 for advisories, and 2 if a check was not made.
"""

import argparse
import json
import subprocess
import sys
from functools import partial
from glob import glob
from typing import Any

TIMEOUT = 600  # seconds for each tool


class NotChecked(Exception):
    """An audit tool could not check the libraries; the message is its reason."""


def python_advisories(osv_url: str | None) -> list[str]:
    command = [sys.executable, "-m", "pip_audit", "-r", "requirements.txt", "--disable-pip"]
    command += [f"--requirement={file}" for file in glob("server/packaging/requirements-*.txt")]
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


def _report(command: list[str], folder: str, part: str) -> Any:
    try:
        done = subprocess.run(command, cwd=folder, capture_output=True, text=True, timeout=TIMEOUT)
    except (OSError, subprocess.TimeoutExpired) as error:
        raise NotChecked(str(error)) from None
    try:
        return json.loads(done.stdout)[part]
    except (ValueError, KeyError):
        raise NotChecked("\n  ".join(done.stderr.strip().splitlines()[-3:])) from None


def main(arguments: list[str]) -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--osv-url", help="the query address of a mirror of OSV")
    parser.add_argument("--npm-registry", help="another registry than npm's configured one")
    options, status = parser.parse_args(arguments), 0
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

"""Installs a lock file's libraries into this environment, and links the checkout into it.

The Makefile runs it before any library is there, so it uses only the standard library.
uv installs several times faster than pip, but does not read pip's settings.
"""

import ast
import os
import re
import subprocess
import sys
import sysconfig
from collections.abc import Mapping
from importlib.util import find_spec
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
BIN = Path(sys.executable).parent
PIP = (sys.executable, "-m", "pip", "--disable-pip-version-check")
INSTALL = ("install", "--quiet", "--require-hashes", "--requirement")
UV_VARIABLES = {  # by pip's setting
    "index-url": "UV_INDEX_URL",
    "extra-index-url": "UV_EXTRA_INDEX_URL",
    "trusted-host": "UV_INSECURE_HOST",
    "client-cert": "SSL_CLIENT_CERT",
}


def pip_settings(listing: str) -> dict[str, str]:
    """Returns the settings that `pip install` would use, from the output of `pip config list`."""
    return {
        name: ast.literal_eval(value)
        for section in ("global", "install", ":env:")
        for name, value in re.findall(rf"^{section}\.([\w-]+)=(.*)$", listing, re.M)
    }


def uv_environment(pip: Mapping[str, str], inherited: Mapping[str, str]) -> dict[str, str]:
    """Translates pip's settings for uv. Variables that the user set for uv take precedence."""
    env = {UV_VARIABLES[name]: " ".join(pip[name].split()) for name in UV_VARIABLES.keys() & pip}
    # Search every index, as pip does: the hashes rule out a substituted package.
    env |= {"UV_INDEX_STRATEGY": "unsafe-first-match", "UV_SYSTEM_CERTS": "1", **inherited}
    if proxy := pip.get("proxy"):
        env |= dict.fromkeys(("HTTP_PROXY", "HTTPS_PROXY", "http_proxy", "https_proxy"), proxy)
    if cert := pip.get("cert") or env.get("REQUESTS_CA_BUNDLE") or env.get("CURL_CA_BUNDLE"):
        env["SSL_CERT_DIR" if os.path.isdir(cert) else "SSL_CERT_FILE"] = os.path.expanduser(cert)
    return env


def uv_options(pip: Mapping[str, str]) -> list[str]:
    # pip ignores a folder that is missing, and uv refuses it.
    links = map(os.path.expanduser, pip.get("find-links", "").split())
    options = [f"--find-links={link}" for link in links if "://" in link or os.path.exists(link)]
    offline = pip.get("no-index", "").lower() in ("1", "true", "t", "yes", "y", "on")
    return [*options, "--no-index"] if offline else options


def install(lock: str) -> None:
    """Installs the pinned uv, and with it the libraries. Raises CalledProcessError."""
    entries = re.split(r"^(?=\w)", (ROOT / "requirements-dev.txt").read_text("utf-8"), flags=re.M)
    pin = BIN.parent / "uv.txt"
    pin.write_text(next(entry for entry in entries if entry.startswith("uv==")))
    subprocess.run([*PIP, *INSTALL, pin, "--only-binary=:all:"], check=True)
    env = os.environ | {"PIP_QUIET": "0"}  # a quiet pip lists nothing
    pip = pip_settings(subprocess.check_output([*PIP, "config", "list"], text=True, env=env))
    options = ["--no-deps", "--python", sys.executable, *uv_options(pip)]
    subprocess.run(
        [BIN / "uv", "pip", *INSTALL, lock, *options],
        env=uv_environment(pip, os.environ),
        check=True,
    )


def link_checkout() -> None:
    """Writes a .pth file and the `chibo` script, so that nothing is built for the package."""
    line = f"import sys; sys.path.append({str(ROOT)!a})\n"  # ASCII: it is read in any locale
    Path(sysconfig.get_path("purelib"), "chibo.pth").write_text(line)
    script = BIN / "chibo"
    script.unlink(missing_ok=True)
    # A `#!` line cannot hold a path with spaces, so the shell starts Python.
    start = f"#!/bin/sh\n'''exec' \"{sys.executable}\" \"$0\" \"$@\"\n' '''"
    if " " not in sys.executable:
        start = f"#!{sys.executable}"
    script.write_text(f"{start}\nimport sys\nfrom server.cli import main\n\nsys.exit(main())\n")
    script.chmod(0o755)


def main(lock: str) -> None:
    if find_spec("pip") is None:
        subprocess.run([sys.executable, "-m", "ensurepip", "--default-pip"], check=True)
    try:
        install(lock)
    except subprocess.CalledProcessError:
        sys.exit("The libraries were not installed. Check the network and `pip config list`.")
    link_checkout()


if __name__ == "__main__":
    main(sys.argv[1])

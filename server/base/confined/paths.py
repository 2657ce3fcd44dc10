"""The files that a confined process may read: programs and libraries, and never our data."""

import os
import ssl
import sys
import sysconfig
from collections.abc import Iterable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from glob import glob
from pathlib import Path

SYSTEM = (  # programs, libraries and fonts; no folder that holds settings or data
    *("/bin", "/lib", "/lib64", "/usr/bin", "/usr/lib", "/usr/lib64", "/usr/share"),
    *("/usr/local/lib", "/usr/local/lib64", "/usr/local/share/fonts", "/etc/fonts"),
    *("/var/cache/fontconfig", "/etc/ld.so.cache", "/etc/localtime", "/dev/urandom"),
    *("/sys/devices/system/cpu", "/proc/cpuinfo"),
)
NETWORK = (  # for resolving names and checking certificates
    *("/etc/hosts", "/etc/resolv.conf", "/etc/nsswitch.conf", "/etc/gai.conf", "/etc/ssl/certs"),
    "/usr/local/share/ca-certificates",
    ssl.get_default_verify_paths().openssl_cafile,
    ssl.get_default_verify_paths().openssl_capath,
)
SERVER = (  # the names of protocols, and the system's policy for TLS
    *("/etc/protocols", "/etc/services", "/etc/host.conf", "/etc/ssl/openssl.cnf"),
    *("/etc/pki/tls/openssl.cnf", "/etc/crypto-policies"),
)
# Only the code: `make run` keeps its data beside it.
PACKAGES = {
    name: str(Path(__file__).parents[3] / name)
    for name in ("server", "voting", "signaling", "recording")
}
LIBRARIES = [folder for folder in sys.path if folder.endswith(("site-packages", "dist-packages"))]
PYTHON: tuple[Path | str, ...] = (
    *(Path(root, lib) for root in (sys.prefix, sys.base_prefix) for lib in ("lib", sys.platlibdir)),
    *(os.path.join(sys.prefix, "pyvenv.cfg"), sys.executable, *LIBRARIES, *PACKAGES.values()),
    *(sysconfig.get_path(name) for name in ("stdlib", "platstdlib")),
    # Not `zoneinfo.TZPATH`, which follows a variable that a confined process does not inherit.
    *filter(os.path.isabs, (sysconfig.get_config_var("TZPATH") or "").split(os.pathsep)),
)
_private: set[str] = set()


def keep_private(*paths: Path | str | None) -> None:
    """Hides paths from all confined processes, even within program or library folders."""
    _private.update(os.path.realpath(path) for path in paths if path)


def installed_with(program: str) -> list[Path]:
    """Returns the paths that a program with its own prefix or Python environment must read."""
    folder = Path(program).resolve().parent
    python = (folder / "python").resolve()
    prefixes = (folder.parent, python.parent.parent)
    return [folder, python, folder.parent / "pyvenv.cfg", *(root / "lib" for root in prefixes)]


def other_packages() -> Iterator[Path]:
    """Yields the packages outside `LIBRARIES`: on PYTHONPATH, or linked from a cache as by uv."""
    for folder in sys.path:
        for name in glob("*/__init__.py", root_dir=folder):
            file = Path(folder, name)
            if folder not in LIBRARIES or file.is_symlink() or file.parent.is_symlink():
                yield from (file.parent, file.resolve().parent)


def read_rules(wanted: Iterable[Path | str]) -> dict[str, bool]:
    """Maps allowed paths to True (readable) or False (only listable), omitting private ones."""
    roots = tuple({os.path.realpath(path) for path in wanted})
    private = [Path(path) for path in _private.copy() if path.startswith(roots)]
    return dict(rule for root in roots for rule in _rules_around(Path(root), private))


@contextmanager
def held_open(paths: Iterable[str]) -> Iterator[None]:
    """Keeps paths open: on 9p, as under WSL 2, a Landlock rule holds only while its path is."""
    with ExitStack() as stack:
        for path in paths:
            with suppress(OSError):
                if os.major(os.stat(path).st_dev) == 0:  # a file system without a disk of its own
                    stack.callback(os.close, os.open(path, os.O_PATH))
        yield


def _rules_around(path: Path, private: list[Path]) -> Iterator[tuple[str, bool]]:
    """Yields rules that allow `path` except for private entries; Landlock has no deny rule."""
    if not any(hidden.is_relative_to(path) for hidden in private):
        yield str(path), True
    elif path not in private:
        yield str(path), False  # Python lists a folder to import from it
        with suppress(OSError):
            for entry in path.iterdir():
                if not entry.is_symlink():
                    yield from _rules_around(entry, private)

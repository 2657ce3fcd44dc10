"""Private PostgreSQL clusters for tests and benchmarks."""

import os
import pwd
import shutil
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from server.store.database import Database
from server.store.schema import upgrade

# The container image's client programs, which are newer than the Compose files' server.
COMPOSE_CLIENT = Path(__file__).parents[2] / "build/postgresql-client/bin"


def program(name: str) -> str:
    """Returns the path of a PostgreSQL program, which Debian keeps outside the PATH."""
    candidates = sorted(Path("/usr/lib/postgresql").glob(f"*/bin/{name}"))
    path = str(candidates[-1]) if candidates else shutil.which(name)
    assert path, f"PostgreSQL is not installed: no {name}"
    return path


@contextmanager
def private_cluster(*names: str) -> Iterator[dict[str, str]]:
    """Starts a temporary cluster on a Unix socket and yields its database URLs by name."""
    folder = Path(tempfile.mkdtemp(prefix="pg", dir="/tmp"))
    other = pwd.getpwnam("postgres") if os.geteuid() == 0 else None  # it refuses to run as root
    if other:
        os.chown(folder, other.pw_uid, other.pw_gid)

    def run(*command: str) -> None:
        subprocess.run(
            command,
            check=True,
            cwd=folder,
            stdout=subprocess.DEVNULL,
            user=other.pw_uid if other else None,
            group=other.pw_gid if other else None,
        )

    data, control = str(folder / "data"), program("pg_ctl")
    run(program("initdb"), "-D", data, "-U", "chibo", "-A", "trust", "-E", "UTF8")
    settings = f"-k {folder} -c listen_addresses= -c max_connections=200"
    run(control, "-D", data, "-w", "-l", str(folder / "log"), "-o", settings, "start")
    try:
        for name in names:
            run(program("createdb"), "-h", str(folder), "-U", "chibo", name)
        yield {name: f"postgresql://chibo@/{name}?host={folder}" for name in names}
    finally:
        run(control, "-D", data, "-w", "-m", "immediate", "stop")
        shutil.rmtree(folder, ignore_errors=True)


class Cluster:
    """A PostgreSQL server that listens only on a socket in its own folder. `stop` is abrupt."""

    def __init__(self) -> None:
        # Short, because a socket's path may have no more than 107 bytes.
        self.folder = Path(tempfile.mkdtemp(prefix="pg", dir="/tmp"))
        # PostgreSQL refuses to run as root.
        self._other = pwd.getpwnam("postgres") if os.geteuid() == 0 else None
        if self._other:
            os.chown(self.folder, self._other.pw_uid, self._other.pw_gid)
        self._initialise()
        self._template = ""

    def _initialise(self) -> None:
        init = ("-U", "chibo", "-A", "trust", "--no-sync", "-E", "UTF8")
        self._run(program("initdb"), "-D", self._data, *init)

    @property
    def _data(self) -> str:
        return str(self.folder / "data")

    def _run(self, *command: str) -> None:
        done = subprocess.run(
            command,
            capture_output=True,
            text=True,
            cwd=self.folder,
            user=self._other.pw_uid if self._other else None,
            group=self._other.pw_gid if self._other else None,
        )
        assert done.returncode == 0, done.stdout + done.stderr

    def start(self) -> None:
        # Only a power failure tells `fsync=off` from the default.
        settings = f"-k {self.folder} -c listen_addresses= -c max_connections=200 -c fsync=off"
        log = str(self.folder / "log")
        self._control("-l", log, "-o", settings, "start")

    def stop(self) -> None:
        self._control("-m", "immediate", "stop")

    def _control(self, *arguments: str) -> None:
        self._run(program("pg_ctl"), "-D", self._data, "-w", *arguments)

    def create(self, name: str, template: str = "template1") -> str:
        """Creates a database from the template and returns its URL."""
        arguments = ("-h", str(self.folder), "-U", "chibo", "-T", template)
        subprocess.run([program("createdb"), *arguments, name], check=True)
        return f"postgresql://chibo@/{name}?host={self.folder}"

    def create_with_schema(self, name: str) -> str:
        """Creates a database with the current schema, from a cached template; returns its URL."""
        if not self._template:
            database = Database(self.create("today"))
            upgrade(database)
            database.close()
            self._template = "today"
        return self.create(name, self._template)

    def drop(self, name: str) -> None:
        arguments = ("-h", str(self.folder), "-U", "chibo", "--force", name)
        subprocess.run([program("dropdb"), *arguments], check=True)

    def remove(self) -> None:
        shutil.rmtree(self.folder, ignore_errors=True)

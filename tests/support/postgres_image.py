"""A stand-in for the container image `postgres`, with that image's defaults."""

import shlex
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import Any

from tests.support.postgres import Cluster, program


class ImageCluster(Cluster):
    """A cluster that is set up and started as the image does it for a Compose service.

    The image gives `initdb` no method of authentication, so `initdb` trusts loopback. The image's
    own rule, which asks for a password, comes after that one.
    """

    def __init__(self, service: Mapping[str, Any], port: int) -> None:
        self._environment: Mapping[str, str] = service["environment"]
        self._options = [*service["command"][1:], "-p", str(port)]
        self._port = port
        super().__init__()

    def _initialise(self) -> None:
        password_file = self.folder / "password"
        password_file.write_text(self._environment["POSTGRES_PASSWORD"])
        password_file.chmod(0o644)
        self._run(
            program("initdb"),
            f"--pgdata={self._data}",
            f"--username={self._environment['POSTGRES_USER']}",
            f"--pwfile={password_file}",
            "--no-sync",
            "--encoding=UTF8",  # the image has it from its locale
            *shlex.split(self._environment.get("POSTGRES_INITDB_ARGS", "")),
        )
        method = self._environment.get("POSTGRES_HOST_AUTH_METHOD", "scram-sha-256")
        with (self.folder / "data/pg_hba.conf").open("a") as rules:
            rules.write(f"host all all all {method}\n")

    def start(self) -> None:
        options = shlex.join([*self._options, "-k", str(self.folder)])
        self._control("-l", str(self.folder / "log"), "-o", options, "start")
        user = self._environment["POSTGRES_USER"]
        socket = (f"--host={self.folder}", f"--port={self._port}")
        self._run(program("createdb"), *socket, f"--username={user}", "--no-password", user)


@contextmanager
def postgres_service(service: Mapping[str, Any], port: int) -> Iterator[None]:
    cluster = ImageCluster(service, port)
    try:
        cluster.start()
        yield
    finally:
        cluster.stop()
        cluster.remove()

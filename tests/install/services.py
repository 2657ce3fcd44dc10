"""Runs a Compose file's services from local binaries and prints the output of `chibo check`.

    unshare --net --mount --pid --fork --mount-proc python -m tests.install.services FILE FOLDER

All of it ends with this process, and so does the network.
"""

import os
import re
import select
import socket
import subprocess
import sys
from pathlib import Path

import yaml

from tests.install.machine import BUILD, PATIENCE
from tests.support.authority import Authority
from tests.support.postgres import COMPOSE_CLIENT, program
from tests.support.postgres_image import ImageCluster
from tests.support.shipped import PACKAGING, SECRETS, VALUES, interpolate
from tests.support.waiting import until_blocking

CONTAINER_PATHS = re.compile(r"/tmp/turn\.conf|/etc/chibo/passphrase|/var/backups")


def main(file: str, folder: Path) -> None:
    text = (PACKAGING / file).read_text("utf-8")
    text = CONTAINER_PATHS.sub(lambda match: str(folder / Path(match[0]).name), text)
    values = VALUES | {"BLOB_URL": (folder / "chibo/blobs").as_uri()}
    services = yaml.safe_load(interpolate(text, values))["services"]
    for name in list(os.environ):
        if name.startswith(("CHIBO_", "LIVEKIT_")):  # a container inherits no settings
            del os.environ[name]
    os.environ["PATH"] = f"{Path(sys.executable).parent}:{COMPOSE_CLIENT}:{os.environ['PATH']}"
    os.environ["PATH"] += f":{BUILD}:{Path(program('postgres')).parent}"
    os.environ["HOME"] = str(folder)
    make_network(folder)
    name_server = silent_name_server(folder)

    def start(name: str, command: list[str]) -> None:
        env = os.environ | services[name].get("environment", {})
        with (folder / f"{name}.log").open("wb") as log:
            subprocess.Popen(command, cwd=folder, env=env, stdout=log, stderr=log)

    def healthy(name: str) -> bool:
        test = services[name]["healthcheck"]["test"][1:]
        return subprocess.run(test, capture_output=True).returncode == 0

    database = ImageCluster(services["postgres"], 5432)
    database.start()
    if "livekit" in services:
        start("livekit", ["livekit-server"])
        start("coturn", services["coturn"]["entrypoint"] + services["coturn"]["command"])
    start("caddy", ["sh", "-c", with_certificate(services["caddy"]["entrypoint"][-1], folder)])
    until_blocking(lambda: healthy("postgres"), PATIENCE, pause=0.5)
    services["chibo"]["environment"] |= {"CHIBO_DATA": str(folder / "chibo"), "CHIBO_SETTINGS": ""}
    start("chibo", services["chibo"]["entrypoint"] + services["chibo"]["command"])
    until_blocking(lambda: healthy("chibo"), PATIENCE, pause=0.5)
    env = os.environ | services["chibo"]["environment"]
    subprocess.run(["chibo", "check"], env=env)
    backup = ["chibo", "backup", "--scheduled"]  # refused while the worker makes its first one
    until_blocking(lambda: subprocess.run(backup, env=env).returncode == 0, PATIENCE, pause=5)
    commands = subprocess.check_output(["ps", "-eww", "-o", "args"], text=True)
    assert not [name for name, secret in SECRETS.items() if secret in commands]
    if "coturn" in services:
        relay = [
            "turnutils_uclient",
            "-y",
            "-n",
            "2",
            "-u",
            "somebody",
            "-W",
            VALUES["TURN_SECRET"],
        ]
        subprocess.run([*relay, "-e", VALUES["ADDRESS"], VALUES["ADDRESS"]])
    print(f"TCP ports: {listening_tcp_ports()}")
    restore_elsewhere(folder, env)
    database.stop()
    database.remove()
    has_query = select.select([name_server], [], [], 0)[0]
    assert not has_query, f"a service looked up an outside host: {name_server.recv(512)!r}"


def restore_elsewhere(folder: Path, env: dict[str, str]) -> None:
    """Restores the nightly backup into an empty folder and database, as the manual does."""
    empty = {"CHIBO_DATA": str(folder / "restored"), "CHIBO_BLOB_URL": ""}
    url = env["CHIBO_DATABASE_URL"]
    subprocess.run(["psql", url, "--command=CREATE DATABASE restored"], check=True)
    empty["CHIBO_DATABASE_URL"] = f"{url.rpartition('/')[0]}/restored"
    backup = max(Path(env["CHIBO_BACKUP_DIR"]).glob("chibo-??????-2*.tar"))
    subprocess.run(["chibo", "restore", backup], env=env | empty, check=True)


def make_network(folder: Path) -> None:
    hosts = f"127.0.0.1 localhost {socket.gethostname()}\n{VALUES['ADDRESS']} {VALUES['DOMAIN']}\n"
    (folder / "hosts").write_text(hosts)
    for command in (
        "ip link set lo up",
        "ip link add inside type veth peer name outside",
        f"ip address add {VALUES['ADDRESS']}/24 dev inside",
        "ip link set inside up",
        "ip link set outside up",
        f"mount --bind {folder}/hosts /etc/hosts",
    ):
        subprocess.run(command.split(), check=True)


def silent_name_server(folder: Path) -> socket.socket:
    """Makes this namespace send its DNS queries to the returned socket, where they stay."""
    (folder / "resolv.conf").write_text("nameserver 127.0.0.1\noptions timeout:1 attempts:1\n")
    subprocess.run(["mount", "--bind", folder / "resolv.conf", "/etc/resolv.conf"], check=True)
    server = socket.socket(type=socket.SOCK_DGRAM)
    server.bind(("127.0.0.1", 53))
    return server


def listening_tcp_ports() -> list[int]:
    lines = subprocess.check_output(["ss", "-Hltn"], text=True).splitlines()
    return sorted({int(line.split()[3].rpartition(":")[2]) for line in lines})


def with_certificate(command: str, folder: Path) -> str:
    """Adapts Caddy's start command to use a test certificate, since no CA is reachable."""
    certificate, key = Authority(folder).issue(VALUES["DOMAIN"])
    os.environ["SSL_CERT_FILE"] = str(folder / "root.pem")
    example = (PACKAGING / "Caddyfile").read_text("utf-8")
    (folder / "example").write_text(example.replace("# yours\n", f"\ntls {certificate} {key}\n"))
    command = command.replace("/example", str(folder / "example"))
    return command.replace("/etc/caddy/Caddyfile", str(folder / "Caddyfile"))


if __name__ == "__main__":
    main(sys.argv[1], Path(sys.argv[2]))

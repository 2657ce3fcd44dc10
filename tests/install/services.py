"""Runs a Compose file's services from local binaries and prints the output of `chibo check`.

    unshare --net --mount --pid --fork --mount-proc python -m tests.install.services FILE FOLDER

All of it ends with this process, and so does the network.
"""

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import yaml

from tests.install.machine import BUILD, PATIENCE
from tests.support.authority import Authority
from tests.support.postgres import program
from tests.support.waiting import until_blocking

PACKAGING = BUILD.parent / "server/packaging"
SECRETS = {
    "DATABASE_PASSWORD": "1d" * 32,
    "LIVEKIT_SECRET": "2c" * 32,
    "TURN_SECRET": "3b" * 32,
    "BACKUP_PASSPHRASE": "4a" * 32,
}
VALUES = {"DOMAIN": "hop.example.vn", "ADDRESS": "10.77.0.1", **SECRETS}
CONTAINER_PATHS = re.compile(r"/tmp/turn\.conf|/etc/chibo/passphrase|/var/backups")
INNERMOST_VARIABLE = re.compile(r"\$\{(\w+)(?::([-+?])([^{}]*))?\}")


def interpolate(text: str, values: dict[str, str]) -> str:
    def replace(match: re.Match[str]) -> str:
        value = values.get(match[1], "")
        return {"-": value or match[3], "+": value and match[3]}.get(match[2], value)

    while INNERMOST_VARIABLE.search(text):
        text = INNERMOST_VARIABLE.sub(replace, text)
    return text.replace("$$", "$")


def main(file: str, folder: Path) -> None:
    text = (PACKAGING / file).read_text("utf-8")
    text = CONTAINER_PATHS.sub(lambda match: str(folder / Path(match[0]).name), text)
    values = VALUES | {"BLOB_URL": (folder / "chibo/blobs").as_uri()}
    services = yaml.safe_load(interpolate(text, values))["services"]
    os.environ["PATH"] = f"{Path(sys.executable).parent}:{os.environ['PATH']}"
    os.environ["PATH"] += f":{BUILD}:{Path(program('postgres')).parent}"
    os.environ["HOME"] = str(folder)
    make_network(folder)

    def start(name: str, command: list[str], user: str | None = None) -> None:
        env = os.environ | services[name].get("environment", {})
        with (folder / f"{name}.log").open("wb") as log:
            subprocess.Popen(command, cwd=folder, env=env, user=user, stdout=log, stderr=log)

    def healthy(name: str) -> bool:
        test = services[name]["healthcheck"]["test"][1:]
        return subprocess.run(test, capture_output=True).returncode == 0

    data = make_database(folder)
    start("postgres", [*services["postgres"]["command"], "-D", data, "-k", data], "postgres")
    if "livekit" in services:
        start("livekit", ["livekit-server"])
        start("coturn", services["coturn"]["entrypoint"] + services["coturn"]["command"])
    start("caddy", ["sh", "-c", with_certificate(services["caddy"]["entrypoint"][-1], folder)])
    until_blocking(lambda: healthy("postgres"), PATIENCE, pause=0.5)
    subprocess.run(["createdb", "--host", data, "--username=chibo", "chibo"], check=True)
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


def make_network(folder: Path) -> None:
    (folder / "hosts").write_text(f"127.0.0.1 localhost\n{VALUES['ADDRESS']} {VALUES['DOMAIN']}\n")
    for command in (
        "ip link set lo up",
        "ip link add inside type veth peer name outside",
        f"ip address add {VALUES['ADDRESS']}/24 dev inside",
        "ip link set inside up",
        "ip link set outside up",
        f"mount --bind {folder}/hosts /etc/hosts",
    ):
        subprocess.run(command.split(), check=True)


def make_database(folder: Path) -> str:
    """Initialises a PostgreSQL data folder as its container image does. Returns the path."""
    data, password = folder / "postgres", folder / "password"
    data.mkdir()
    shutil.chown(data, "postgres")
    password.write_text(VALUES["DATABASE_PASSWORD"])
    own = ["initdb", "-D", str(data), "--username=chibo", f"--pwfile={password}"]
    subprocess.run([*own, "--auth-host=scram-sha-256"], cwd=data, user="postgres", check=True)
    return str(data)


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

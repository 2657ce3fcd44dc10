"""Start-up of an installation: its processes, their settings and their ports."""

import asyncio
import errno
import os
import socket
import time
from collections.abc import Awaitable, Callable, Mapping
from contextlib import closing, suppress
from dataclasses import dataclass
from datetime import UTC, datetime
from getpass import getuser
from pathlib import Path
from typing import Any, BinaryIO, NamedTuple
from urllib.parse import urlsplit

import structlog

from server.accounts.identity.installation import first_administrator_link, register_installation
from server.base import machine
from server.base.child_processes import child_command
from server.base.errors import Unavailable
from server.base.keys import ensure_secret, write_secret
from server.base.settings.key_folder import (
    API_KEY,
    METRICS_FILE,
    METRICS_TOKEN,
    RECORDER_FILES,
    SECRET_FILES,
)
from server.base.terminal import show
from server.base.texts import say
from server.config import Config, is_here, names_own_engine, settings_reader
from server.ops.backup.contents import warn_of_other_backups
from server.ops.backup.copy_marker import require_original
from server.ops.forking import Forker
from server.ops.process_probes import (
    lost_heartbeat_probe,
    missing_heartbeat_probe,
    readiness_probe,
    unresponsive_probe,
)
from server.ops.supervisor import (
    CHIBO,
    NotHealthy,
    Program,
    Supervisor,
    bind_errno,
    stop_event,
)
from server.ops.upgrade import upgrade_database
from server.store.blobs import open_blobs
from server.store.database import Database
from server.store.installation_keys import open_keys
from server.store.schema import current
from signaling.client.localhost import is_local, local_address, reachable
from signaling.config import MIN_SECRET, MediaConfig
from signaling.errors import LocalError
from signaling.shared.files import exists
from signaling.shared.tasks import spawn
from voting.signing import PrivateKey, to_base64url
from voting.translatable import join

log = structlog.get_logger()
REPORT_EVERY = 30.0  # seconds between progress messages during start-up
FORBIDDEN = (errno.EACCES, errno.EPERM)  # the errors of binding a port below 1024 without rights


class CannotStart(Exception):
    """The installation cannot start. The message is for the operator."""


@dataclass(frozen=True, slots=True)
class Plan:
    """An installation's launch plan: its environment variables, and whether it runs media."""

    env: Mapping[str, str]
    media: bool
    at_work: bool = True  # false when only inspected: the secrets may be missing

    @property
    def config(self) -> Config:
        return Config.load(self.env, at_work=self.at_work)


def with_secrets(env: Mapping[str, str]) -> dict[str, str]:
    """Returns the settings with missing secrets added. These are generated at the first start."""
    config = Config.load(env, at_work=False)
    keys = config.keys_dir
    full_env = {"CHIBO_KEYS": str(keys), **env}
    with closing(Database(config.database_url)) as database:
        _query_database(lambda: open_keys(config, database), database)
    reader = settings_reader(env)
    if not reader.has_secret(METRICS_TOKEN):
        with suppress(OSError):  # with a read-only key folder, the metrics stay closed
            full_env[METRICS_TOKEN] = ensure_secret(keys / METRICS_FILE)
    if _kind(env) != "cell":
        return full_env  # only a cell holds sessions and needs the media and recorder secrets
    for name, file in SECRET_FILES.items():
        is_needed = name != "CHIBO_SIP_SERVICE_KEY" or config.gateway.enabled
        if is_needed and not reader.has_secret(name):
            full_env[name] = ensure_secret(keys / file)
    full_env.setdefault("LIVEKIT_API_KEY", API_KEY)
    for name, file in RECORDER_FILES.items():
        full_env.setdefault(name, str(keys / file))
    _ensure_recorder_key(
        Path(full_env["CHIBO_RECORDER_KEY_FILE"]), Path(full_env["CHIBO_RECORDER_SPKI_FILE"])
    )
    return full_env


def _ensure_recorder_key(private_file: Path, public_file: Path) -> None:
    if not exists(private_file):
        write_secret(private_file, PrivateKey.generate().to_pem())
    spki = to_base64url(PrivateKey.from_pem(private_file.read_bytes()).public.spki)
    if not exists(public_file) or public_file.read_text("ascii").strip() != spki:
        public_file.write_text(spki, "ascii")


def _child_env(plan: Plan) -> dict[str, str]:
    config = plan.config
    scheme = "https" if config.tls_cert else "http"
    return {
        **plan.env,
        "CHIBO_APP_URL": f"{scheme}://{reachable(config.host)}:{config.port}",
        "CHIBO_RECORDING_DIR": str(config.recording_dir),
        "LIVEKIT_API_SECRET": config.livekit_api_secret.value,
        "CHIBO_MEDIA_TLS_CERT": plan.env.get("CHIBO_MEDIA_TLS_CERT") or config.tls_cert,
        "CHIBO_MEDIA_TLS_KEY": plan.env.get("CHIBO_MEDIA_TLS_KEY") or config.tls_key,
    }


def programs(plan: Plan) -> list[Program]:
    """Returns the processes to supervise for one installation."""
    config = plan.config
    env = _child_env(plan)
    kind = config.installation_kind
    app_url = env["CHIBO_APP_URL"]
    key = config.metrics_token.value
    ready = readiness_probe(app_url, ("database",), key)
    children = [Program(f"{kind}/app", ("app",), env, ready, hangs=unresponsive_probe(app_url))]
    if plan.media:
        children.append(_media_program(plan, kind, env))
    if kind == "cell":
        # The recorder's links to the engine are inside this machine or network.
        recorder_env = env | {"LIVEKIT_INTERNAL_URL": _socket_url(config.livekit_internal_url)}
        ready = readiness_probe(app_url, ("recorder",), key)
        hangs = missing_heartbeat_probe(app_url, "recorder", key)
        children.append(
            Program(f"{kind}/recorder", ("recorder",), recorder_env, ready, hangs=hangs)
        )
    ready = readiness_probe(app_url, ("worker",), key)
    hangs = missing_heartbeat_probe(app_url, "worker", key)
    children.append(Program(f"{kind}/worker", ("worker",), env, ready, hangs=hangs))
    if config.words.recognises:
        children.append(Program(f"{kind}/scribe", ("scribe",), env, _always_ready))
    if config.gateway.enabled:  # sessions do not wait for it, and start without it
        hangs = lost_heartbeat_probe(app_url, "gateway", key)
        children.append(Program(f"{kind}/gateway", ("gateway",), env, _always_ready, hangs=hangs))
    return children


def _media_program(plan: Plan, kind: str, env: dict[str, str]) -> Program:
    media = media_config(plan)
    scheme = "https" if media.tls_cert else "http"
    url = f"{scheme}://{reachable(media.host)}:{media.port}"
    return Program(
        name=f"{kind}/media",
        command=("media",),
        env=env,
        ready=readiness_probe(env["CHIBO_APP_URL"], ("media",), plan.config.metrics_token.value),
        port=(media.host, media.port) if media.port else None,
        hangs=unresponsive_probe(url) if media.port else None,
    )


async def _always_ready() -> bool:
    return True


def prepare_database(config: Config) -> str | None:
    """Migrates the database. Returns a set-up link if there is no administrator yet."""
    config.data_dir.mkdir(parents=True, exist_ok=True)
    database = Database(config.database_url)
    now = _now()
    try:
        _query_database(lambda: database.write_blocking(current), database)
        if message := upgrade_database(config, database):
            _print(message)
        database.write_blocking(require_original, config)
        keys = open_keys(config, database)
        database.write_blocking(register_installation, config, keys, now)
        if warning := warn_of_other_backups(config):
            _print(warning)
        if config.demo:
            return None
        return database.write_blocking(first_administrator_link, config, keys, now)
    finally:
        database.close()


def _query_database[T](ask: Callable[[], T], database: Database) -> T:
    """Runs the query `ask`. Raises CannotStart if the database is unavailable."""
    try:
        return ask()
    except Unavailable as refusal:
        reason = str(getattr(refusal.__cause__, "orig", refusal.__cause__)).strip()
        place = database.url.render_as_string(hide_password=True)
        raise CannotStart(
            say("serve.database_away", place=place, reason=reason.partition("\n")[0])
        ) from None


def check_ports(plans: list[Plan]) -> None:
    """Raises CannotStart naming every port that cannot be opened, and why."""
    if problems := port_problems(plans):
        raise CannotStart(join(problems.values()))


def port_problems(plans: list[Plan]) -> dict[int, str]:
    """Returns an error message, by errno, for the ports that cannot be bound."""
    ports_by_errno = unavailable_ports(plans)
    return {
        code: _port_error_text(code, ", ".join(ports)) for code, ports in ports_by_errno.items()
    }


def unavailable_ports(plans: list[Plan]) -> dict[int, list[str]]:
    """Returns the ports that cannot be bound and their settings' names, grouped by errno."""
    ports_by_errno: dict[int, list[str]] = {}
    for plan in plans:
        for port in _required_ports(plan):
            if code := bind_errno(port.host, port.number, port.kind):
                ports_by_errno.setdefault(code, []).append(f"{port.number} ({port.setting})")
    return ports_by_errno


class _Port(NamedTuple):
    host: str
    number: int
    kind: socket.SocketKind
    setting: str


def _required_ports(plan: Plan) -> list[_Port]:
    """Lists the ports that a plan binds. Each media worker has its own TCP and UDP port."""
    config = plan.config
    ports = [_Port(config.host, config.port, socket.SOCK_STREAM, "CHIBO_PORT")]
    if not plan.media:
        return ports
    media = media_config(plan)
    for setting, first_port, kind, count in (
        ("CHIBO_MEDIA_PORT", media.port, socket.SOCK_STREAM, 1),
        ("CHIBO_MEDIA_TCP_PORT", media.tcp_port, socket.SOCK_STREAM, media.workers),
        ("CHIBO_MEDIA_UDP_PORT", media.udp_port, socket.SOCK_DGRAM, media.workers),
    ):
        if first_port:
            numbers = range(first_port, first_port + count)
            ports += [_Port(media.host, number, kind, setting) for number in numbers]
    return ports


def media_config(plan: Plan) -> MediaConfig:
    """Reads the engine's settings with placeholder keys: the real ones may not exist yet."""
    keys = {"LIVEKIT_API_KEY": API_KEY, "LIVEKIT_API_SECRET": "0" * MIN_SECRET}
    try:
        return MediaConfig.from_env(_child_env(plan) | keys)
    except LocalError as error:
        raise CannotStart(say("serve.media_settings", reason=str(error))) from None


def _port_error_text(code: int, ports: str) -> str:
    if code in FORBIDDEN:
        suffix = "_but_service" if machine.has_service() else ""
        return say(f"serve.port_forbidden{suffix}", ports=ports, user=getuser())
    if code == errno.EADDRNOTAVAIL:
        return say("serve.port_elsewhere", ports=ports)
    return say("serve.port_taken", ports=ports)


async def run_until_stopped(
    plans: list[Plan],
    output: BinaryIO | None,
    after: Callable[[], Awaitable[None]] | None = None,
    forker: Forker | None = None,
) -> int:
    """Starts all processes, supervises them until SIGINT or SIGTERM and returns the status.

    Runs `after` once they are ready. Raises CannotStart if a process keeps exiting at start-up, and
    whatever `after` raises; everything is stopped first.
    """
    check_ports(plans)
    stop = stop_event()
    supervisor = Supervisor(
        [program for plan in plans for program in programs(plan)], output, forker
    )
    await supervisor.start()

    async def starting() -> None:
        await supervisor.wait_until_ready()
        if after:
            await after()

    stop_requested = spawn(stop.wait())
    work = (starting(), _report_awaited(supervisor), supervisor.kill_hung_children())
    pending_tasks: set[asyncio.Task[Any]] = {
        stop_requested,
        *(spawn(part, handled=(Exception,)) for part in work),
    }
    try:
        while stop_requested in pending_tasks:
            finished_tasks, pending_tasks = await asyncio.wait(
                pending_tasks, return_when=asyncio.FIRST_COMPLETED
            )
            for task in finished_tasks:
                task.result()
    except NotHealthy as error:
        raise CannotStart(say("serve.gave_up", names=str(error))) from None
    finally:
        for task in pending_tasks:
            task.cancel()
        await asyncio.gather(*pending_tasks, return_exceptions=True)
        await supervisor.stop()
    return 0


async def _report_awaited(supervisor: Supervisor) -> None:
    """Prints now and then which processes are not ready, until all are."""
    started_at = time.monotonic()
    await asyncio.sleep(REPORT_EVERY)
    while names := ", ".join(supervisor.awaited):
        _print(say("serve.waiting", names=names, seconds=int(time.monotonic() - started_at)))
        await asyncio.sleep(REPORT_EVERY)


def serve() -> tuple[list[Plan], str | None]:
    """Prepares `chibo serve`. Returns its plan and the first administrator's link, if any.

    Raises CannotStart, or OSError with a file, for errors that a retry cannot fix.
    """
    plan = plan_from_environment(os.environ)
    for file in filter(None, (plan.config.tls_cert, plan.config.tls_key)):
        Path(file).read_bytes()
    # The ports are checked first: a new set-up link would invalidate a running server's link.
    check_ports([plan])
    asyncio.run(check_storage(plan.config))
    return [plan], prepare_database(plan.config)


def plan_from_environment(environ: Mapping[str, str], *, at_work: bool = True) -> Plan:
    """Builds the launch plan from environment variables. With `at_work`, creates missing keys."""
    settings = {name: value for name, value in environ.items() if _is_own_setting(name)}
    has_own_engine = runs_engine(settings)
    env = with_public_media(settings) if has_own_engine else settings
    return Plan(with_secrets(env) if at_work else env, has_own_engine, at_work)


def with_public_media(env: Mapping[str, str]) -> dict[str, str]:
    """Makes the media engine reachable from outside if the public URL is not local.

    The advertised address may be a NAT router's, which the recorder on this machine often
    cannot reach, so the machine's own address is advertised too.
    """
    full_env = dict(env)
    public_host = urlsplit(env.get("CHIBO_PUBLIC_URL", "")).hostname
    if public_host and not is_here(public_host):
        full_env["CHIBO_MEDIA_HOST"] = env.get("CHIBO_MEDIA_HOST") or "0.0.0.0"
    ips = [word.strip() for word in env.get("CHIBO_MEDIA_NODE_IP", "").split(",") if word.strip()]
    listens_everywhere = full_env.get("CHIBO_MEDIA_HOST") in ("0.0.0.0", "::")
    if ips and listens_everywhere and not any(is_local(address) for address in ips):
        full_env["CHIBO_MEDIA_NODE_IP"] = ",".join([*ips, local_address()])
    return full_env


async def announce(env: Mapping[str, str], link: str | None) -> None:
    """Runs the start-up connection test and prints its output and the set-up link, if any.

    The test runs in a child process, so that its memory is freed afterwards.
    """
    client = await asyncio.create_subprocess_exec(
        *child_command(*CHIBO, "announce"),
        env={**os.environ, **env},
        stdin=asyncio.subprocess.DEVNULL,
        stdout=asyncio.subprocess.PIPE,
    )
    assert client.stdout is not None
    try:
        while line := await client.stdout.readline():
            _print(line.decode().rstrip())
            if link:
                _print(say("serve.first_link", url=link))
                link = None
        if link:  # the client ended without any output
            _print(say("serve.first_link", url=link))
        await client.wait()
    finally:
        if client.returncode is None:
            with suppress(ProcessLookupError):
                client.kill()
        await client.wait()


async def check_storage(config: Config) -> None:
    """Raises CannotStart if the blob store denies access, which no retry can fix.

    An unreachable or full store is only logged. Requests that need it fail until it is back.
    """
    try:
        await open_blobs(config.blob_url).check()
    except Unavailable as refusal:
        place = config.blob_url if config.blob_url.startswith("s3:") else str(config.data_dir)
        if refusal.code == "storage_refused":
            raise CannotStart(say("launch.storage_refused", place=place)) from None
        log.warning("storage", problem=refusal.code, place=place)


def runs_engine(env: Mapping[str, str]) -> bool:
    """Whether `serve` runs our own media engine."""
    return _kind(env) == "cell" and names_own_engine(env)


def _print(line: str) -> None:
    with suppress(OSError):  # a full log disk must not stop the server
        show(line, flush=True)


def _kind(env: Mapping[str, str]) -> str:
    return env.get("CHIBO_KIND") or "cell"


def _is_own_setting(name: str) -> bool:
    return name.startswith(("CHIBO_", "LIVEKIT_", "AWS_"))


def _socket_url(url: str) -> str:
    return url.replace("http", "ws", 1)


def _now() -> datetime:
    return datetime.now(UTC)

"""`chibo demo`: runs a cell's installation and its upper committee's on one machine."""

import asyncio
import os
import signal
import socket
import sys
from collections.abc import Iterator, Mapping
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path
from typing import BinaryIO

from server.base.logs import configure
from server.base.settings.transcription import fetched_model_folder
from server.base.texts import say
from server.demo import folder, once, seed, sip, terminal
from server.demo.director import Director, directing
from server.demo.follow_up import review_dossiers
from server.demo.history import seed_history, sign_documents
from server.demo.lan import LanAddress, prepare_lan
from server.demo.neighbours import seed_neighbours
from server.demo.year import past_sessions
from server.ops.forking import Forker
from server.ops.launch import (
    CannotStart,
    Plan,
    prepare_database,
    run_until_stopped,
    unavailable_ports,
    with_secrets,
)
from server.ops.memory import releasing_unused_memory
from signaling.config import default_workers
from signaling.shared.files import is_dir
from voting.translatable import join

USUAL_MEMBERS = 13  # with the chair, two thirds of the cell
HELPER = {"CHIBO_HELPER_NAME": "đồng chí Vân", "CHIBO_HELPER_PHONE": "0900 000 131"}
NAMES = {
    "cell": {
        "CHIBO_NAME": "Chi bộ bản Nà Lúa",
        "CHIBO_OPERATOR": "Văn phòng Đảng ủy xã Mường Tha",
        "CHIBO_PLACE": "Trụ sở xã Mường Tha",
    },
    "committee": {
        "CHIBO_NAME": "Đảng ủy xã Mường Tha",
        "CHIBO_OPERATOR": "Văn phòng Đảng ủy xã Mường Tha",
        "CHIBO_PLACE": "Trụ sở xã Mường Tha",
    },
}
APP_PORT_SETTINGS = {"cell": "CHIBO_PORT", "committee": "CHIBO_COMMITTEE_PORT"}
PORT_SETTINGS = (
    *APP_PORT_SETTINGS.values(),
    "CHIBO_MEDIA_PORT",
    "CHIBO_MEDIA_TCP_PORT",
    "CHIBO_MEDIA_UDP_PORT",
)
PASSED_ON = (
    "CHIBO_HOST",
    "CHIBO_MEDIA_PORT",
    "CHIBO_MEDIA_UDP_PORT",
    "CHIBO_MEDIA_TCP_PORT",
    "CHIBO_MEDIA_WORKERS",
    "CHIBO_WEB_DIST",
    "CHIBO_SCRIBE",
    "CHIBO_SCRIBE_DIR",
    "CHIBO_SCRIBE_MODEL",
    "CHIBO_SCRIBE_URL",
    # Another media server in the place of our own engine.
    "LIVEKIT_URL",
    "LIVEKIT_INTERNAL_URL",
    "LIVEKIT_API_KEY",
    "LIVEKIT_API_SECRET",
)
# Settings that the demo takes under a separate name for each of its two installations.
STORAGE_SETTINGS = {
    "CHIBO_DATABASE_URL": {
        "cell": "CHIBO_CELL_DATABASE_URL",
        "committee": "CHIBO_COMMITTEE_DATABASE_URL",
    },
    "CHIBO_BLOB_URL": {"cell": "CHIBO_CELL_BLOB_URL", "committee": "CHIBO_COMMITTEE_BLOB_URL"},
}
REFUSED = (*STORAGE_SETTINGS, "CHIBO_DATABASE_URL_FILE", "CHIBO_KEYS", "CHIBO_RECORDING_DIR")


@dataclass(frozen=True, slots=True)
class Options:
    """The flags of `chibo demo`."""

    fresh: bool
    members: int
    lan: bool
    history: bool
    year: bool
    tour: bool
    once: bool
    sip: bool


def run_demo(options: Options, forker: Forker) -> int:
    """Runs the demo until stopped (with `once`, for one session); returns the exit status."""
    root = Path(os.environ.get("CHIBO_DATA") or "data/demo").resolve()
    env = dict(os.environ)
    if options.once:  # may run beside another demo
        root = root / folder.ONCE
        env = free_ports() | env
    fresh = options.fresh or options.once
    check_settings(env, fresh)
    stored_here = not any(env.get(names["cell"]) for names in STORAGE_SETTINGS.values())
    with folder.claimed(root, fresh=fresh, stored_here=stored_here):
        terminal.say(f"Starting the demo. Its log is {root / folder.NAME}")
        with releasing_unused_memory(), folder.logging_to(root / folder.NAME) as pipe:
            configure("supervisor", pipe)
            try:
                return asyncio.run(_run(root, env, pipe.buffer, options, forker))
            finally:
                configure("supervisor")


async def _run(
    root: Path, env: Mapping[str, str], output: BinaryIO, options: Options, forker: Forker
) -> int:
    network = prepare_lan(root) if options.lan else None
    if options.sip:
        env = {**sip.sip_settings(root / "sip"), **env}
    plans = make_plans(root, env, network)
    if network:  # the simulated people must trust the demo's certificate too
        os.environ["SSL_CERT_FILE"] = plans[0].env["SSL_CERT_FILE"]
    require_free_ports(plans)
    cell, committee = (plan.config for plan in plans)
    if options.sip:
        sip.require_gateway(cell)
    bypass_proxy(cell.hostname)
    for config, other in ((cell, committee), (committee, cell)):
        prepare_database(config)
        seed.seed_accounts(config)
        seed.update_peer_address(config, other)
    results: once.Results | None = None

    async def when_healthy() -> None:
        nonlocal results
        year = options.year or options.tour
        if options.sip:  # before a session is convened
            await sip.allow_telephones(cell, committee)
        await seed.seed_over_http(cell, committee, year=year, monthly=not options.once)
        if options.sip:
            await sip.register_room_system(cell)
        folder.mark_seeded(root)
        async with directing(cell, committee) as director:
            if options.once:
                sample = await director.sample_session()
                results = await once.download(committee, sample.id, root / folder.RESULTS)
                signal.raise_signal(signal.SIGTERM)
            else:
                show_addresses(plans, network)
                if options.sip:
                    sip.show_sip_addresses(cell)
                _start_background_work(director, options)
                await asyncio.Event().wait()

    await run_until_stopped(plans, output, when_healthy, forker)
    passed = not options.once or (results is not None and await once.verify(results))
    return 0 if passed else 1


def _start_background_work(director: Director, options: Options) -> None:
    director.start(director.recover())
    for installation in (director.cell, director.committee):
        director.start(director.serve_tours(installation))
    if options.members or options.tour:
        count = options.members or USUAL_MEMBERS
        director.start(director.fill_other_sessions(count, always=bool(options.members)))
    if options.year or options.tour:
        director.start(_complete_year(director, options.tour))
    if options.history:
        director.start(seed_history(director.cell.config))


async def _complete_year(director: Director, with_sample: bool) -> None:
    """Accepts and signs the documents of the demo's past sessions, and adds other cells.

    Signing is slow, so the live sample session runs first.
    """
    past = await director.cell.database.read(past_sessions)
    director.start(review_dossiers(director.committee.config, past))
    if with_sample:
        await director.sample_session()
        terminal.say(f"\nReady. Open {director.cell.config.public_url} and choose a role.")
        director.start(seed_neighbours(director.cell, director.committee.config))
    for session_id in past:
        await sign_documents(director.cell, session_id)


def bypass_proxy(host: str) -> None:
    """Keeps the traffic between the demo's processes away from a proxy in the environment."""
    current = os.environ.get("no_proxy") or os.environ.get("NO_PROXY")
    if current != "*":
        hosts = ",".join(filter(None, (current, host, "localhost", "127.0.0.1")))
        os.environ.update(no_proxy=hosts, NO_PROXY=hosts)


def free_ports() -> dict[str, str]:
    """Picks a free port for each port setting."""
    ports = {"CHIBO_MEDIA_WORKERS": "1"}  # each further worker would take the next port
    with ExitStack() as stack:
        for name in PORT_SETTINGS:
            kind = socket.SOCK_DGRAM if "UDP" in name else socket.SOCK_STREAM
            probe = stack.enter_context(socket.socket(type=kind))
            probe.bind(("127.0.0.1", 0))
            ports[name] = str(probe.getsockname()[1])
    return ports


def require_free_ports(plans: list[Plan]) -> None:
    """Raises CannotStart, in English and naming the demo's setting, if a port is unavailable."""
    problems = [problem for plan in plans for problem in _port_problems(plan)]
    if problems:
        advice = "set the variable in brackets to a free port"
        raise CannotStart(f"Cannot open port {'; '.join(problems)}; {advice}.")


def _port_problems(plan: Plan) -> Iterator[str]:
    """Describes each unavailable port, e.g. "8001 (CHIBO_COMMITTEE_PORT): permission denied"."""
    app_port_setting = APP_PORT_SETTINGS[plan.config.installation_kind]
    for error_number, port_labels in unavailable_ports([plan]).items():
        reason = os.strerror(error_number).lower()
        for label in port_labels:
            demo_label = label.replace("CHIBO_PORT", app_port_setting)
            yield f"{demo_label}: {reason}"


def check_settings(env: Mapping[str, str], fresh: bool) -> None:
    """Raises CannotStart for an invalid port, or a setting that both installations would share."""
    for name in PORT_SETTINGS:
        if (port := env.get(name, "").strip()) and not (port.isdecimal() and int(port) < 2**16):
            raise CannotStart(f"{name} is {port!r}; set it to a port number up to 65535.")
    if shared := [name for name in REFUSED if env.get(name)]:
        raise CannotStart(say("demo.shared_setting", names=", ".join(shared)))
    for names_by_kind in STORAGE_SETTINGS.values():
        settings = list(names_by_kind.values())
        urls = [url for name in settings if (url := env.get(name))]
        names = join(settings, say("command.and"))
        if len(urls) == 1 or len(set(urls)) < len(urls):
            raise CannotStart(say("demo.one_each", names=names))
        if fresh and urls:
            raise CannotStart(say("demo.fresh_elsewhere", names=names))


def per_installation_setting(setting: str, kind: str) -> str:
    """Returns a setting's name for one installation, e.g. CHIBO_CELL_DATABASE_URL."""
    return STORAGE_SETTINGS[setting][kind]


def make_plans(root: Path, env: Mapping[str, str], network: LanAddress | None) -> list[Plan]:
    """Builds the launch plans of the cell's and the committee's installations."""
    ports = {
        "cell": int(env.get("CHIBO_PORT") or 8000),
        "committee": int(env.get("CHIBO_COMMITTEE_PORT") or 8001),
    }
    host = network.host if network else "localhost"
    scheme = "https" if network else "http"
    urls = {kind: f"{scheme}://{host}:{port}" for kind, port in ports.items()}
    passed = {name: env[name] for name in PASSED_ON if env.get(name)}
    # Where `chibo model fetch` puts it: outside the two installations, so that --fresh keeps it.
    model_folder = fetched_model_folder(Path(env.get("CHIBO_DATA") or "data"))
    has_remote_recogniser = "CHIBO_SCRIBE_URL" in passed
    if is_dir(model_folder) and not has_remote_recogniser:
        passed.setdefault("CHIBO_SCRIBE_DIR", str(model_folder.absolute()))
    gateway = {name: value for name, value in env.items() if name.startswith("CHIBO_SIP")}
    plans = []
    for kind, other in (("cell", "committee"), ("committee", "cell")):
        settings = {
            # The demo's cell holds one session at a time, and a room is never split: on a small
            # machine more workers would only take memory from the recorder and the browsers.
            "CHIBO_MEDIA_WORKERS": str(max(1, default_workers() // 2)),
            **passed,
            # Named here in any case: the processes also inherit the surrounding environment.
            "CHIBO_DATABASE_URL": env.get(per_installation_setting("CHIBO_DATABASE_URL", kind), ""),
            "CHIBO_BLOB_URL": env.get(per_installation_setting("CHIBO_BLOB_URL", kind), ""),
            **NAMES[kind],
            **HELPER,
            **(gateway if kind == "cell" else {"CHIBO_SIP": "off"}),
            **(network.env(int(passed.get("CHIBO_MEDIA_PORT", "7880"))) if network else {}),
            "CHIBO_DATA": str(root / kind),
            "CHIBO_DEMO": "1",
            "CHIBO_KIND": kind,
            "CHIBO_PORT": str(ports[kind]),
            "CHIBO_PUBLIC_URL": urls[kind],
            "CHIBO_DEMO_OTHER_URL": urls[other],
        }
        # On the network LIVEKIT_URL is that of our own engine, whatever was passed on.
        own_media = kind == "cell" and (network is not None or not passed.get("LIVEKIT_URL"))
        plans.append(Plan(with_secrets(settings), media=own_media))
    return plans


def show_addresses(plans: list[Plan], network: LanAddress | None) -> None:
    """Prints the start page's address. That page leads to every person."""
    config = plans[0].config
    # Scripts wait for the Vietnamese words of this line.
    lines = ["", f"  Start page / Trang bắt đầu: {config.public_url}", ""]
    if config.words.enabled and not config.words.recognises:
        lines.append(f"  For captions, run `{sys.argv[0]} model fetch` and start again.")
    terminal.say("\n".join([*lines, "  All people are invented. Ctrl-C stops the demo.", ""]))
    if network:
        network.show(config.public_url)

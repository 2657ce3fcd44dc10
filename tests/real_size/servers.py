"""Serves generated data: an application process and a worker process for each installation."""

import asyncio
import os
import subprocess
import sys
from collections.abc import AsyncIterator
from contextlib import ExitStack, asynccontextmanager, closing, suppress
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path

import httpx

from server.base.keys import Keyring, new_id
from server.config import Config
from server.demo.people import OFFICER
from server.demo.seed import update_peer_address
from server.http.authenticate import csrf_token
from server.recordings.recogniser.app_client import AppRequestFailed, TranscriberClient
from server.store.accounts.people import account_by_phone
from server.store.database import Connection, Database
from tests.real_size.generator import installations
from tests.support.installations import Installation
from tests.support.people import add_sign_in
from tests.support.stack import ROOT, START_SECONDS, answers
from tests.support.waiting import until


@dataclass(frozen=True, slots=True)
class Servers:
    cell: Installation
    committee: Installation
    pids: dict[str, int]  # by names such as "cell worker"


@asynccontextmanager
async def serving(folder: Path, port: int = 0) -> AsyncIterator[Servers]:
    """Serves the cell on `port` and the committee on the next one, or both on free ports.

    The workers have only just been started when this yields.
    """
    cell, committee = sites = installations(folder)
    renumbered_sites = sites if port else ()
    for number, site in enumerate(renumbered_sites, port):
        site.env |= {"CHIBO_PORT": str(number), "CHIBO_PUBLIC_URL": f"http://127.0.0.1:{number}"}
        site.config, site.port = Config.load(site.env), number
    update_peer_address(cell.config, committee.config)
    update_peer_address(committee.config, cell.config)
    with ExitStack() as stack:
        pids = dict(_start(stack, site, "app") for site in sites)
        await until(lambda: all(answers(f"{site.url}/healthz") for site in sites), START_SECONDS)
        pids |= dict(_start(stack, site, "worker") for site in sites)
        stack.callback(asyncio.create_task(_poll_as_recogniser(cell)).cancel)
        yield Servers(cell, committee, pids)


def signed_in(data: Path, url: str, phone: str = OFFICER.phone) -> httpx.Client:
    """Returns a client of the installation in `data`, signed in with a fresh second factor."""
    token, sign_in_id = new_id(), new_id()

    def write(conn: Connection) -> None:
        account_id = account_by_phone(conn, phone).id
        add_sign_in(conn, account_id, token, datetime.now(UTC), timedelta(hours=8), id=sign_in_id)

    with closing(Database(f"sqlite:///{data}/chibo.db")) as database:
        database.write_blocking(write)
    headers = {"origin": url, "x-csrf": csrf_token(Keyring.open(data / "keys"), sign_in_id)}
    return httpx.Client(
        base_url=url, cookies={"chibo": token}, headers=headers, timeout=600, trust_env=False
    )


def _start(stack: ExitStack, site: Installation, role: str) -> tuple[str, int]:
    kind, command = site.config.installation_kind, [sys.executable, "-m", "server.cli", role]
    with (site.config.data_dir.parent / f"{kind}-{role}.log").open("ab") as log:
        env = os.environ | site.env
        process = subprocess.Popen(command, cwd=ROOT, env=env, stdout=log, stderr=log)
    stack.callback(stack.enter_context(process).terminate)
    return f"{kind} {role}", process.pid


async def _poll_as_recogniser(cell: Installation) -> None:
    """Asks for transcription jobs, upon which the application logs the finished transcript."""
    client = TranscriberClient(cell.url, Keyring.open(cell.config.keys_dir).worker_token)
    while True:
        await asyncio.sleep(5)
        with suppress(AppRequestFailed):
            await asyncio.to_thread(client.jobs)

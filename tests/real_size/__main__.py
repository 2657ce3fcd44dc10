"""Generates a session of real size in a folder, or serves a generated one until interrupted."""

import argparse
import asyncio
import signal
from pathlib import Path

from tests.real_size.generator import generate
from tests.real_size.script import Fault, Size
from tests.real_size.servers import serving, signed_in


async def serve(folder: Path, port: int) -> None:
    stopped = asyncio.Event()
    for number in (signal.SIGINT, signal.SIGTERM):
        asyncio.get_running_loop().add_signal_handler(number, stopped.set)
    async with serving(folder, port) as servers:
        print(f"cell: {servers.cell.url}\ncommittee: {servers.committee.url}")
        with signed_in(folder / "committee", servers.committee.url) as officer:
            print(f"the officer's cookie: chibo={officer.cookies['chibo']}", flush=True)
        await stopped.wait()


def main() -> None:
    parser = argparse.ArgumentParser(prog="python -m tests.real_size", description=__doc__)
    parser.add_argument("action", choices=("generate", "serve"))
    parser.add_argument("folder", type=Path)
    parser.add_argument("--minutes", type=float, default=Size().minutes, help="12 or more")
    parser.add_argument("--cameras", type=int, default=Size().cameras)
    parser.add_argument("--site", action="store_true", help="four members sit at a site")
    parser.add_argument("--fault", type=Fault, choices=list(Fault))
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--port", type=int, default=0, help="the cell's; the committee's is next")
    options = parser.parse_args()
    folder = options.folder.resolve()
    if options.action == "serve":
        if not (folder / "cell").is_dir():
            parser.error(f"{folder} holds no session: generate one first")
        asyncio.run(serve(folder, options.port))
    elif folder.exists():
        parser.error(f"{folder} exists: name a new folder")
    else:
        has_site = options.site or options.fault is Fault.SITE_CUT_OFF
        size = Size(options.minutes, cameras=options.cameras, site_members=4 * has_site)
        print(asyncio.run(generate(folder, size, options.seed, options.fault)))


if __name__ == "__main__":
    main()

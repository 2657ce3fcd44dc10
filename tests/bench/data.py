"""Benchmark of a member's data use per hour in each data-saving mode, in both directions."""

import asyncio
import re
import tempfile
import time
from collections.abc import Mapping, Sequence
from contextlib import ExitStack
from pathlib import Path
from typing import Any

from tests.bench.engines import ENGINES
from tests.bench.results import Row, beside_peer, spread
from tests.e2e.thin_line import LISTEN, SPEAKER, WIDTHS, Session, behind_relay
from tests.recording.recorder_rig import KEY, SECRET
from tests.support.stack import started

NAME = "data"
SETTLE, SECONDS = 6.0, 10.5  # one loop of the speech


async def _hour(session: Session) -> dict[str, float]:
    """Measures megabytes per hour and speech intelligibility (STOI)."""
    ways = {"down": session.line.down, "up": session.line.up}
    began, before = time.monotonic(), {name: way.octets for name, way in ways.items()}
    stoi = await session.understood(SECONDS)
    scale = 3600 / (time.monotonic() - began) / 1e6
    megabytes = {name: round((way.octets - before[name]) * scale, 2) for name, way in ways.items()}
    return {**megabytes, "both": round(sum(megabytes.values()), 2), "stoi": round(stoi, 3)}


async def _modes(session: Session, runs: int) -> list[dict[str, Any]]:
    member, results = session.member, []
    check = member.page.url
    for mode in (LISTEN, SPEAKER):
        await member.page.goto(check)
        button = member.button(re.compile(f"^{mode}"))
        (stated,) = re.findall(r"(\d+)\sMB", await button.inner_text())
        await button.click()
        await member.hears()
        await (session.call_roll() if mode == LISTEN else member.sees_moving_pictures())
        await asyncio.sleep(SETTLE)
        hours = [await _hour(session) for _ in range(runs)]
        widths = await member.page.evaluate(WIDTHS)
        assert widths == ([160] if mode == SPEAKER else []), (mode, widths)
        results.append({"mode": mode, "stated": int(stated), "runs": hours})
    return results


async def _run(engine: str, runs: int) -> list[dict[str, Any]]:
    with ExitStack() as leaving:
        folder = Path(leaving.enter_context(tempfile.TemporaryDirectory(prefix="chibo-data-")))
        if engine == "chibo":
            stack = leaving.enter_context(started(folder, CHIBO_MEDIA_WORKERS="1"))
            ports = stack.media_port, int(stack.env["CHIBO_MEDIA_UDP_PORT"])
        else:
            process, media = leaving.enter_context(ENGINES[engine](folder))
            settings = {
                "LIVEKIT_URL": process.url,
                "LIVEKIT_INTERNAL_URL": process.url.replace("ws:", "http:"),
                "LIVEKIT_API_KEY": KEY,
                "LIVEKIT_API_SECRET": SECRET,
            }
            stack = leaving.enter_context(started(folder / "demo", **settings))
            ports = int(process.url.rpartition(":")[2]), media
        async with behind_relay(stack, *ports) as session:
            return [{"engine": engine, **mode} for mode in await _modes(session, runs)]


def measure(engines: Sequence[str] = tuple(ENGINES), runs: int = 1) -> dict[str, Any]:
    results = {"modes": [mode for engine in engines for mode in asyncio.run(_run(engine, runs))]}
    print(as_table(results))
    return results


def summary(results: Mapping[str, Any]) -> list[Row]:
    def figure(rows: list[Any]) -> str:
        return f"{spread([run['both'] for run in rows[0]['runs']], '.0f')} MB"

    listening = [row for row in results["modes"] if row["mode"] == "Chỉ nghe"]
    return [beside_peer("Data for an hour of listening", listening, figure)]


def as_table(results: Mapping[str, Any]) -> str:
    lines = [
        "| mode | engine | the screen says, MB an hour | measured | received | sent | STOI |",
        "|---|---|---|---|---|---|---|",
    ]
    for row in results["modes"]:
        cells = [
            spread([run[key] for run in row["runs"]]) for key in ("both", "down", "up", "stoi")
        ]
        lines.append(f"| {row['mode']} | {row['engine']} | {row['stated']} | {' | '.join(cells)} |")
    return "\n".join(lines)

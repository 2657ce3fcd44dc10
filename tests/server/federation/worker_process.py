"""Starts and ends `chibo worker` as a process."""

import asyncio
import os
import sys

from tests.support.installations import Installation
from tests.support.settings import SECRETS

START_SECONDS = 90  # a guard: a process that starts beside many others


async def started(
    installation: Installation, role: str = "worker", **more: str
) -> asyncio.subprocess.Process:
    config = installation.config
    env = os.environ | {
        "CHIBO_DATA": str(config.data_dir),
        "CHIBO_PORT": str(config.port),
        "CHIBO_PUBLIC_URL": config.public_url,
        **SECRETS,
        **more,
    }
    return await asyncio.create_subprocess_exec(
        sys.executable, "-m", "server.cli", role, env=env, stderr=asyncio.subprocess.DEVNULL
    )


async def ended(process: asyncio.subprocess.Process | None) -> None:
    """Kills the process and waits for it, so that no warning leaks into a later test."""
    if process is not None and process.returncode is None:
        process.kill()
        await process.wait()

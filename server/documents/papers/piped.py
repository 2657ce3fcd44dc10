"""A Python subprocess that reads untrusted files from a pipe, so that its crash harms nobody."""

import asyncio

import structlog

from server.base.errors import Unavailable
from server.base.priority import lower_priority
from server.documents.papers.sandbox import python_command

log = structlog.get_logger()


async def run_piped(module: str, data: bytes, timeout: float) -> bytes:
    """The output of the module's `main`; empty when it crashed or used up its time or memory.

    Raises Unavailable when it cannot be started, or gets no turn on a busy machine.
    """
    try:
        child = await asyncio.create_subprocess_exec(
            *python_command(module),
            stdin=asyncio.subprocess.PIPE,
            stdout=asyncio.subprocess.PIPE,
            stderr=asyncio.subprocess.DEVNULL,
            env={"LANG": "C.UTF-8", "OPENBLAS_NUM_THREADS": "1"},  # none of our secrets
            preexec_fn=lower_priority,
        )
    except OSError as error:
        log.error("renderer_not_started", exc_info=error)
        raise Unavailable("renderer_away") from None
    try:
        answer, _ = await asyncio.wait_for(child.communicate(data), timeout)
    except TimeoutError:
        log.warning("renderer_too_slow", size=len(data))
        raise Unavailable("renderer_busy") from None
    finally:
        if child.returncode is None:
            child.kill()
            await child.wait()
    if child.returncode != 0:
        log.warning("renderer_failed", status=child.returncode, size=len(data))
        return b""
    return answer

"""One run of `ballot_cost`. It runs inside each compared version, so it imports only `flood`."""

import asyncio
import tempfile
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from pathlib import Path
from unittest.mock import patch

from tests.bench import flood


def milliseconds_per_ballot() -> float:
    watched = flood.Flood.watched

    @asynccontextmanager
    async def one_socket_each(session: flood.Flood) -> AsyncIterator[None]:
        async with AsyncExitStack() as stack:
            with patch.object(flood, "EACH", 1):
                await stack.enter_async_context(watched(session))
            yield

    with (
        tempfile.TemporaryDirectory(prefix="chibo-") as folder,
        patch.object(flood.Flood, "watched", one_socket_each),
    ):
        result = asyncio.run(flood._session(Path(folder), "", flood.MEMBERS, killed=False))
    return float(round(1000 * result["processor"] / result["acknowledged"], 2))

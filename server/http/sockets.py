"""Reauthorises an open WebSocket."""

import asyncio
import contextlib
import time
from collections.abc import Callable

from starlette.websockets import WebSocket

from server.base.errors import Refused, Unavailable
from server.http.authenticate import authenticate
from server.http.authorise import authorise
from server.http.call import Call
from server.store.caller import Principal

# Seconds between checks even without a change; a check also keeps the sign-in from idling out.
RECHECK_INTERVAL = 30.0
RECHECK_STEP = 3.0  # seconds; sockets that are due within one step are checked in one batch
AGAIN = 1.0  # seconds until an unavailable database is retried


async def wait_for_revocation(
    call: Call, socket: WebSocket, admitted: Callable[[Principal], None] = lambda _: None
) -> int:
    """Waits until the caller loses access to the socket and returns the close code.

    The code is 4000 plus the status that the same request gets over HTTP. `admitted` is
    called with the current principal after each check that passes.
    """
    services = call.services
    with services.revocations.watch(call.sign_in_id) as changed:
        while True:
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(RECHECK_INTERVAL - time.monotonic() % RECHECK_STEP):
                    await changed.wait()
            changed.clear()
            now = services.clock()
            try:
                principal = await authenticate(services, socket, now)
                principal = await authorise(services, call.route, call.path, principal, now)
            except Unavailable:  # the database is down
                await asyncio.sleep(AGAIN)
                changed.set()
            except Refused as refused:
                return 4000 + refused.status
            else:
                admitted(principal)

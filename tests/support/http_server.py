"""Serves an application on loopback in the test's own event loop."""

import asyncio
import socket

import uvicorn

from tests.support.waiting import until


class HttpServer(uvicorn.Server):
    """Stops as soon as its requests have ended; uvicorn sleeps up to 0.2 seconds before that."""

    async def start(self) -> int:
        """Starts the server and returns its port."""
        self._stopping = asyncio.Event()
        self._serving = asyncio.create_task(self.serve())
        await until(lambda: self.started or self._serving.done())
        assert self.started, self._serving.result()
        return self.servers[0].sockets[0].getsockname()[1]

    async def stop(self) -> None:
        self.should_exit = True
        self._stopping.set()
        await self._serving

    async def main_loop(self) -> None:
        tasks = [asyncio.create_task(work) for work in (super().main_loop(), self._stopping.wait())]
        await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        for task in tasks:
            task.cancel()

    async def shutdown(self, sockets: list[socket.socket] | None = None) -> None:
        for listener in self.servers:
            listener.close()
        await asyncio.sleep(0.002)  # connections that were just accepted or closed are noted
        if self.server_state.connections or self.server_state.tasks:
            await super().shutdown(sockets)
        else:
            await self.lifespan.shutdown()

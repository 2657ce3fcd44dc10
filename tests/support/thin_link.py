"""Two network namespaces, joined only by a seeded line that impairs every IP packet.

The caller's namespace is the server's. It must be a new one (`unshare --net`), which needs root.
"""

import asyncio
import ctypes
import fcntl
import multiprocessing
import os
import random
import signal
import socket
import struct
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from multiprocessing.connection import Connection
from typing import NamedTuple

SERVER, MEMBER = "10.85.0.1", "10.85.0.2"
BURST_SECONDS = 0.12  # the mean length of a loss burst
QUEUE_SECONDS = 1.0
MTU = 1400
UPWARD_SEED = 1000  # added to the seed, so that the two directions lose at different times
DEVICE = "line0"
TUNSETIFF, TUN_WITHOUT_HEADER = 0x400454CA, 0x1001  # linux/if_tun.h
CLONE_NEWNET, PR_SET_PDEATHSIG = 0x40000000, 1
LIBC = ctypes.CDLL(None, use_errno=True)


@dataclass(frozen=True, slots=True)
class Line:
    rate: int  # bit/s each way
    round_trip: float  # seconds
    loss: float  # the share of the time that lies in a burst


CLEAR = Line(20_000_000, 0.02, 0.0)


class Direction:
    """One way of a line: a rate with a drop-tail queue, then loss bursts in time, then a delay."""

    def __init__(self, line: Line, seed: int, now: float) -> None:
        self._line = line
        self._random = random.Random(seed)
        self._busy_until = self._burst_from = self._burst_until = now
        self.offered = self.carried = 0  # bytes; those lost in a burst count as carried

    def arrival(self, size: int, now: float) -> float | None:
        """Returns when a packet of `size` bytes arrives, or None if it is lost."""
        self.offered += size
        if self._busy_until - now > QUEUE_SECONDS:
            return None
        self.carried += size
        self._busy_until = max(now, self._busy_until) + size * 8 / self._line.rate
        if self._is_in_burst(self._busy_until):
            return None
        return self._busy_until + self._line.round_trip / 2

    def _is_in_burst(self, at: float) -> bool:
        loss = self._line.loss
        if not loss:
            return False
        calm_seconds = BURST_SECONDS * (1 - loss) / loss
        while self._burst_until < at:
            self._burst_from = self._burst_until + self._random.expovariate(1 / calm_seconds)
            self._burst_until = self._burst_from + self._random.expovariate(1 / BURST_SECONDS)
        return self._burst_from <= at


class Traffic(NamedTuple):
    """Bytes with IP headers since the line was last set."""

    offered_down: int
    carried_down: int
    offered_up: int
    carried_up: int


class Link:
    """Controls the process that carries the packets and holds the member's namespace."""

    def __init__(self, pid: int, pipe: Connection) -> None:
        self._namespace = f"/proc/{pid}/ns/net"
        self._pipe = pipe

    @property
    def launcher(self) -> tuple[str, ...]:
        """What precedes a command that shall run on the member's side."""
        return "nsenter", f"--net={self._namespace}"

    def member_socket(self) -> socket.socket:
        """Returns a new TCP socket on the member's side."""
        with open("/proc/thread-self/ns/net") as own, open(self._namespace) as members:
            _check(LIBC.setns(members.fileno(), CLONE_NEWNET))
            try:
                return socket.socket()
            finally:
                _check(LIBC.setns(own.fileno(), CLONE_NEWNET))

    def set(self, line: Line) -> None:
        """Replaces the line. Its loss bursts start again from the seed."""
        self._pipe.send(line)
        self._pipe.recv()

    def traffic(self) -> Traffic:
        self._pipe.send(None)
        return Traffic(*self._pipe.recv())


@contextmanager
def thin_link(seed: int) -> Iterator[Link]:
    """Yields a link whose line is clear. Call it before an event loop or a thread starts."""
    if [name for _, name in socket.if_nameindex() if _is_up(name)]:
        raise RuntimeError("this is no new network namespace: run under `unshare --net`")
    forking = multiprocessing.get_context("fork")
    near, far = forking.Pipe()
    process = forking.Process(target=_hold_namespace, args=(seed, far))
    process.start()
    far.close()
    try:
        assert process.pid
        link = Link(process.pid, near)
        link.traffic()  # answered once both devices exist
        yield link
    finally:
        process.kill()
        process.join()


def _is_up(device: str) -> bool:
    return bool(subprocess.check_output(["ip", "link", "show", "dev", device, "up"]).strip())


def _hold_namespace(seed: int, pipe: Connection) -> None:
    LIBC.prctl(PR_SET_PDEATHSIG, signal.SIGKILL)
    os.nice(-10)  # a busy machine must not add delay
    server_device = _open_device(SERVER, MEMBER)
    _check(LIBC.unshare(CLONE_NEWNET))
    member_device = _open_device(MEMBER, SERVER)
    asyncio.run(_carry(server_device, member_device, seed, pipe))


def _open_device(own_address: str, other_address: str) -> int:
    device = os.open("/dev/net/tun", os.O_RDWR | os.O_NONBLOCK)
    fcntl.ioctl(device, TUNSETIFF, struct.pack("16sH", DEVICE.encode(), TUN_WITHOUT_HEADER))
    for command in (
        "link set lo up",
        f"address add {own_address}/32 dev {DEVICE}",
        f"link set {DEVICE} mtu {MTU} up",
        f"route add {other_address} dev {DEVICE} congctl cubic",
    ):
        subprocess.run(["ip", *command.split()], check=True)
    return device


async def _carry(server_device: int, member_device: int, seed: int, pipe: Connection) -> None:
    loop = asyncio.get_running_loop()
    directions: dict[int, Direction] = {}  # by the device that sends

    def set_line(line: Line) -> None:
        directions[server_device] = Direction(line, seed, loop.time())
        directions[member_device] = Direction(line, seed + UPWARD_SEED, loop.time())

    def forward(source: int, sink: int) -> None:
        packet = os.read(source, 2 * MTU)
        arrival = directions[source].arrival(len(packet), loop.time())
        if arrival is not None:
            loop.call_at(arrival, os.write, sink, packet)

    def answer() -> None:
        if line := pipe.recv():
            set_line(line)
        down, up = directions[server_device], directions[member_device]
        pipe.send((down.offered, down.carried, up.offered, up.carried))

    set_line(CLEAR)
    loop.add_reader(server_device, forward, server_device, member_device)
    loop.add_reader(member_device, forward, member_device, server_device)
    loop.add_reader(pipe.fileno(), answer)
    await asyncio.Event().wait()


def _check(result: int) -> None:
    if result:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))

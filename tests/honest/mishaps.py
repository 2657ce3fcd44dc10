"""Mishaps in honest sessions; each returns text that the verdict's note must contain."""

from collections.abc import Awaitable, Callable
from datetime import timedelta

from tests.honest.world import World

Mishap = Callable[[World], Awaitable[str]]
MEMBER = "p04"
RECONNECTED, OFF, CUT_OFF = "mất kết nối rồi vào lại", "cấp trên không chạy từ", "do mất kết nối"
CLOCK = "Đồng hồ máy của chi bộ có lúc"


async def reconnect(world: World) -> str:
    world.recorder.unpublish(MEMBER)
    world.m.drop(MEMBER)
    await world.passes(world.chance.uniform(5, 90))
    world.m.connect(MEMBER)
    world.recorder.publish(MEMBER)
    return RECONNECTED


async def reload(world: World) -> str:
    """Simulates a page reload whose delayed first packets give a segment a late timestamp."""
    await reconnect(world)
    world.recorder.tracks[MEMBER].misdated = timedelta(seconds=world.chance.uniform(3, 8))
    await world.passes(10)
    world.recorder.cut(MEMBER)
    return "một máy kết nối lại"


async def page_without_connection(world: World) -> str:
    """Simulates a page that loses its WebSocket while its media keeps flowing."""
    world.m.drop(MEMBER)
    await world.passes(world.chance.uniform(100, 150))
    world.m.connect(MEMBER)
    return RECONNECTED


async def second_device(world: World) -> str:
    world.m.wait(1).certify(world.chance.choice(["p02", MEMBER, "p05"]))
    return "dùng hai máy"


async def overload(world: World) -> str:
    """Simulates an overloaded worker that sends nothing while the session continues."""
    return await _without_messages(world, world.chance.uniform(140, 200), "quá tải")


async def cut_off(world: World) -> str:
    return await _without_messages(world, world.chance.uniform(180, 360), CUT_OFF)


async def _without_messages(world: World, seconds: float, words: str) -> str:
    world.messages_pass, words = False, of_delay(world, words)
    world.m.give(MEMBER, "ask-floor").give(MEMBER, "withdraw-floor")
    await world.passes(seconds)
    world.messages_pass = True
    return words


def of_delay(world: World, words: str) -> str:
    """Returns the expected note for a delay: `words`, or CLOCK if the clock was set back.

    While the log's time stands still, a delay cannot be told from the clock's step.
    """
    return CLOCK if world.m.clock < world.m.now else words


async def application_restart(world: World) -> str:
    everybody, world.application_runs = world.m.connected(), False
    await world.passes(world.chance.uniform(10, 120))
    world.application_runs = True
    world.m.alive().alive(*everybody)
    return "khởi động lại"


async def recorder_restart(world: World) -> str:
    world.recorder.die()
    await world.passes(world.chance.uniform(10, 90))
    world.recorder.start_again()
    return "gián đoạn"


async def committee_off(world: World) -> str:
    world.stop_committee()
    await world.passes(world.chance.uniform(65, 300))
    await world.start_committee()
    return OFF


def _by(world: World) -> timedelta:
    return timedelta(seconds=world.chance.uniform(80, 280))


async def cell_clock_forward(world: World) -> str:
    world.m.offset += _by(world)
    return "nhanh hơn đồng hồ"


async def cell_clock_back(world: World) -> str:
    world.m.offset -= _by(world)
    return CLOCK


async def committee_clock_forward(world: World) -> str:
    world.committee_offset += _by(world)
    return "chậm hơn đồng hồ"


async def committee_clock_back(world: World) -> str:
    world.committee_offset -= _by(world)
    return "nhanh hơn đồng hồ"


OF_DEVICES = (reconnect, reload, page_without_connection, second_device)
OF_PROCESSES = (application_restart, recorder_restart)
OF_THE_CONNECTION = (overload, cut_off, committee_off)
# Before the session a clock has drifted; during it, it is stepped.
OF_CLOCKS = (cell_clock_forward, cell_clock_back, committee_clock_forward, committee_clock_back)

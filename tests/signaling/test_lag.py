"""The engine counts slow upkeep as lag only if media had to wait for it."""

import pytest

from signaling.config import MediaConfig
from signaling.engine import TICK, Engine
from tests.support.waiting import until


@pytest.mark.parametrize("yields", [False, True])
async def test_slow_upkeep_is_lag_unless_the_port_is_read_meanwhile(yields: bool) -> None:
    engine, times = Engine(MediaConfig("key", "s" * 32, udp_port=0, tcp_port=0)), [100.0]
    engine.clock = lambda: times[-1]

    async def slow_upkeep(now: float, load_state: object) -> None:
        times.append(now + 4 * TICK)
        if yields:
            engine._mux._read(engine._mux._sock)

    engine.create_room("r").tick = slow_upkeep
    await engine.start()
    await until(lambda: len(times) > 2, 20)
    await engine.stop()
    assert (engine.shedder.behind == 0) == yields

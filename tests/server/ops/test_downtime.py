"""The application records when it was not running."""

from pathlib import Path

from server.ops.monitoring.monitor import Monitor
from server.store.downtime import Downtime, all_downtimes
from tests.support.site import Site


async def test_long_gap_before_restart_is_recorded_as_downtime(tmp_path: Path) -> None:
    site = Site(tmp_path)
    async with site.running():
        site.clock.forward(hours=3)
        await Monitor(site.services, site.services.probes, in_application=True).run_once(
            site.clock()
        )
        stopped = site.clock()
        site.clock.forward(minutes=5)  # the worker may run on, but it receives nothing
        await Monitor(site.services, site.services.probes, in_application=False).run_once(
            site.clock()
        )
    site.clock.forward(minutes=2)
    expected = [Downtime(stopped, site.clock())]
    for _ in range(2):  # the second start is a quick restart
        again = Site(tmp_path)
        again.clock.now = site.clock()
        async with again.running():
            assert await again.services.database.read(all_downtimes) == expected
        site.clock.forward(seconds=20)

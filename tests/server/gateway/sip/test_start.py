"""The gateway's start and stop."""

import asyncio
import os
import signal
import sys
from contextlib import suppress

import pytest

from tests.server.gateway.sip.sipp import invite, refused, sipp
from tests.support.gateway import gateway_with_stand_in
from tests.support.stack import children
from tests.support.waiting import until


@pytest.mark.needs("kamailio", "sipp")
async def test_slow_synthesis_delays_neither_start_nor_stop(tmp_path):
    voice = tmp_path / "voice/bin/espeak-ng"
    voice.parent.mkdir(parents=True)
    voice.write_text(f"#!{sys.executable}\nimport time\ntime.sleep(600)\n")
    voice.chmod(0o755)
    more = {"CHIBO_SIP_PROMPTS_DIR": "", "PATH": f"{voice.parent}:{os.environ['PATH']}"}
    async with gateway_with_stand_in(tmp_path, **more) as (gateway, _):
        await sipp(gateway.settings.port, invite(), refused(503))
    assert gateway.process.returncode == 0
    assert "telephone_prompts_failed" not in gateway.log.read_text()


@pytest.mark.needs("kamailio")
async def test_supervised_gateway_replaces_an_orphaned_kamailio(tmp_path):
    async with gateway_with_stand_in(tmp_path, CHIBO_SEAT="gateway") as (gateway, app):
        kamailio = children(gateway.process.pid)[0]
        try:
            os.kill(kamailio, signal.SIGSTOP)
            gateway.process.kill()
            await until(lambda: not app.sockets)
            app.reports.clear()
            async with gateway.running():
                await until(lambda: app.reported("status"))
        finally:
            with suppress(ProcessLookupError):
                os.killpg(kamailio, signal.SIGKILL)


@pytest.mark.needs("kamailio")
async def test_gateway_stops_when_the_application_leaves_at_the_same_moment(tmp_path):
    async with gateway_with_stand_in(tmp_path) as (gateway, app):
        gateway.process.send_signal(signal.SIGSTOP)
        try:
            (control,) = app.sockets.values()
            control.transport.abort()
            await until(lambda: not app.sockets)
            gateway.process.terminate()
            gateway.process.send_signal(signal.SIGCONT)
            assert await asyncio.wait_for(gateway.process.wait(), 15) == 0
        finally:
            with suppress(ProcessLookupError):
                gateway.process.kill()

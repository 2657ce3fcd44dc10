"""The gateway under the supervisor, with the real application."""

import asyncio
import socket
from contextlib import ExitStack

import pytest

from server.ops.process_probes import fetch_readiness
from tests.server.gateway.sip.sipp import CALL, CALLER, HUNG_UP, keys, pause, sipp
from tests.server.ops.serving import SOON, serve
from tests.support.databases import with_schema
from tests.support.gateway import gateway_settings, short_prompts
from tests.support.ports import free_port
from tests.support.settings import METRICS_TOKEN
from tests.support.waiting import until_blocking

CODE = "7315926481"


@pytest.mark.needs("kamailio", "sipp")
def test_gateway_waits_for_its_port_and_then_hangs_up_on_three_wrong_codes(tmp_path):
    env = gateway_settings(tmp_path / "sip") | short_prompts(tmp_path / "sip")
    env |= {"CHIBO_PORT": str(free_port()), "CHIBO_METRICS_TOKEN": METRICS_TOKEN}
    port = int(env["CHIBO_SIP_PORT"])
    log_file = tmp_path / "log"
    with_schema(f"sqlite:///{tmp_path}/data/chibo.db")

    def readiness():
        return fetch_readiness(f"http://127.0.0.1:{env['CHIBO_PORT']}", 30, key=METRICS_TOKEN)

    with ExitStack() as cleanup:
        with socket.create_server(("127.0.0.1", port)):
            process = serve(tmp_path, **env)
            cleanup.callback(process.wait, SOON)
            cleanup.callback(process.terminate)
            assert process.stdout.readline().startswith("Sẵn sàng"), log_file.read_text()
            until_blocking(lambda: "CHIBO_SIP_PORT" in log_file.read_text())
            waiting = readiness()
            assert waiting["checks"]["gateway"] == "away"
            assert not [code for code in waiting["why"] if "gateway" in code]
        until_blocking(lambda: readiness()["checks"]["gateway"] == "ok", pause=0.5)
        asyncio.run(sipp(port, CALL, (pause(1) + keys(f"{CODE}#")) * 3, HUNG_UP))
    log = log_file.read_text() + process.communicate()[0]
    assert not [text for text in (CODE, CALLER, "Signal", '"key"', "job_failed") if text in log]

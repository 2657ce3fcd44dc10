"""The gateway under the supervisor, with the real application."""

import asyncio
import socket
from contextlib import ExitStack

import pytest

from server.ops.process_probes import fetch_readiness
from tests.server.gateway.sip.sipp import CALL, CALLER, HUNG_UP, keys, pause, sipp
from tests.support.gateway import gateway_settings, short_prompts
from tests.support.stack import started

CODE = "7315926481"


@pytest.mark.needs("kamailio", "sipp")
def test_gateway_waits_for_its_port_and_then_hangs_up_on_three_wrong_codes(tmp_path):
    env = gateway_settings(tmp_path / "sip") | short_prompts(tmp_path / "sip")
    port = int(env["CHIBO_SIP_PORT"])
    with ExitStack() as cleanup:
        with socket.create_server(("127.0.0.1", port)):
            stack = cleanup.enter_context(started(tmp_path / "demo", **env))
            stack.wait(lambda: "CHIBO_SIP_PORT" in stack.full_log.read_text(), 30)
            readiness = fetch_readiness(stack.url, 30)
            assert readiness["checks"]["gateway"] == "away"
            assert not [code for code in readiness["why"] if "gateway" in code]
        stack.wait(lambda: fetch_readiness(stack.url, 30)["checks"]["gateway"] == "ok", 60)
        asyncio.run(sipp(port, CALL, (pause(1) + keys(f"{CODE}#")) * 3, HUNG_UP))
    log = stack.full_log.read_text()
    assert not [text for text in (CODE, CALLER, "Signal", '"key"', "job_failed") if text in log]

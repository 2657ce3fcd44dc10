import io
import json
import logging
import time
from collections.abc import AsyncIterator
from pathlib import Path

import pytest
import structlog
from websockets.asyncio.client import connect
from websockets.exceptions import InvalidStatus

from server.base import logs
from server.federation.protocol.client import PeerRefused
from tests.server.ops.log_lines import lines
from tests.support.live_session import application
from tests.support.site import PASSWORD, Site

__all__ = ["lines"]


@pytest.fixture
async def site(tmp_path: Path) -> AsyncIterator[Site]:
    site = Site(tmp_path)
    async with site.running():
        yield site


def test_log_line_is_json_with_process_and_timestamp(lines: io.StringIO) -> None:
    structlog.get_logger().info("started", port=8000)
    line = json.loads(lines.getvalue())
    assert (line["event"], line["process"], line["port"]) == ("started", "app", 8000)
    assert line["timestamp"].endswith("Z")


@pytest.mark.parametrize(
    "private",
    [
        "0900000101",
        "+84 900 000 101",
        "0900 000 101",
        "482913",
        "an.nguyen+chibo@example.vn",
        "eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiJwMDEifQ.c2lnbmF0dXJlLXNpZ25hdHVyZQ1",
        "46Obc9HYs5cI92ksYqfRdjBl05ukHUO7E_VAMP_iW_I",
    ],
)
def test_phones_emails_and_tokens_are_masked_in_logs(lines: io.StringIO, private: str) -> None:
    structlog.get_logger().info("done", why=f"for {private} it was so")
    logging.getLogger("library").warning("saw %s", private)
    try:
        raise ValueError(f"cannot use {private}")
    except ValueError as error:
        structlog.get_logger().error("failed", exc_info=error)
    assert private not in lines.getvalue()
    assert lines.getvalue().count("***") >= 3


@pytest.mark.slow
@pytest.mark.parametrize(
    "word", ["A-", "eyJ-", "eyJa.", "0 ", "1-", "input_value=", "ế-", "a@", "a.", "a@a."]
)
def test_log_masking_runs_in_linear_time(word: str) -> None:
    """Anyone can get a long text logged, and masking it blocks the event loop."""
    began = time.process_time()
    logs.masked_text(word * (60_000 // len(word)))
    assert time.process_time() - began < 1  # some milliseconds; it was two minutes


def test_log_fields_called_name_password_or_text_are_masked(lines: io.StringIO) -> None:
    structlog.get_logger().info("x", name="Lò Văn Chung", password="a", text="ý kiến")
    assert not any(word in lines.getvalue() for word in ("Chung", '"a"', "ý kiến"))


def test_log_masking_keeps_ports_ids_and_timestamps(lines: io.StringIO) -> None:
    text = "port 18880, seq 150, session n4x7q2, 2026-11-22T16:55:45Z, 12.5 ms"
    structlog.get_logger().info("x", what=text)
    assert json.loads(lines.getvalue())["what"] == text


def test_delivery_failure_reason_is_not_masked_in_log(lines: io.StringIO) -> None:
    refused = PeerRefused(409, "report_differs", {})
    structlog.get_logger().warning("delivery_failed", kind="report", reason=str(refused))
    assert json.loads(lines.getvalue())["reason"] == "409 report_differs"


async def test_sign_in_logs_no_private_data(site: Site, lines: io.StringIO) -> None:
    await site.person("0900000101", "Lò Văn Chung")
    browser = await site.signed_in("0900000101")
    wrong = {"phone": "0900000101", "password": "nhầm mật khẩu"}
    await site.browser()("POST", "/api/sign-in/password", wrong)
    await site.browser()("POST", "/api/sign-in/password", {"phone": "0900000101"})
    log = lines.getvalue()
    assert '"route": "/api/sign-in/password"' in log
    hidden = ("0900000101", "Chung", PASSWORD, "nhầm", site.secrets["0900000101"])
    for private in (*hidden, browser.http.cookies["chibo"], browser.csrf):
        assert private not in log


async def test_unknown_http_method_is_not_echoed_in_log_or_metrics(site: Site, lines: io.StringIO):
    assert (await site.browser()("SESAME", "/api/me")).status_code == 405
    assert "SESAME" not in lines.getvalue() + site.services.metrics.render().decode()


async def test_websocket_log_omits_client_address_and_session_id(
    tmp_path: Path, lines: io.StringIO
) -> None:
    async with application(Site(tmp_path).config) as address:
        with pytest.raises(InvalidStatus):
            await connect(f"ws://{address}/api/sessions/n4x7q2/live", proxy=None)
    log = lines.getvalue()
    assert '"route": "/api/sessions/{session_id}/live"' in log
    assert "n4x7q2" not in log
    assert "127.0.0.1" not in log


def test_logging_to_a_full_disk_raises_nothing(lines: io.StringIO) -> None:
    with io.TextIOWrapper(io.FileIO("/dev/full", "w"), write_through=True) as full:
        with pytest.raises(OSError, match="No space"):
            full.write("probe")
        logs.configure("app", full)
        structlog.get_logger().info("request")


def test_field_that_json_cannot_hold_raises_nothing(lines: io.StringIO) -> None:
    structlog.get_logger().info("counted", totals={("cell", 1): 2})
    assert "counted" in lines.getvalue()

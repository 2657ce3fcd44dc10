"""Fuzzes every route as a permitted caller and expects no server error."""

import asyncio
import io
import zipfile
from collections.abc import Iterator
from pathlib import Path
from types import SimpleNamespace
from typing import Any
from urllib.parse import quote

import pytest
import schemathesis
from hypothesis import HealthCheck, Phase, given, settings
from hypothesis import strategies as st
from websockets.asyncio.client import connect

from server.config import Config
from server.http.openapi import document
from server.http.routing import PEERS, Route
from server.routes import ROUTES
from tests.server.hostile_target import Target
from tests.support import live_session
from tests.support.settings import settings as environment

pytestmark = pytest.mark.slow

EXAMPLES = 8  # per route
# Signing out, or changing one's password, would only make every later answer a 401.
LEFT_OUT = ("/api/sign-out", "/api/me/password", "/api/me/sign-ins/{sign_in_id}")
SCHEMA = schemathesis.openapi.from_dict(document(ROUTES, "chibo", "1"))


@pytest.fixture(scope="module")
def target(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Target]:
    with asyncio.Runner() as runner:
        made = Target(tmp_path_factory.mktemp("hostile"), runner)
        yield made
        runner.run(made.running.__aexit__(None, None, None))


# What ends the session for good comes last, or the rest would meet only "it is over".
FINAL = ("abandon", "adjourn", "close", "remove", "cancel")
TRIED = sorted(
    (r for r in ROUTES if r.method != "WS" and r.path not in LEFT_OUT),
    key=lambda r: r.path.rpartition("/")[2] in FINAL,
)


@pytest.mark.slow(slice=13)
@pytest.mark.parametrize("route", TRIED, ids=lambda r: f"{r.method} {r.path}")
def test_fuzzed_requests_cause_no_server_error(target: Target, route: Route) -> None:
    operation = SCHEMA[route.path][route.method]

    @given(case=operation.as_strategy(), raw=st.binary(max_size=300) | st.sampled_from(ARCHIVES))
    @settings(
        max_examples=EXAMPLES,
        deadline=None,
        phases=[Phase.generate],
        database=None,
        suppress_health_check=list(HealthCheck),
    )
    def send(case: Any, raw: bytes) -> None:
        status = target.send(route, case, raw)
        # What hangs on parts that no test has started may be away.
        assert status < 500 or (status == 503 and route.path in ("/readyz", "/"))
        assert status not in (401,) or route.who not in PEERS, "the signature was not taken"

    send()


def archive(**files: bytes) -> bytes:
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as file:
        for name, data in files.items():
            file.writestr(name.replace("_", "."), data)
    return out.getvalue()


def path_archive() -> bytes:
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w") as file:
        file.writestr("../../etc/cron.d/x", b"* * * * * root true")
    return out.getvalue()


ARCHIVES = [
    archive(manifest_json=b"[]", signature_json=b"{}"),
    archive(manifest_json=b"[" * 100_000, signature_json=b"{}"),
    archive(manifest_json=b"{}", signature_json=b'{"key_id":1,"signature":[]}'),
    archive(report_pdf=bytes(20 * 1024 * 1024)),  # small on the way, large once unpacked
    path_archive(),
    archive(manifest_json=b"{}")[:-9],
]


def test_validly_signed_malformed_report_gets_400(target: Target) -> None:
    """Shows that the fuzzed peer requests pass authentication and reach the handler."""
    report = next(r for r in ROUTES if (r.method, r.path) == ("POST", "/api/peer/reports"))
    case = SimpleNamespace(path_parameters={}, body=None)
    assert {target.send(report, case, raw) for raw in ARCHIVES} == {400}


@pytest.mark.parametrize("query", ["", "?after=-1", "?after=²", "?after=9999999999&hash=x"])
async def test_malformed_messages_do_not_break_live_sockets(tmp_path: Path, query: str) -> None:
    async with (
        live_session.inhabited(Config.load(environment(tmp_path))) as (people, _),
        people["p02"].live() as other,
    ):
        await live_session.heard(other, "snapshot")
        after = (-1, "x") if not query else None
        async with people["p01"].live(after) if after else connect_with(people["p01"], query) as ws:
            await live_session.heard(ws, "snapshot")
            for message in HOSTILE_MESSAGES:
                await ws.send(message)
            assert "now" in await live_session.heard(ws, "beat")
            await people["p01"].give("allow-chat", allowed=True)
            await live_session.heard(ws, "update")
        await live_session.heard(other, "update")


def connect_with(person: live_session.Person, query: str) -> Any:
    return connect(
        f"ws://{person.address}/api/sessions/{live_session.SESSION}/live{quote(query, safe='?=&')}",
        additional_headers={"Cookie": f"chibo={person.token}"},
        origin=f"http://{person.address}",  # type: ignore[arg-type]
        proxy=None,
    )


HOSTILE_MESSAGES: list[str | bytes] = [
    "",
    "null",
    "[]",
    "{",
    '{"kind":"beat"',
    '{"kind":"snapshot","view":{}}',
    '{"kind":"beat","line":"excellent"}',
    '{"kind":"beat","line":null,"microphone":"yes"}',
    '{"kind":"beat","person":"p02"}',
    '{"kind":"beat","line":"good","microphone":1e400}',
    '{"kind":"beat"' + ',"x":1' * 1000 + "}",
    "[" * 5000,
    '{"kind":"\\ud800"}',
    "Đồng chí " * 400,
    b"",
    bytes(range(256)),
    b'{"kind":"beat"}',
]


def test_hypothesis_prints_failing_input_after_importing_schemathesis() -> None:
    @given(seed=st.just(4711))
    def failing(seed: int) -> None:
        raise LookupError

    with pytest.raises(LookupError, match="seed=4711"):
        failing()

"""Builds SIPp scenarios from steps, and runs them on loopback."""

import asyncio
import ssl
import tempfile
from collections.abc import AsyncIterator
from contextlib import ExitStack, asynccontextmanager, closing, suppress
from pathlib import Path

from signaling.shared.tasks import first_result
from tests.support.gateway import PASSWORD, USER
from tests.support.ports import free_port

Streams = tuple[asyncio.StreamReader, asyncio.StreamWriter]
CALLER = "caller912345678"  # not a pattern that the log's masking would hide
SRTP_KEY = "WVNfX19z/W1jdGwgKCkgewkyMjA7/QpnCnVubGVz"
SESSION = "v=0\no=- 1 1 IN IP4 127.0.0.1\ns=-\nc=IN IP4 127.0.0.1\nt=0 0\n"
AUDIO = SESSION + "m=audio [media_port] RTP/AVP 8 101\na=rtpmap:101 telephone-event/8000\n"
CRYPTO = f"a=crypto:1 AES_CM_128_HMAC_SHA1_80 inline:{SRTP_KEY}\n"
SECURE = AUDIO.replace("AVP", "SAVP") + CRYPTO + "m=video 0 RTP/SAVP 96\n"
CONTACT = "Contact: <sip:sipp@[local_ip]:[local_port];transport=[transport]>"


def _send(lines: list[str], body: str, kind: str = "sdp") -> str:
    content = [f"Content-Type: application/{kind}"] if body else []
    text = "\n".join([*lines, CONTACT, *content, "Content-Length: [len]", "", body])
    return f"<send><![CDATA[\n{text}\n]]></send>"


def request(
    method: str,
    *headers: str,
    body: str = "",
    kind: str = "sdp",
    new: bool = False,
    via: str = "Via: SIP/2.0/[transport] [local_ip]:[local_port];branch=[branch]",
    uri: str = "sip:hop@[remote_ip]:[remote_port]",
) -> str:
    """A request inside the dialog or, with `new`, outside it."""
    lines = [
        f"{method} {uri} SIP/2.0",
        via,
        "From: <sip:[service]@[local_ip]>;tag=[pid]",
        f"To: <sip:hop@[remote_ip]>{'' if new else '[peer_tag_param]'}",
        "Call-ID: [call_id]",
        f"CSeq: [cseq] {method}",
        "Max-Forwards: 70",
    ]
    return _send([*lines, *headers], body, kind)


def reply(status: int, *headers: str, body: str = "", tag: bool = False) -> str:
    to = f"[last_To:]{';tag=[pid]' if tag else ''}"
    copied = ["[last_Via:]", "[last_From:]", to, "[last_Call-ID:]", "[last_CSeq:]"]
    return _send([f"SIP/2.0 {status} Status", *copied, *headers], body)


def expect(what: int | str, *patterns: str) -> str:
    """Waits for a response or a request, which must match each pattern."""
    checks = "".join(
        f'<ereg regexp="{pattern}" search_in="msg" check_it="true" assign_to="found"/>'
        for pattern in ("SIP", "Call-ID", *patterns)
    )
    if isinstance(what, str):
        return f'<recv request="{what}"><action>{checks}</action></recv>'
    auth = ' auth="true"' if what == 401 else ""
    trying = '<recv response="100" optional="true"/>'
    return f'{trying}<recv response="{what}"{auth}><action>{checks}</action></recv>'


def pause(seconds: float) -> str:
    return f'<pause milliseconds="{round(seconds * 1000)}"/>'


def invite(*headers: str, body: str = AUDIO) -> str:
    return request("INVITE", *headers, body=body, new=True)


def accepted(*patterns: str, answer: str = "") -> str:
    return expect(200, *patterns) + request("ACK", body=answer)


def refused(status: int) -> str:
    return expect(status) + request("ACK", via="[last_Via:]")


def credentials(user: str = USER, password: str = PASSWORD) -> str:
    return f"[authentication username={user} password={password}]"


def keys(pressed: str) -> str:
    return "".join(
        request("INFO", body=f"Signal={key}\nDuration=100", kind="dtmf-relay") + expect(200)
        for key in pressed
    )


CALL = invite() + accepted("m=audio [1-9]")
BYE = request("BYE") + expect(200)
HUNG_UP = expect("BYE") + reply(200)


async def sipp(
    port: int,
    *steps: str,
    tcp: bool = False,
    user: str = CALLER,
    source: str = "127.0.0.1",
    host: str = "127.0.0.1",
    listens: bool = False,
    source_port: int = 0,
) -> None:
    """Runs one call to the port or, with `listens`, at it. Fails unless every step succeeds."""
    with tempfile.TemporaryDirectory() as folder:
        scenario, messages = Path(folder, "scenario.xml"), Path(folder, "messages")
        text = f'<?xml version="1.0"?>\n<scenario name="test">{"".join(steps)}</scenario>'
        await asyncio.to_thread(scenario.write_text, text)
        own = f"-p {port}" if listens else f"-p {source_port or free_port()} {host}:{port}"
        process = await asyncio.create_subprocess_exec(
            *f"sipp -sf {scenario} -m 1 -r 1000 -s {user} -t {'t1' if tcp else 'u1'}".split(),
            *f"-i {source} -bind_local -mi 127.0.0.1 -mp {free_port()} {own}".split(),
            *f"-ci 127.0.0.1 -cp {free_port()} -nostdin -timeout 25 -timeout_error".split(),
            *("-trace_msg", "-message_file", messages),
            stdout=asyncio.subprocess.DEVNULL,
        )
        try:
            assert await process.wait() == 0, (await asyncio.to_thread(messages.read_text))[-1200:]
        finally:
            with suppress(ProcessLookupError):
                process.kill()


async def _copy(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    with suppress(OSError):
        while data := await reader.read(65536):
            writer.write(data)


async def _connect(port: int, context: ssl.SSLContext | None = None) -> Streams:
    async with asyncio.timeout(20):
        while True:
            with suppress(ConnectionRefusedError):  # SIPp may not listen yet
                return await asyncio.open_connection("127.0.0.1", port, ssl=context)
            await asyncio.sleep(0.05)


async def _relay(near: Streams, far: Streams) -> None:
    """Relays until either side ends, and closes only `near`."""
    with closing(near[1]):
        await first_result(_copy(near[0], far[1]), _copy(far[0], near[1]))


async def sipp_on(connection: Streams, *steps: str, listens: bool = False) -> None:
    """Runs a room system's scenario over a connection that stays open afterwards."""
    port, accepted = free_port(), asyncio.Queue[Streams]()

    async def relay() -> None:
        await _relay(await (_connect(port) if listens else accepted.get()), connection)

    with ExitStack() as leaving:
        if not listens:
            server = await asyncio.start_server(lambda *s: accepted.put(s), "127.0.0.1", port)
            leaving.callback(server.close)
        await asyncio.gather(sipp(port, *steps, tcp=True, user=USER, listens=listens), relay())


@asynccontextmanager
async def tls_relay(
    port: int, context: ssl.SSLContext, host: str = "127.0.0.1"
) -> AsyncIterator[int]:
    """Yields a port that relays to `port`, adding the TLS that Debian's SIPp lacks."""
    serves = context.protocol == ssl.PROTOCOL_TLS_SERVER

    async def relay(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        far = await _connect(port, None if serves else context)
        with closing(far[1]):
            await _relay((reader, writer), far)

    with closing(
        await asyncio.start_server(relay, host, 0, ssl=context if serves else None)
    ) as server:
        yield server.sockets[0].getsockname()[1]

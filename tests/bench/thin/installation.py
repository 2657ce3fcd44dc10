"""The demo with HTTPS on the server's side of the link, with either media engine."""

import asyncio
import base64
import hashlib
import json
import os
import ssl
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager, suppress
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from urllib.parse import urlsplit

from cryptography import x509
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from tests.bench.thin.plan import Plan
from tests.recording.recorder_rig import KEY, SECRET, Process, livekit_server, running
from tests.support.stack import Stack
from tests.support.thin_link import DEVICE, SERVER


@dataclass(frozen=True, slots=True)
class Installation:
    url: str
    certificates: Path

    @property
    def key_hash(self) -> str:
        """The hash by which Chromium is told to trust the certificate."""
        certificate = x509.load_pem_x509_certificate(
            (self.certificates / "server.pem").read_bytes()
        )
        spki = certificate.public_key().public_bytes(
            Encoding.DER, PublicFormat.SubjectPublicKeyInfo
        )
        return base64.b64encode(hashlib.sha256(spki).digest()).decode()


@asynccontextmanager
async def installed(plan: Plan) -> AsyncIterator[Installation]:
    root = plan.version.root
    stack = Stack(plan.folder / "data", CHIBO_MEDIA_WORKERS="1", PYTHONPATH=str(root))
    stack.executable = str(root / ".venv/bin/python")
    stack.program = ("-P", str(Path(__file__).with_name("demo.py")), SERVER)
    certificates = stack.data / "lan"
    async with AsyncExitStack() as leaving:
        livekit = None
        if plan.engine != "chibo":
            livekit = leaving.enter_context(running(_livekit(plan.folder)))
            stack.env |= {
                "LIVEKIT_URL": f"wss://{SERVER}:{stack.media_port}",
                "LIVEKIT_INTERNAL_URL": livekit.url.replace("ws:", "http:"),
                "LIVEKIT_API_KEY": KEY,
                "LIVEKIT_API_SECRET": SECRET,
            }
        leaving.push_async_callback(asyncio.to_thread, stack.stop)
        await asyncio.to_thread(stack.start)
        if livekit:
            proxy = await _tls_proxy(stack.media_port, livekit.url, certificates)
            leaving.callback(proxy.close)
        os.environ["SSL_CERT_FILE"] = str(certificates / "authority.pem")
        yield Installation(f"https://{SERVER}:{stack.port}", certificates)


def _livekit(folder: Path) -> Process:
    process = livekit_server(folder)
    config = Path(process.command[-1])
    settings = json.loads(config.read_text())
    settings["rtc"] |= {
        "node_ip": SERVER,
        "enable_loopback_candidate": False,
        "interfaces": {"includes": [DEVICE]},
    }
    config.write_text(json.dumps(settings))
    return process


async def _tls_proxy(port: int, url: str, certificates: Path) -> asyncio.Server:
    """Serves `url` with TLS on `port`, as the proxy in front of LiveKit does."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(certificates / "server.pem", certificates / "server.key")
    return await asyncio.start_server(partial(_pass_on, url), SERVER, port, ssl=context)


async def _pass_on(url: str, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    target = urlsplit(url)
    inner_reader, inner_writer = await asyncio.open_connection(target.hostname, target.port)
    await asyncio.gather(_copy(reader, inner_writer), _copy(inner_reader, writer))


async def _copy(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    with suppress(OSError):
        while data := await reader.read(65536):
            writer.write(data)
            await writer.drain()
    writer.close()

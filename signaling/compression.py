"""WebSocket compression (permessage-deflate) for large signalling messages."""

import logging
import re
from collections.abc import Sequence
from typing import Any

from websockets.extensions.base import Extension
from websockets.extensions.permessage_deflate import (
    PerMessageDeflate,
    ServerPerMessageDeflateFactory,
)
from websockets.frames import Frame
from websockets.http11 import Request
from websockets.server import ServerProtocol
from websockets.typing import ExtensionParameter

from signaling.shared.connection_limits import SocketProtocol

MIN_COMPRESSED = 600  # bytes of a message; most are smaller, and all of them fit into one packet
WINDOW_BITS = 12  # repetition in a description is never farther than 4 kB away
# Safari 15.0 to 15.3, and every browser on those versions of iOS, drop a connection that is
# compressed without context takeover.
_BROKEN_DEFLATE = re.compile(r" OS 15_[0-3][_ ]| Version/15\.[0-3][. ]")


class LargeOnlyDeflate(PerMessageDeflate):
    """WebSocket compression (RFC 7692) that leaves small messages uncompressed.

    An SDP shrinks to a sixth, which saves retransmissions and time on poor links. Each message is
    compressed alone, so that its length cannot reveal a secret in another.
    """

    def encode(self, frame: Frame) -> Frame:
        return frame if len(frame.data) < MIN_COMPRESSED else super().encode(frame)


class Compression(ServerPerMessageDeflateFactory):
    def __init__(self) -> None:
        super().__init__(
            server_no_context_takeover=True,
            client_no_context_takeover=True,
            server_max_window_bits=WINDOW_BITS,
            compress_settings={"memLevel": 5},
        )

    def process_request_params(
        self, params: Sequence[ExtensionParameter], accepted_extensions: Sequence[Extension]
    ) -> tuple[list[ExtensionParameter], PerMessageDeflate]:
        agreed, plain = super().process_request_params(params, accepted_extensions)
        return agreed, LargeOnlyDeflate(
            plain.remote_no_context_takeover,
            plain.local_no_context_takeover,
            plain.remote_max_window_bits,
            plain.local_max_window_bits,
            plain.compress_settings,
        )


class CompressingProtocol(SocketProtocol):
    """The WebSocket protocol for uvicorn that compresses only large messages."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.conn = ServerProtocol(
            extensions=[Compression()],
            max_size=self.config.ws_max_size,
            logger=logging.getLogger("uvicorn.error"),
        )

    def handle_connect(self, event: Request) -> None:
        if any(map(_BROKEN_DEFLATE.search, event.headers.get_all("User-Agent"))):
            self.conn.available_extensions = []
        super().handle_connect(event)

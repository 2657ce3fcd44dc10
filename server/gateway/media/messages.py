"""The JSON lines between the gateway and a call's media process.

The application's orders and the reports to it pass through unchanged.
"""

from dataclasses import dataclass, field
from typing import Annotated, Literal

from pydantic import Field, TypeAdapter

from server.base.gateway_protocol import CallOrder, CallReport
from server.base.model import Model
from signaling.wire.sdp import Codec

MAX_LINE = 8 << 20  # bytes; a screen carries a page of a paper


@dataclass(frozen=True, slots=True)
class SrtpKeys:
    suite: str
    ours: str = field(repr=False)  # Base64
    theirs: str = field(repr=False)


@dataclass(frozen=True, slots=True)
class Stream:
    """What was negotiated for the sound or the picture."""

    host: str
    port: int
    control_port: int
    codec: Codec  # what we send, as the caller described it
    received: dict[int, str]  # codec names by payload type
    listens: bool  # False while the caller has put us on hold
    bitrate: int
    keys: SrtpKeys | None


class Setup(Model):
    """The first line."""

    engine_url: str
    prompts: str  # a folder with one sound file for each code
    sockets: dict[str, tuple[int, int]]  # the descriptors for RTP and RTCP, by kind


class Negotiated(Model):
    type: Literal["negotiated"] = "negotiated"
    streams: dict[str, Stream]


class KeyframeWanted(Model):
    """A keyframe request that travels by SIP INFO, in either direction."""

    type: Literal["keyframe"] = "keyframe"


class JoinFailed(Model):
    type: Literal["join-failed"] = "join-failed"
    reason: str


Order = CallOrder | Negotiated | KeyframeWanted
Report = CallReport | KeyframeWanted | JoinFailed
ORDER = TypeAdapter[Order](Annotated[Order, Field(discriminator="type")])
REPORT = TypeAdapter[Report](Annotated[Report, Field(discriminator="type")])


def as_line(message: Model) -> bytes:
    return message.model_dump_json().encode() + b"\n"

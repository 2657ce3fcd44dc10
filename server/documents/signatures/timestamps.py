"""RFC 3161 time stamps, from the configured authority (TSA) or from the installation."""

import asyncio
import secrets
from datetime import datetime

import httpx
from asn1crypto import cms, core, tsp
from pyhanko.sign.general import extract_certificate_info
from pyhanko.sign.timestamps import TimeStamper, TimestampRequestError

from server.base.confined.frames import ask
from server.documents.signatures.keys import memory_signer
from server.documents.signatures.messages import (
    HeldKey,
    SignatureFault,
    SoftwareKey,
    TimestampSource,
)
from server.documents.signatures.trust import WEAK_DIGESTS, Chain, TrustStore, may_stamp, name_of
from signaling.shared.tls import client_context

TSA_TIMEOUT = 8.0  # seconds; short, because the signer is waiting
ANY_POLICY = "2.5.29.32.0"


def timestamper(source: TimestampSource, now: datetime) -> TimeStamper:
    if isinstance(source.key, HeldKey):
        return _HeldTimestamper()  # type: ignore[no-untyped-call]
    return TimestampClient(source.url) if source.url else OwnTimestamper(source.key, now)


async def stamp_chain(token: cms.ContentInfo, trust: TrustStore, now: datetime) -> Chain:
    """Returns the certificate chain of a time stamp's issuer. Raises SignatureFault if unfit."""
    signed = token["content"]
    info = extract_certificate_info(signed)
    trust.certificates += info.other_certs
    name = name_of(info.signer_cert.subject)
    try:
        if signed["signer_infos"][0]["digest_algorithm"]["algorithm"].native in WEAK_DIGESTS:
            raise SignatureFault("weak", name=name)
        if not may_stamp(info.signer_cert):
            raise SignatureFault("usage", name=name)
        return await trust.chain(info.signer_cert, now)
    except SignatureFault as fault:
        raise SignatureFault("stamp_unfit", why=fault.sentence) from None


class _HeldTimestamper(TimeStamper):
    async def async_timestamp(self, message_digest: bytes, md_algorithm: str) -> cms.ContentInfo:
        return cms.ContentInfo.load(ask(b"stamp", message_digest)[0])


class TimestampClient(TimeStamper):
    def __init__(self, url: str) -> None:
        super().__init__()  # type: ignore[no-untyped-call]
        self._url = url
        self._tls = client_context()

    async def async_timestamp(self, message_digest: bytes, md_algorithm: str) -> cms.ContentInfo:
        try:
            async with asyncio.timeout(TSA_TIMEOUT):
                return await super().async_timestamp(message_digest, md_algorithm)
        except TimestampRequestError, httpx.HTTPError, TimeoutError, ValueError, TypeError:
            raise SignatureFault("stamp_away") from None

    async def async_request_tsa_response(self, req: tsp.TimeStampReq) -> tsp.TimeStampResp:
        kind = {"content-type": "application/timestamp-query"}
        async with httpx.AsyncClient(trust_env=False, verify=self._tls, timeout=None) as http:
            answer = await http.post(self._url, content=req.dump(), headers=kind)
        return tsp.TimeStampResp.load(answer.raise_for_status().content)


class OwnTimestamper(TimeStamper):
    def __init__(self, key: SoftwareKey, now: datetime) -> None:
        super().__init__()  # type: ignore[no-untyped-call]
        self._key = key
        self._now = now

    async def async_request_tsa_response(self, req: tsp.TimeStampReq) -> tsp.TimeStampResp:
        tst_info = {
            "version": "v1",
            "policy": ANY_POLICY,
            "message_imprint": req["message_imprint"],
            "serial_number": secrets.randbits(120),
            "gen_time": self._now.replace(microsecond=0),
            "nonce": req["nonce"],
        }
        content = core.ParsableOctetString(tsp.TSTInfo(tst_info).dump())
        token = await memory_signer(self._key).async_sign_general_data(
            cms.EncapsulatedContentInfo({"content_type": "tst_info", "content": content}),
            "sha256",
            detached=False,
            use_cades=True,
        )
        return tsp.TimeStampResp({"status": {"status": "granted"}, "time_stamp_token": token})

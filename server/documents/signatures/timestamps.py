"""RFC 3161 time stamps, from the configured authority (TSA) or from the installation."""

import asyncio
import secrets
import ssl
from datetime import datetime

import httpx
from asn1crypto import cms, core, tsp
from pyhanko.sign.timestamps import TimeStamper, TimestampRequestError

from server.documents.signatures.keys import memory_signer
from server.documents.signatures.messages import SignatureFault, TimestampSource

TSA_TIMEOUT = 8.0  # seconds; somebody waits with a phone in their hand
ANY_POLICY = "2.5.29.32.0"


class TimestampClient(TimeStamper):
    def __init__(self, stamping: TimestampSource, now: datetime) -> None:
        super().__init__()  # type: ignore[no-untyped-call]
        self.stamping, self.now = stamping, now

    async def async_timestamp(self, message_digest: bytes, md_algorithm: str) -> cms.ContentInfo:
        try:
            async with asyncio.timeout(TSA_TIMEOUT):
                return await super().async_timestamp(message_digest, md_algorithm)
        except (TimestampRequestError, httpx.HTTPError, TimeoutError, ValueError, TypeError):
            raise SignatureFault("stamp_away") from None

    async def async_request_tsa_response(self, req: tsp.TimeStampReq) -> tsp.TimeStampResp:
        if not self.stamping.url:
            return await self._own(req)
        kind = {"content-type": "application/timestamp-query"}
        verify = ssl.create_default_context()
        async with httpx.AsyncClient(trust_env=False, verify=verify, timeout=TSA_TIMEOUT) as http:
            answer = await http.post(self.stamping.url, content=req.dump(), headers=kind)
        return tsp.TimeStampResp.load(answer.raise_for_status().content)

    async def _own(self, asked: tsp.TimeStampReq) -> tsp.TimeStampResp:
        tst_info = {
            "version": "v1",
            "policy": ANY_POLICY,
            "message_imprint": asked["message_imprint"],
            "serial_number": secrets.randbits(120),
            "gen_time": self.now.replace(microsecond=0),
            "nonce": asked["nonce"],
        }
        content = core.ParsableOctetString(tsp.TSTInfo(tst_info).dump())
        token = await memory_signer(self.stamping.key).async_sign_general_data(
            cms.EncapsulatedContentInfo({"content_type": "tst_info", "content": content}),
            "sha256",
            detached=False,
            use_cades=True,
        )
        return tsp.TimeStampResp({"status": {"status": "granted"}, "time_stamp_token": token})

"""Finds unsafe defaults in the programs beside chibo: Caddy, LiveKit and an S3 store."""

import asyncio
from collections.abc import Iterator

import httpx
from livekit.protocol.rtc import JoinResponse

from server.base.errors import Unavailable
from server.config import Config
from server.ops.setup.finding import CheckResult, fault, note
from server.store.blobs import BlobMissing, S3Blobs, local_folder

TIMEOUT_SECONDS = 10.0
CADDY_ADMIN = "127.0.0.1:2019"  # Caddy's default
PUBLIC_STUN_DOMAINS = (".google.com", ".twilio.com")  # of LiveKit's default STUN servers
REPAIR_CODECS = ("audio/red", "video/rtx")


def check_caddy_admin(config: Config) -> Iterator[CheckResult]:
    """Reports a Caddy on this machine that any local account can reconfigure."""
    if not config.trusted_proxies:
        return
    url = f"http://{CADDY_ADMIN}/reverse_proxy/upstreams"
    try:
        upstreams = httpx.get(url, timeout=TIMEOUT_SECONDS, trust_env=False).json()
    except httpx.HTTPError, ValueError:
        return  # nothing listens there, or another program
    if isinstance(upstreams, list):
        yield fault("caddy_admin_open", address=CADDY_ADMIN)


def check_conditional_writes(config: Config) -> Iterator[CheckResult]:
    """Reports a bucket that replaces an object although it was asked only to create it."""
    if local_folder(config.blob_url):
        return
    bucket = S3Blobs(config.blob_url, TIMEOUT_SECONDS)
    try:
        refuses = asyncio.run(bucket.refuses_overwrite())
    except Unavailable, BlobMissing:
        yield note("bucket_condition_unchecked", url=config.blob_url)
        return
    if not refuses:
        yield note("bucket_ignores_condition", url=config.blob_url)


def check_livekit_settings(joined: JoinResponse) -> Iterator[CheckResult]:
    """Checks the STUN servers and codecs that LiveKit names to a client that joins."""
    urls = [url for server in joined.ice_servers for url in server.urls]
    hosts = [url.partition(":")[2].partition(":")[0] for url in urls]
    if public := [host for host in hosts if host.endswith(PUBLIC_STUN_DOMAINS)]:
        yield fault("livekit_public_stun", hosts=", ".join(public))
    enabled = {codec.mime.lower() for codec in joined.room.enabled_codecs}
    if missing := [mime for mime in REPAIR_CODECS if mime not in enabled]:
        yield note("livekit_no_repair", codecs=", ".join(missing))

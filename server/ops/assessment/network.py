"""Describes the ports, data flows and stores that the settings select."""

from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import astuple
from urllib.parse import unquote, urlsplit

from server.base.settings.gateway import LOOPBACK
from server.base.texts import say
from server.config import Config, ConfigError
from server.store.tables.federation import PeerRow
from signaling.config import MediaConfig
from signaling.sfu.addresses import plan as plan_addresses
from voting.translatable import join


def ports(config: Config, media: MediaConfig | None) -> Iterator[str]:
    yield _port("app", "HTTPS" if config.tls_cert else "HTTP", config.host, config.port)
    if media:
        yield _port("signalling", "HTTPS" if media.tls_cert else "HTTP", media.host, media.port)
        yield _media_udp_port(media)
        yield _port("media", "TCP", media.host, media.tcp_port, media.workers)
    if (sip := config.gateway).enabled:
        for transport, port in sip.listeners.items():
            yield _port("sip", transport.upper(), sip.host, port)
        yield _port("calls", "UDP", sip.host, sip.rtp_ports[0], len(sip.rtp_ports))
        for port in (sip.proxy_port, sip.stack_port):
            yield _port("sip_internal", "UDP", LOOPBACK, port)
    yield say("description.port.unlisted")


def _media_udp_port(media: MediaConfig) -> str:
    """An engine on loopback may bind UDP to every address, and filter the senders."""
    try:
        bound = plan_addresses(media.host, media.node_ips)
    except OSError as error:
        raise ConfigError([say("serve.media_settings", reason=f"{media.host}: {error}")]) from None
    purpose = "media" if bound.admitted is None else "media_local"
    return _port(purpose, "UDP", bound.udp_host, media.udp_port, media.workers)


def _port(purpose: str, protocol: str, host: str, first: int, count: int = 1) -> str:
    span = f"{first}-{first + count - 1}" if count > 1 else str(first)
    port = f"{protocol} {span}" if protocol in ("UDP", "TCP") else f"TCP {span} ({protocol})"
    return say(f"description.port.{purpose}", port=port, host=host)


def flows(config: Config, media: MediaConfig | None, peers: Iterable[PeerRow]) -> Iterator[str]:
    yield say("description.flow.browsers", to=config.public_url)
    if config.tls and not config.tls_cert:
        yield say("description.flow.proxy")
    if config.installation_kind == "cell":
        public = _origin(config.livekit_url)
        internal = _origin(config.livekit_internal_url)
        yield say("description.flow.media", to=public, internal=internal)
        if media is None:
            yield say("description.flow.other_media")
    for peer in peers:
        if not peer.removed_at:
            kind = "witness" if peer.witness and peer.kind != "lower_committee" else "summaries"
            code = kind if peer.confirmed_at else "unconfirmed"
            yield say(f"description.peer.{code}", name=peer.name, to=_origin(peer.url))
    unused = []
    for service, addresses in _services(config, media).items():
        name = say(f"description.service.{service}.name")
        if to := join(dict.fromkeys(addresses), ", "):
            yield join([name, " (", to, "): ", say(f"description.service.{service}.data")], "")
        else:
            unused.append(name)
    yield say("description.flow.downloads")
    if unused:
        yield say("description.flow.unused", names=join(unused, "; "))


def _services(config: Config, media: MediaConfig | None) -> dict[str, Iterable[str]]:
    """Returns the addresses of each optional service; none if it is not configured."""
    mail = config.mail
    sso = config.sso
    sip = config.gateway
    words = config.words
    upkeep = config.upkeep
    signing = config.signing
    endpoints = astuple(sso.endpoints) if sso and sso.endpoints else ()
    security = say(f"description.mail.{mail.security}") if mail else ""
    services: dict[str, Iterable[str]] = {
        "mail": [f"{mail.host}:{mail.port}", security] if mail else [],
        "sms": [_origin(config.sms.url)] if config.sms else [],
        "push": config.push.hosts if config.push else [],
        "alarms": [*upkeep.mail_to, *([_origin(upkeep.webhook)] if upkeep.webhook else [])],
        "sso": [_origin(url) for url in (sso.issuer, *endpoints)] if sso else [],
        "stamps": [_origin(signing.stamp_url)] if signing.stamp_url else [],
        "revocation": [say("description.in_certificates")] if signing.revocation_cache else [],
        "speech": [_origin(words.recogniser.url)] if words.recogniser else [],
        "language": [_origin(words.language_model.url)] if words.language_model else [],
        "exchange": [str(network) for network in sip.exchanges],
        "room_systems": [say("description.registered")] if sip.tls_cert else [],
    }
    if media:  # another media server has its own TURN settings
        services["turn"] = [_origin(url.replace(":", "://", 1)) for url in media.turn_urls]
    return services


def stores(config: Config, environ: Mapping[str, str]) -> Iterator[str]:
    def place(url: str) -> str:
        if url.startswith(("file:", "sqlite:")):
            return unquote(urlsplit(url.replace("sqlite:///", "file:")).path)
        if url.startswith("s3:") and (endpoint := environ.get("AWS_ENDPOINT_URL")):
            return join([_origin(url), " (", _origin(endpoint), ")"], "")
        return _origin(url)

    yield say("description.store.database", place=place(config.database_url))
    yield say("description.store.blobs", place=place(config.blob_url))
    yield say("description.store.recordings", place=config.recording_dir)
    if config.recording_url:
        yield say("description.store.moved", place=place(config.recording_url))
    yield say("description.store.keys", place=config.keys_dir)
    if folder := config.upkeep.backup_dir:
        code = "backups_with_keys" if config.upkeep.backup_passphrase_file else "backups"
        yield say(f"description.store.{code}", place=folder)


def _origin(url: str) -> str:
    """Returns scheme, host and port, since every other part of a URL may hold a secret."""
    with suppress(ValueError):
        parts = urlsplit(url)
        # With an unescaped / ? or # in a password, the login would be taken for the host.
        if parts.hostname and url.count("@") == parts.netloc.count("@"):
            return f"{parts.scheme}://{parts.netloc.rpartition('@')[2]}"
    return say("description.withheld")

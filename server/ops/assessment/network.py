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
        addresses = plan_addresses(media.host, media.node_ips)
    except OSError as error:
        raise ConfigError([say("serve.media_settings", reason=f"{media.host}: {error}")]) from None
    purpose = "media" if addresses.admitted is None else "media_local"
    return _port(purpose, "UDP", addresses.udp_host, media.udp_port, media.workers)


def _port(purpose: str, protocol: str, host: str, first_port: int, count: int = 1) -> str:
    span = f"{first_port}-{first_port + count - 1}" if count > 1 else str(first_port)
    port = f"{protocol} {span}" if protocol in ("UDP", "TCP") else f"TCP {span} ({protocol})"
    return say(f"description.port.{purpose}", port=port, host=host)


def flows(config: Config, media: MediaConfig | None, peers: Iterable[PeerRow]) -> Iterator[str]:
    yield say("description.flow.browsers", to=config.public_url)
    if config.tls and not config.tls_cert:
        yield say("description.flow.proxy")
    if config.installation_kind == "cell":
        public_origin = _origin(config.livekit_url)
        internal_origin = _origin(config.livekit_internal_url)
        yield say("description.flow.media", to=public_origin, internal=internal_origin)
        if media is None:
            yield say("description.flow.other_media")
    yield from (_peer_flow(peer) for peer in peers if not peer.removed_at)
    yield from _service_flows(config, media)


def _peer_flow(peer: PeerRow) -> str:
    if not peer.confirmed_at:
        code = "unconfirmed"
    elif peer.witness and peer.kind != "lower_committee":
        code = "witness"
    else:
        code = "summaries"
    return say(f"description.peer.{code}", name=peer.name, to=_origin(peer.url))


def _service_flows(config: Config, media: MediaConfig | None) -> Iterator[str]:
    """Describes each optional service that is configured, then names the others."""
    unused_names = []
    for service, addresses in _services(config, media).items():
        name = say(f"description.service.{service}.name")
        if destinations := join(dict.fromkeys(addresses), ", "):
            data_sent = say(f"description.service.{service}.data")
            yield join([name, " (", destinations, "): ", data_sent], "")
        else:
            unused_names.append(name)
    yield say("description.flow.downloads")
    if unused_names:
        yield say("description.flow.unused", names=join(unused_names, "; "))


def _services(config: Config, media: MediaConfig | None) -> dict[str, Iterable[str]]:
    """Returns the addresses of each optional service; none if it is not configured."""
    mail = config.mail
    sso = config.sso
    sip = config.gateway
    transcription = config.words
    upkeep = config.upkeep
    signing = config.signing
    endpoints = astuple(sso.endpoints) if sso and sso.endpoints else ()
    security = say(f"description.mail.{mail.security}") if mail else ""
    services: dict[str, Iterable[str]] = {
        "mail": [f"{mail.host}:{mail.port}", security] if mail else [],
        "sms": [_origin(config.sms.url)] if config.sms else [],
        "push": config.push.hosts if config.push else [],
        "alarms": [*upkeep.mail_to, *_origins(upkeep.webhook)],
        "sso": [_origin(url) for url in (sso.issuer, *endpoints)] if sso else [],
        "stamps": _origins(signing.stamp_url),
        "revocation": [say("description.in_certificates")] if signing.revocation_cache else [],
        "speech": [_origin(transcription.recogniser.url)] if transcription.recogniser else [],
        "language": [_origin(transcription.language_model.url)]
        if transcription.language_model
        else [],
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
    if config.report_dir:
        yield say("description.store.reports", place=config.report_dir)
    if folder := config.upkeep.backup_dir:
        code = "backups_with_keys" if config.upkeep.backup_passphrase_file else "backups"
        yield say(f"description.store.{code}", place=folder)


def _origins(url: str | None) -> list[str]:
    return [_origin(url)] if url else []


def _origin(url: str) -> str:
    """Returns scheme, host and port, since every other part of a URL may hold a secret."""
    with suppress(ValueError):
        parts = urlsplit(url)
        # With an unescaped / ? or # in a password, the login would be taken for the host.
        if parts.hostname and url.count("@") == parts.netloc.count("@"):
            return f"{parts.scheme}://{parts.netloc.rpartition('@')[2]}"
    return say("description.withheld")

"""Identifies senders: the exchange by its address, a room system by its password over TLS."""

from collections.abc import Iterable
from ipaddress import IPv4Address

from sippy.Security.SipNonce import DGST_MD5, HashOracle

from server.base.gateway_protocol import REALM, RoomSystem
from server.base.settings.gateway import GatewaySettings
from server.gateway.sip.messages import Message, Refusal, source_of

_NONCES = HashOracle()  # a nonce is valid for 32 seconds


def identify(
    request: Message, settings: GatewaySettings, systems: Iterable[RoomSystem]
) -> str | None:
    """Returns the sending room system's id, or None for the exchange. Raises Refusal."""
    source = source_of(request)
    by_user = {system.user: system for system in systems}
    proof = next((p for p in request.getHFBodys("authorization") if p.realm == REALM), None)
    claims_system = proof is not None or request.getHFBody("from").getUrl().username in by_user
    if not claims_system and any(IPv4Address(source.ip) in net for net in settings.exchanges):
        return None
    if source.transport != "tls":
        raise Refusal(403, cause="sender")
    if proof is None or not _NONCES.validate_challenge(proof.nonce, (DGST_MD5,)):
        nonce = _NONCES.emit_challenge((DGST_MD5,))
        challenge = f'Digest realm="{REALM}", nonce="{nonce}", algorithm=MD5, qop="auth"'
        raise Refusal(401, f"WWW-Authenticate: {challenge}{', stale=true' if proof else ''}")
    system = by_user.get(proof.username)
    proof.algorithm = "MD5"  # some write it in lower case
    if system is None or not proof.verifyHA1(system.digest.encode(), request.getMethod(), None):
        raise Refusal(403, cause="password")
    return system.id

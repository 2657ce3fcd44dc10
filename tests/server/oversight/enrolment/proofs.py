"""Checks whether an enrolled device is accepted as its member's."""

from types import SimpleNamespace
from typing import Any

from server.base.errors import Forbidden
from server.oversight.enrolment import devices
from server.oversight.enrolment.models import DeviceProof
from tests.support.enrolment import Committee
from tests.support.phone import Phone
from voting.signing import PrivateKey, statement_hash, to_base64url

OFFER = "/api/enrolment/offer"


async def proves(site: Committee, n: int, signer: PrivateKey | Phone, signed: str = "yes") -> bool:
    """Returns whether `signer`'s signature over `signed` verifies as member n's "yes"."""
    statement = devices.signed_statement(f"m{n}", "answer", signed)
    if isinstance(signer, Phone):
        challenge = to_base64url(bytes.fromhex(statement_hash(statement)))
        allowed = [{"id": to_base64url(signer.id)}]
        options = {"challenge": challenge, "rpId": "localhost", "allowCredentials": allowed}
        proof = DeviceProof(credential=signer.unlock(options))
    else:
        proof = DeviceProof(signature=signer.sign(statement))
    call: Any = SimpleNamespace(
        services=site.services, now=site.services.clock(), request=SimpleNamespace(headers={})
    )
    try:
        await devices.verify_proof(call, f"m{n}", "answer", "yes", proof)
    except Forbidden:
        return False
    return True

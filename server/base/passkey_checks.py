"""Checks of what a browser's WebAuthn calls return, for every use of passkeys. Pure.

The `webauthn` library verifies the signed data by the steps of the specification. The caller
supplies the challenge and compares the counter.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import timedelta
from typing import Any
from urllib.parse import urlsplit

import structlog
import webauthn
from webauthn.helpers import base64url_to_bytes, bytes_to_base64url, options_to_json_dict
from webauthn.helpers.structs import (
    AuthenticatorAttachment,
    AuthenticatorSelectionCriteria,
    PublicKeyCredentialDescriptor,
    ResidentKeyRequirement,
    UserVerificationRequirement,
)

LASTS = timedelta(minutes=5)  # to answer a challenge
VERIFIED = UserVerificationRequirement.REQUIRED  # the phone must verify its user
log = structlog.get_logger()


@dataclass(frozen=True, slots=True)
class NewPasskey:
    credential_id: str
    public_key: bytes  # COSE
    host: str
    counter: int


def host_of(origin: str) -> str:
    """Returns an origin's host name, to which its passkeys are bound."""
    return urlsplit(origin).hostname or ""


def creation_options(
    origin: str,
    challenge: bytes,
    *,
    site: str,
    user_id: str,
    user_name: str,
    display_name: str,
    held: Iterable[str] = (),
    discoverable: bool = False,
) -> dict[str, Any]:
    """Returns WebAuthn options for creating a passkey, excluding the credentials in `held`.

    With `discoverable`, the device must be able to offer it without being told the account.
    """
    resident = ResidentKeyRequirement.REQUIRED if discoverable else ResidentKeyRequirement.PREFERRED
    options = webauthn.generate_registration_options(
        rp_id=host_of(origin),
        rp_name=site or host_of(origin),
        user_id=user_id.encode(),
        user_name=user_name,
        user_display_name=display_name,
        challenge=challenge,
        timeout=int(LASTS.total_seconds() * 1000),
        authenticator_selection=AuthenticatorSelectionCriteria(
            authenticator_attachment=AuthenticatorAttachment.PLATFORM,
            resident_key=resident,
            user_verification=VERIFIED,
        ),
        exclude_credentials=_descriptors(held),
    )
    return options_to_json_dict(options)


def request_options(origin: str, challenge: bytes, held: Iterable[str]) -> dict[str, Any]:
    """Returns WebAuthn options for authenticating with one of the credentials in `held`."""
    options = webauthn.generate_authentication_options(
        rp_id=host_of(origin),
        challenge=challenge,
        timeout=int(LASTS.total_seconds() * 1000),
        allow_credentials=_descriptors(held),
        user_verification=VERIFIED,
    )
    return options_to_json_dict(options)


def check_creation(credential: dict[str, Any], challenge: bytes, origin: str) -> NewPasskey | None:
    """Verifies a WebAuthn registration; returns the new passkey, or None if it is invalid."""
    try:
        new = webauthn.verify_registration_response(
            credential=credential,
            expected_challenge=challenge,
            expected_rp_id=host_of(origin),
            expected_origin=origin,
            require_user_verification=True,
        )
    except Exception as error:  # untrusted input can make the library raise anything
        log.info("passkey_refused", why=str(error)[:200])
        return None
    credential_id = bytes_to_base64url(new.credential_id)
    return NewPasskey(credential_id, new.credential_public_key, host_of(origin), new.sign_count)


def check_assertion(
    credential: dict[str, Any], challenge: bytes, origin: str, host: str, public_key: bytes
) -> int | None:
    """Verifies a WebAuthn assertion; returns the passkey's counter, or None if it is invalid."""
    try:
        used = webauthn.verify_authentication_response(
            credential=credential,
            expected_challenge=challenge,
            expected_rp_id=host,
            expected_origin=origin,
            credential_public_key=public_key,
            credential_current_sign_count=0,  # compared where it is written
            require_user_verification=True,
        )
    except Exception as error:  # untrusted input can make the library raise anything
        log.info("passkey_refused", why=str(error)[:200])
        return None
    return used.new_sign_count


def _descriptors(credential_ids: Iterable[str]) -> list[PublicKeyCredentialDescriptor]:
    return [PublicKeyCredentialDescriptor(base64url_to_bytes(text)) for text in credential_ids]

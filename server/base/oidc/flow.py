"""The values of one authorization code flow, and what its result is worth. Pure."""

from dataclasses import dataclass
from datetime import datetime, timedelta

from server.base.settings.single_sign_on import SingleSignOnSettings

ATTEMPT_LASTS = timedelta(minutes=10)  # to sign in at the provider
CLOCK_SKEW = timedelta(seconds=60)
# An older session at the provider is no second factor, so the provider is told to ask again.
FACTOR_MAX_AGE = timedelta(minutes=5)


class ProviderError(Exception):
    """`reason` selects the text `sso.reason.*`. `detail` never holds a code, token or subject."""

    def __init__(self, reason: str, detail: str = "") -> None:
        super().__init__(reason, detail)
        self.reason, self.detail = reason, detail


class ProviderDown(ProviderError):
    """The provider did not answer, or is overloaded."""


@dataclass(frozen=True, slots=True)
class Attempt:
    """One visit to the provider. `link_to` is the sign-in that asked to link; empty to sign in."""

    state: str
    nonce: str
    verifier: str
    redirect_uri: str
    return_to: str
    link_to: str
    begun_at: datetime


@dataclass(frozen=True, slots=True)
class Identity:
    """What a verified ID token says."""

    subject: str
    authenticated_at: datetime | None
    acr: str
    amr: tuple[str, ...]


def factor_given_at(
    settings: SingleSignOnSettings, attempt: Attempt, identity: Identity
) -> datetime | None:
    """When the person gave the provider a second factor that counts here; None if none does."""
    given = identity.authenticated_at
    counts = (
        settings.second_factor
        and (not settings.acr or identity.acr in settings.acr)
        and (not settings.amr or not set(identity.amr).isdisjoint(settings.amr))
    )
    oldest = attempt.begun_at - FACTOR_MAX_AGE - CLOCK_SKEW
    return given if counts and given is not None and given >= oldest else None


def was_silent(attempt: Attempt, identity: Identity) -> bool:
    """Whether the provider says that it answered from a session older than this attempt."""
    given = identity.authenticated_at
    return given is not None and given < attempt.begun_at - CLOCK_SKEW

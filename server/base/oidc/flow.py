"""The data of one OIDC authorization code flow, and whether it counts as a second factor. Pure."""

from dataclasses import dataclass
from datetime import datetime, timedelta

from server.base.settings.single_sign_on import SingleSignOnSettings

ATTEMPT_LASTS = timedelta(minutes=10)  # to sign in at the provider
CLOCK_SKEW = timedelta(seconds=60)
# An older session at the provider is no second factor, so the provider is told to ask again.
FACTOR_MAX_AGE = timedelta(minutes=5)


class ProviderError(Exception):
    """A single sign-on failure, explained by the text `sso.reason.<reason>`.

    `detail` never holds a code, token or subject.
    """

    def __init__(self, reason: str, detail: str = "") -> None:
        super().__init__(reason, detail)
        self.reason = reason
        self.detail = detail


class ProviderDown(ProviderError):
    """The provider did not answer, or is overloaded."""


@dataclass(frozen=True, slots=True)
class Attempt:
    """A pending single sign-on. `link_to` is set if a signed-in user is linking an identity."""

    state: str
    nonce: str
    verifier: str
    redirect_uri: str
    return_to: str
    link_to: str
    begun_at: datetime


@dataclass(frozen=True, slots=True)
class Identity:
    """The claims of a verified ID token."""

    subject: str
    authenticated_at: datetime | None
    acr: str
    amr: tuple[str, ...]


def factor_given_at(
    settings: SingleSignOnSettings, attempt: Attempt, identity: Identity
) -> datetime | None:
    """Returns when the provider checked an acceptable, recent second factor, or None."""
    auth_time = identity.authenticated_at
    counts = (
        settings.second_factor
        and (not settings.acr or identity.acr in settings.acr)
        and (not settings.amr or not set(identity.amr).isdisjoint(settings.amr))
    )
    oldest = attempt.begun_at - FACTOR_MAX_AGE - CLOCK_SKEW
    return auth_time if counts and auth_time is not None and auth_time >= oldest else None


def was_silent(attempt: Attempt, identity: Identity) -> bool:
    """Returns whether the provider reused an earlier login instead of prompting the user."""
    auth_time = identity.authenticated_at
    return auth_time is not None and auth_time < attempt.begun_at - CLOCK_SKEW

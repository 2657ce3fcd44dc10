"""The check of the OpenID provider: its endpoints, its keys, and whether it knows this client."""

import secrets
from collections.abc import Iterator
from datetime import UTC, datetime

from server.accounts.identity.single_sign_on import RETURN_PAGE
from server.base.oidc.flow import ProviderError
from server.base.settings.single_sign_on import SingleSignOnSettings
from server.base.texts import say
from server.config import Config
from server.ops.setup.finding import CheckResult, fault, good, note
from server.ops.setup.timeouts import run_async_with_timeout

SECONDS = 15.0


def check_single_sign_on(config: Config) -> Iterator[CheckResult]:
    if (settings := config.sso) is None:
        return
    redirect_uri = config.public_url + RETURN_PAGE
    try:
        run_async_with_timeout(SECONDS, _try_provider(settings, redirect_uri))
    except TimeoutError:
        yield fault("sso_failed", why=say("sso.reason.away", detail=settings.issuer))
    except ProviderError as error:
        yield fault("sso_failed", why=say(f"sso.reason.{error.reason}", detail=error.detail))
    else:
        yield good("sso", issuer=settings.issuer, redirect=redirect_uri)
    if settings.second_factor and not (settings.acr or settings.amr):
        yield note("sso_any_factor")
    if settings.subject_claim != "sub":
        yield note("sso_claim", claim=settings.subject_claim)


async def _try_provider(settings: SingleSignOnSettings, redirect_uri: str) -> None:
    """Tests our OpenID client credentials by redeeming a made-up authorisation code.

    The provider must reject the code, not the client (RFC 6749, 5.2).
    """
    from server.base.oidc.provider import Provider  # slow to import

    provider = Provider(settings)
    await provider.keys(datetime.now(UTC))
    try:
        await provider.redeem("chibo-check", redirect_uri, secrets.token_urlsafe(32))
    except ProviderError as error:
        if error.reason != "code":
            raise

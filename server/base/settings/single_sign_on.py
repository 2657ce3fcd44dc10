"""Settings of single sign-on by OpenID Connect."""

import re
from dataclasses import astuple, dataclass, field
from typing import Self
from urllib.parse import urlsplit

from server.base.texts import say
from signaling.shared.settings import SettingsReader

LONGEST_LABEL = 40
_URL = re.compile(r"https?://[\w.:\[\]-]+(?:/[!-\"$-~]*)?", re.ASCII)  # no user and no fragment
_ENDPOINTS = ("CHIBO_OIDC_AUTHORIZATION_URL", "CHIBO_OIDC_TOKEN_URL", "CHIBO_OIDC_JWKS_URL")


@dataclass(frozen=True, slots=True)
class Endpoints:
    authorization: str
    token: str
    keys: str

    def unsafe_for(self, issuer: str) -> list[str]:
        """Lists endpoints that are invalid or lack HTTPS, except on an HTTP issuer's own host."""
        plain = _host(issuer) if issuer.startswith("http://") else None
        return [
            url
            for url in astuple(self)
            if not _host(url) or not (url.startswith("https://") or _host(url) == plain)
        ]


@dataclass(frozen=True, slots=True)
class SingleSignOnSettings:
    issuer: str
    client_id: str
    client_secret: str = field(repr=False)
    client_auth: str  # basic, post
    scopes: tuple[str, ...]
    subject_claim: str
    label: str
    endpoints: Endpoints | None  # None: found by discovery
    second_factor: bool  # whether the provider's second factor replaces ours
    acr: tuple[str, ...]  # if set, the second factor counts only with one of these values
    amr: tuple[str, ...]  # likewise

    @property
    def plain_host(self) -> str:
        """The issuer's host if it is reached without TLS; else empty."""
        return _host(self.issuer) if self.issuer.startswith("http://") else ""

    @classmethod
    def read(cls, read: SettingsReader) -> Self | None:
        """Reads the single sign-on settings; returns None if it is off."""
        issuer = read.text("CHIBO_OIDC_ISSUER")
        client_id = read.text("CHIBO_OIDC_CLIENT_ID")
        if not issuer and not client_id:
            return None
        scopes = read.text("CHIBO_OIDC_SCOPES").replace(",", " ").split()
        settings = cls(
            issuer=issuer,
            client_id=client_id,
            client_secret=read.secret("CHIBO_OIDC_CLIENT_SECRET"),
            client_auth=_choice(read, "CHIBO_OIDC_CLIENT_AUTH", "basic", "post"),
            scopes=tuple(dict.fromkeys(["openid", *scopes])),
            subject_claim=read.text("CHIBO_OIDC_SUBJECT_CLAIM", "sub"),
            label=read.text("CHIBO_OIDC_LABEL").strip() or say("sso.label"),
            endpoints=_endpoints(read, issuer),
            second_factor=_choice(read, "CHIBO_OIDC_SECOND_FACTOR", "off", "on") == "on",
            acr=read.items("CHIBO_OIDC_ACR"),
            amr=read.items("CHIBO_OIDC_AMR"),
        )
        if not _host(issuer) or "?" in issuer:
            read.problems.append(say("sso.setting.issuer", value=issuer))
        if not client_id or not settings.client_secret:
            read.problems.append(say("sso.setting.client"))
        if len(settings.label) > LONGEST_LABEL:
            read.problems.append(say("sso.setting.label", most=LONGEST_LABEL))
        if (settings.acr or settings.amr) and not settings.second_factor:
            read.problems.append(say("sso.setting.lists_unused"))
        return settings


def _choice(read: SettingsReader, name: str, default: str, other: str) -> str:
    value = read.text(name, default)
    if value not in (default, other):
        read.problems.append(say("sso.setting.choice", name=name, one=default, other=other))
    return value


def _endpoints(read: SettingsReader, issuer: str) -> Endpoints | None:
    urls = [read.text(name) for name in _ENDPOINTS]
    if not all(urls):
        if any(urls):
            read.problems.append(say("sso.setting.endpoints", names=", ".join(_ENDPOINTS)))
        return None
    endpoints = Endpoints(*urls)
    read.problems += [say("sso.setting.plain", url=url) for url in endpoints.unsafe_for(issuer)]
    return endpoints


def _host(url: str) -> str:
    """Returns the host of a well-formed HTTP(S) URL, or ""."""
    try:
        parts = urlsplit(url)
        return parts.hostname or "" if _URL.fullmatch(url) and parts.port != 0 else ""
    except ValueError:
        return ""

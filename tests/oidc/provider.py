"""Runs `oidc-provider` for a test, and signs in there without a browser."""

import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import httpx

from tests.support.ports import free_port

SECRET = "a secret: with+odd/signs%20"


class OpenIdProvider:
    def __init__(self, origins: tuple[str, ...]) -> None:
        port = free_port()
        self.issuer = f"http://127.0.0.1:{port}"
        self.settings = {
            "CHIBO_OIDC_ISSUER": self.issuer,
            "CHIBO_OIDC_CLIENT_ID": "chibo",
            "CHIBO_OIDC_CLIENT_SECRET": SECRET,
        }
        script = Path(__file__).with_suffix(".mjs")
        redirects = [f"{origin}/dang-nhap/sso" for origin in origins]
        self._process = subprocess.Popen(
            ["node", str(script), str(port), SECRET, *redirects], stdout=subprocess.PIPE, text=True
        )
        assert self._process.stdout
        assert "ready\n" in self._process.stdout, "run `npm ci` in web/"

    def stop(self) -> None:
        self._process.terminate()
        self._process.communicate()

    def issue_with(self, **claims: Any) -> None:
        """Makes the provider put these claims into later, validly signed ID tokens."""
        self._control(claims=claims)

    def rotate_key(self) -> None:
        self._control(rotate=True)

    @property
    def key_requests(self) -> int:
        return int(self._control()["key_requests"])

    def _control(self, **body: Any) -> Any:
        url = f"{self.issuer}/test"
        return httpx.post(url, json=body, trust_env=False, verify=False, timeout=60).json()

    def authorise(self, url: str, login: str, *, otp: bool = False) -> dict[str, str]:
        """Signs in at the provider and returns the query parameters of its redirect back."""
        form = {"login": login} | ({"otp": "on"} if otp else {})
        with httpx.Client(trust_env=False, verify=False) as http:
            while url.startswith(self.issuer):
                response = http.get(url)
                if response.status_code == 200:
                    response = http.post(url, data=form)
                assert response.is_redirect, response.text
                url = str(response.url.join(response.headers["location"]))
        return dict(httpx.URL(url).params)


@contextmanager
def openid_provider(*origins: str) -> Iterator[OpenIdProvider]:
    """Runs a test OpenID provider with a client `chibo` that redirects to these origins."""
    provider = OpenIdProvider(origins)
    try:
        yield provider
    finally:
        if provider._process.poll() is None:
            provider.stop()

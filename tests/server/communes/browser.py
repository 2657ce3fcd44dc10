"""A browser that signs in through the HTTP API."""

from dataclasses import dataclass
from datetime import timedelta
from typing import Any

import httpx
import pyotp

from tests.server.communes.servers import Server
from tests.support.installations import ok


@dataclass(frozen=True)
class Login:
    phone: str
    password: str
    authenticator: str = ""


def accepted(response: httpx.Response) -> bool:
    """Returns whether a request succeeded. A server error or throttling fails the test."""
    assert response.status_code in (200, 400, 401, 403, 404, 409, 410), response.text
    return response.is_success


class Browser:
    def __init__(self, server: Server, cookie: str = "") -> None:
        self.server, self.cookie, self.csrf = server, cookie, ""

    def send(self, method: str, path: str, body: Any = None, **options: Any) -> httpx.Response:
        headers = {"origin": self.server.site.url, "x-csrf": self.csrf}
        headers["cookie"] = f"chibo={self.cookie}"
        answer = self.server.request(method, f"/api{path}", json=body, headers=headers, **options)
        self.cookie = answer.cookies.get("chibo", self.cookie)
        return answer

    def get(self, path: str) -> Any:
        return ok(self.send("GET", path))

    def post(self, path: str, body: Any = None, **options: Any) -> Any:
        return ok(self.send("POST", path, body, **options))

    def can_read(self, path: str) -> bool:
        return accepted(self.send("GET", path))

    def sign_in(self, login: Login, card: list[str] | None = None) -> bool:
        if not accepted(answer := self._give_password(login)):
            return False
        code = self._code(login.authenticator)
        if card:
            number = max(factor["next_number"] or 1 for factor in answer.json()["factors"])
            code = {"kind": "card", "code": card[number - 1]}
        answer = self.send("POST", "/sign-in/factor", code)
        self.csrf = answer.json().get("csrf", "")
        return accepted(answer)

    def use_link(self, link: str, phone: str, password: str) -> Login | None:
        """Redeems a one-time link with a new password and authenticator; None if refused."""
        body = {"token": link.rpartition("#")[2], "new_password": password}
        if not accepted(self.send("POST", "/one-time-link/sign-in", body)):
            return None
        ok(self._give_password(Login(phone, password)))
        secret = self.post("/sign-in/totp")["secret"]
        self.post("/sign-in/totp/confirm", self._code(secret))
        return Login(phone, password, secret)

    def _give_password(self, login: Login) -> httpx.Response:
        body = {"phone": login.phone, "password": login.password}
        return self.send("POST", "/sign-in/password", body)

    def _code(self, secret: str) -> dict[str, str]:
        self.server.clock.now += timedelta(seconds=30)  # a code works only once
        return {"kind": "totp", "code": pyotp.TOTP(secret).at(self.server.clock())}


class Official(Browser):
    """A leader's, administrator's or officer's browser, which signs in again when required."""

    def __init__(self, server: Server, login: Login) -> None:
        super().__init__(server)
        self.login = login

    def send(self, method: str, path: str, body: Any = None, **options: Any) -> httpx.Response:
        answer = super().send(method, path, body, **options)
        if answer.status_code == 401 or (answer.is_error and "step_up_needed" in answer.text):
            browser = Browser(self.server, self.cookie)
            assert browser.sign_in(self.login), f"{self.login.phone} is locked out"
            self.cookie, self.csrf = browser.cookie, browser.csrf
            answer = super().send(method, path, body, **options)
        return answer

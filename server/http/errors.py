"""What a request can be refused for. `problems` makes the answer of it.

Refused
├── BadInput (400)      the body or path is not what the route takes
├── NotSignedIn (401)   nobody, or nobody any more
├── Forbidden (403)     known, but not allowed
├── NotFound (404)      not there, or not for this caller's eyes
├── Conflict (409)      not possible in the present state
├── Unlawful (409, 403) against the session law; in `server.session.law.refusal`
├── TooSlow (408)       the body did not come
├── TooLarge (413)
├── TooMany (429)       slowed down; `retry_after` in seconds
└── Unavailable (503)   something we depend on is away; try again
"""

from typing import Self

from server.texts import say

Param = str | int | None


class Refused(Exception):
    """A refusal with a stable `code`; its sentence is `refused.<code>` of the texts, unless it is
    worded more closely."""

    status = 400

    def __init__(self, code: str, **params: Param) -> None:
        super().__init__(code)
        self.code = self.text = code
        self.params = params

    def worded(self, text: str) -> Self:
        """For people who need to know more than the programs that look at `code`."""
        self.text = text
        return self

    @property
    def message(self) -> str:
        return say(f"refused.{self.text}", **self.params)

    @property
    def details(self) -> dict[str, Param]:
        """What a program is told beside the code and the sentence."""
        return self.params


class BadInput(Refused):
    status = 400


class NotSignedIn(Refused):
    status = 401

    def __init__(self, code: str = "not_signed_in", **params: Param) -> None:
        super().__init__(code, **params)


class Forbidden(Refused):
    status = 403

    def __init__(self, code: str = "forbidden", **params: Param) -> None:
        super().__init__(code, **params)


class NotFound(Refused):
    status = 404

    def __init__(self, code: str = "not_found", **params: Param) -> None:
        super().__init__(code, **params)


class Conflict(Refused):
    status = 409


class TooSlow(Refused):
    status = 408

    def __init__(self) -> None:
        super().__init__("too_slow")


class TooLarge(Refused):
    status = 413

    def __init__(self, code: str = "too_large", **params: Param) -> None:
        super().__init__(code, **params)


class TooMany(Refused):
    status = 429

    def __init__(self, code: str, retry_after: int, **params: Param) -> None:
        super().__init__(code, retry_after=retry_after, **params)
        self.retry_after = retry_after


class Unavailable(Refused):
    status = 503

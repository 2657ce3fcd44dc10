"""The exceptions that refuse a request. `problem_response` makes their responses.

Refused
├── BadInput (400)      the request body or path is invalid
├── NotSignedIn (401)   not authenticated, or no longer
├── Forbidden (403)     authenticated, but not allowed
├── NotFound (404)      missing, or hidden from this caller
├── Conflict (409)      not possible in the present state
├── Unlawful (409, 403) against the session law, and defined with it
├── TooSlow (408)       the request body did not arrive in time
├── TooLarge (413)
├── TooMany (429)       rate limited; `retry_after` in seconds
└── Unavailable (503)   a dependency is unreachable; try again
"""

from typing import Self

from server.base.texts import say

Param = str | int | None


class Refused(Exception):
    """A refusal with a stable `code`.

    Its message is the text `refused.<code>`, unless `with_message` selects another.
    """

    status = 400

    def __init__(self, code: str, **params: Param) -> None:
        super().__init__(code)
        self.code = self.text = code
        self.params = params

    def with_message(self, text: str) -> Self:
        """Selects a more specific message for people. `code` stays the same for programs."""
        self.text = text
        return self

    @property
    def message(self) -> str:
        return say(f"refused.{self.text}", **self.params)

    @property
    def details(self) -> dict[str, Param]:
        """Machine-readable details beside the error code and message."""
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

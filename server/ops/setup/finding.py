"""The result of one check of `chibo setup` or `chibo check`, as it is printed."""

from dataclasses import dataclass

from server.base.texts import say

GOOD = "✓"
NOTE = "!"
FAULT = "✗"


@dataclass(frozen=True, slots=True)
class CheckResult:
    mark: str
    text: str

    def __str__(self) -> str:
        return f"{self.mark} {self.text}"


def good(code: str, **params: object) -> CheckResult:
    return CheckResult(GOOD, say(f"check.{code}", **params))


def note(code: str, **params: object) -> CheckResult:
    return CheckResult(NOTE, say(f"check.{code}", **params))


def fault(code: str, **params: object) -> CheckResult:
    return CheckResult(FAULT, say(f"check.{code}", **params))

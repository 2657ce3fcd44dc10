"""Typed text with its origin, and the two ways to print it: `cite` and `TypedText.cited`.

`TypedText` is not a string, so the document model and `say` do not accept it. From wording 3 on,
text that nobody voted for is printed in quotation marks, with its origin.
"""

from collections.abc import Callable
from dataclasses import dataclass, replace
from enum import StrEnum, auto
from typing import NoReturn

from pydantic_core import core_schema

from server.base.texts import fill, say, template, wording_before
from server.session.log.state import Motion, State
from server.session.log.typists import TextKind


class Origin(StrEnum):
    VOTED = auto()
    SUMMONS = auto()  # the title of an item that was on the agenda from the start
    SYSTEM = auto()  # the application's sentence in the place of a typed one
    PROPOSED = auto()  # a motion, draft or amendment; the passage states its outcome
    SAID_BY_CHAIR = auto()
    NOTED_BY_CHAIR = auto()
    NOTED_BY_SECRETARY = auto()
    MEMBER = auto()
    PREPARED = auto()  # an item's text, which was entered as presented
    ROLL_CALL = auto()  # a reason for absence; the log does not say who worded it
    ADDED_LATER = auto()


_UNQUOTED = (Origin.VOTED, Origin.SUMMONS, Origin.SYSTEM)


@dataclass(frozen=True, slots=True)
class TypedText:
    """What a person typed. `raw` is for data and comparisons, never for a document's page."""

    raw: str
    origin: Origin
    says_unvoted: bool = True

    def __bool__(self) -> bool:
        return bool(self.raw)

    def __str__(self) -> NoReturn:
        raise TypeError("print typed text with cite() or cited(), which state its origin")

    @classmethod
    def __get_pydantic_core_schema__(cls, *_: object) -> core_schema.CoreSchema:
        """Serialises as a plain string, which the report's JSON has in every release."""
        as_string = core_schema.plain_serializer_function_ser_schema(lambda typed: typed.raw)
        return core_schema.is_instance_schema(cls, serialization=as_string)

    @property
    def voted(self) -> bool:
        return self.origin is Origin.VOTED

    def map(self, change: Callable[[str], str]) -> TypedText:
        return replace(self, raw=change(self.raw))

    def brief(self) -> TypedText:
        """Omits "not voted on" from the label, for a text such as a reason or an opinion."""
        return replace(self, says_unvoted=False)

    def unlabelled(self, *stated: Origin) -> TypedText:
        """Keeps the quotation marks but omits the label, if the passage states that origin."""
        return replace(self, origin=Origin.PROPOSED) if self.origin in stated else self

    def cited(self) -> str:
        """Returns the text and its origin, for a paragraph or a table cell of its own."""
        return "".join(self.cited_parts())

    def cited_parts(self) -> tuple[str, str]:
        """Returns the two parts of `cited`, for a paragraph that sets the origin apart."""
        return (f"“{self.raw}”", _label(self)) if _needs_quotes(self) else (self.raw, "")


def cite(code: str, /, **params: object) -> str:
    """Like `say`, but accepts typed text. Its origin precedes an introducing colon, or follows."""
    wording = template(code)
    for name, typed in params.items():
        if not isinstance(typed, TypedText):
            continue
        field = f"{{{name}}}"
        params[name] = typed.raw
        if not _needs_quotes(typed):
            continue
        if f"“{field}”" in wording:
            wording = wording.replace(f"“{field}”", f"“{field}”{_label(typed)}")
        elif f": {field}" in wording:
            wording = wording.replace(f": {field}", f"{_label(typed)}: {field}")
            params[name] = f"“{typed.raw}”"
        else:
            params[name] = typed.cited()
    return fill(wording, params)


def _needs_quotes(typed: TypedText) -> bool:
    # Wording 3 added the quotation marks around typed text.
    return bool(typed) and typed.origin not in _UNQUOTED and not wording_before(3)


def _label(typed: TypedText) -> str:
    if typed.origin is Origin.PROPOSED:
        return ""
    label = say(f"reports.origin.{typed.origin}")
    return f" ({say('reports.origin.unvoted', origin=label) if typed.says_unvoted else label})"


def said_by_chair(words: str) -> TypedText:
    return TypedText(words, Origin.SAID_BY_CHAIR)


def members_own(words: str) -> TypedText:
    redacted = words == say("course.secret.words")
    return TypedText(words, Origin.SYSTEM if redacted else Origin.MEMBER).brief()


def noted(state: State, kind: TextKind, key: object, words: str) -> TypedText:
    """Returns a text that more than one role may enter, with the role that did."""
    origin = {
        "chair": Origin.SAID_BY_CHAIR if kind in ("void", "end") else Origin.NOTED_BY_CHAIR,
        "secretary": Origin.NOTED_BY_SECRETARY,
        "other": Origin.SYSTEM,
    }
    return TypedText(words, origin[state.typists[kind, key] if words else "other"])


def motion_text(motion: Motion) -> TypedText:
    passed = motion.result is not None and motion.result.passed
    return TypedText(motion.text, Origin.VOTED if passed else Origin.PROPOSED)

"""Marks the fields of a response that follow the reader's language, and translates them.

Every other field stays Vietnamese. Never mark one that a page signs, hashes or sends back.
"""

from collections.abc import Callable, Collection, Mapping
from dataclasses import fields, is_dataclass, replace
from functools import cache
from itertools import count
from typing import Annotated, Any, TypeVar, cast, get_args

from pydantic import AfterValidator, BaseModel, GetCoreSchemaHandler
from pydantic_core import CoreSchema, core_schema

from server.base.texts import stored_text
from voting.texts import logged_text
from voting.translatable import Language, translate, with_english

T = TypeVar("T")


class _Mark:
    @classmethod
    def __get_pydantic_core_schema__(cls, source: Any, handler: GetCoreSchemaHandler) -> CoreSchema:
        if source is not str:
            return handler(source)
        # pydantic's own validator would copy a sentence into a plain string.
        return core_schema.json_or_python_schema(
            handler(source),
            core_schema.is_instance_schema(str),
            serialization=core_schema.simple_ser_schema("str"),
        )


InterfaceText = Annotated[str, _Mark]
# A dataclass or collection, all of whose sentences are interface text.
Interface = Annotated[T, _Mark]


def stored(*prefixes: str, nested: Collection[str] = ()) -> AfterValidator:
    """Annotates an `InterfaceText` that is read from storage; see `stored_text`."""
    return AfterValidator(lambda text: stored_text(text, *prefixes, nested=nested))


def approval_subject(text: str) -> str:
    codes = "approval.", "roster.approval.", "list.proposal.", "role."
    return stored_text(text, *codes, nested=["role"])


ApprovalSubject = Annotated[InterfaceText, AfterValidator(approval_subject)]
DeviceName = Annotated[InterfaceText, stored("device.")]
FixityFault = Annotated[InterfaceText, stored("archive.fault.", "archive.part.", nested=["name"])]
MessageError = Annotated[InterfaceText, stored("outgoing.error.")]
OutboxError = Annotated[
    InterfaceText,
    stored(
        "outbox.error.",
        "submission.error.",
        "submission.handover.",
        "issuing.sending.",
        "monthly.receipt_invalid",
        "vault.waits.",
        "recovery.",
        "refused.",
    ),
]
VoteResult = Annotated[InterfaceText, AfterValidator(lambda text: logged_text("result", text))]


def translate_model[M: BaseModel](model: M, language: Language) -> M:
    """Returns a response for one reader. `model` is not changed, so readers can share it."""
    if language == "vi":
        return model
    return cast(M, _map_texts(model, lambda text: translate(text, language)))


def extract_english(model: BaseModel) -> dict[int, str]:
    """Returns the English of a model's interface texts by position, which its JSON lacks."""
    texts: list[str] = []

    def collect(text: str) -> str:
        texts.append(text)
        return text

    _map_texts(model, collect)
    return {
        n: english for n, text in enumerate(texts) if (english := translate(text, "en")) != text
    }


def attach_english[M: BaseModel](model: M, english: Mapping[int, str]) -> M:
    """Makes a model that was read from JSON translatable again; see `extract_english`."""
    positions = count()

    def attach(text: str) -> str:
        words = english.get(next(positions))
        return text if words is None else with_english(text, words)

    return cast(M, _map_texts(model, attach))


def _map_texts(value: Any, convert: Callable[[str], str], is_marked: bool = False) -> Any:
    """Returns a copy of `value` with `convert` applied to each interface text in it.

    `is_marked` says whether the enclosing field is marked. A nested model uses its own marks.
    """
    if isinstance(value, str):
        return convert(value) if is_marked else value
    if value is None or isinstance(value, int):
        return value
    if type(value) in (list, tuple):
        return type(value)(_map_texts(item, convert, is_marked) for item in value)
    if isinstance(value, dict):
        return {key: _map_texts(item, convert, is_marked) for key, item in value.items()}
    if isinstance(value, BaseModel):
        text_fields = _fields_with_texts(type(value))
        new_values = {
            name: _map_texts(getattr(value, name), convert, mark) for name, mark in text_fields
        }
        return value.model_copy(update=new_values) if new_values else value
    if is_marked and is_dataclass(value) and not isinstance(value, type):
        parts = {f.name: _map_texts(getattr(value, f.name), convert, True) for f in fields(value)}
        return replace(value, **parts)
    return value


@cache
def _fields_with_texts(model: type[BaseModel]) -> list[tuple[str, bool]]:
    """Returns the fields that are marked (True) or hold other models (False)."""
    text_fields = []
    for name, field in model.model_fields.items():
        is_marked = _Mark in field.metadata or _mentions(field.annotation, _Mark)
        if is_marked or _mentions(field.annotation, BaseModel):
            text_fields.append((name, is_marked))
    return text_fields


def _mentions(annotation: Any, kind: type) -> bool:
    if arguments := get_args(annotation):
        return any(_mentions(argument, kind) for argument in arguments)
    return isinstance(annotation, type) and issubclass(annotation, kind)

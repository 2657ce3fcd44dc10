"""Tests that the verifier's table of entry fields accepts exactly what the events can hold."""

from dataclasses import MISSING, fields, is_dataclass
from enum import Enum
from types import NoneType, UnionType
from typing import Any, Literal, Union, get_args, get_origin, get_type_hints

import pytest

from server.session.log import events
from server.verify.chain import read_log
from server.verify.entry_shapes import ENTRY_SHAPES, LATEST_LAW
from server.verify.findings import Findings
from server.verify.schema import Format, Shape, shape_mismatch
from tests.support.evidence import forged, lines
from tests.support.meeting import Meeting, convened


def assert_describes(shape: Shape, annotation: Any, at: str) -> None:
    origin, arguments = get_origin(annotation), get_args(annotation)
    if origin in (Union, UnionType):
        assert isinstance(shape, tuple), at
        assert shape[1] is NoneType, at
        assert_describes(shape[0], arguments[0], at)
    elif origin is Literal or (isinstance(annotation, type) and issubclass(annotation, Enum)):
        values = arguments or [member.value for member in annotation]
        assert all(shape_mismatch(value, shape) is None for value in values), at
    elif origin is tuple and arguments[-1] is ...:
        assert isinstance(shape, list), at
        assert_describes(shape[0], arguments[0], at)
    elif is_dataclass(annotation):
        assert isinstance(shape, dict), at
        by_name = {name.removesuffix("?"): inner for name, inner in shape.items()}
        assert by_name.keys() == {field.name for field in fields(annotation)}, at
        for field in fields(annotation):
            assert field.default is not MISSING or field.name in shape, f"{at}.{field.name}"
        for name, inner in by_name.items():
            assert_describes(inner, get_type_hints(annotation)[name], f"{at}.{name}")
    else:
        first = shape[0] if isinstance(shape, tuple) else shape
        kind = first.kind if isinstance(first, Format) else first
        expected = {tuple: list}.get(origin, origin or annotation)
        assert (dict if isinstance(kind, dict) else kind) is expected, at


def test_table_has_every_type_of_entry_and_the_current_law() -> None:
    assert ENTRY_SHAPES.keys() == events.BY_TYPE.keys()
    assert LATEST_LAW == events.LAW


def test_table_has_every_field_of_every_event() -> None:
    for kind, event in events.BY_TYPE.items():
        assert_describes(ENTRY_SHAPES[kind], event, kind)


@pytest.mark.parametrize(("law", "refused"), [(events.LAW, True), (events.LAW + 1, False)])
def test_unknown_value_counts_against_a_log_only_under_a_known_law(law: int, refused: bool) -> None:
    def change(_: object, data: dict[str, Any]) -> bool:
        data["law"] = law
        data["roster"][0]["circumstance"] = "added_later"
        return True

    findings = Findings()
    read_log(lines(forged(Meeting(convened()).entries, change)).splitlines(), findings)
    assert (findings.first_break is not None) == refused


def test_chair_may_adjourn_until_the_last_day_of_the_calendar() -> None:
    data = {"reason": "Mất điện", "until": "9999-12-31T12:30:00.000Z"}
    assert shape_mismatch(data, ENTRY_SHAPES["adjourned"]) is None

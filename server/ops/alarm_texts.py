"""Alarm texts for the administrator's page, e-mails and webhooks."""

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from server.base.machine import format_size
from server.base.texts import say
from server.base.times import date_vi, hour_vi
from server.ops.condition import Alarm, gate_alarms
from server.ops.models import AlarmShown
from voting.translatable import join


def describe_alarm(alarm: Alarm) -> AlarmShown:
    params = {name: _text(name, value) for name, value in alarm.params.items()}
    return AlarmShown(
        code=alarm.code,
        urgent=alarm.urgent,
        title=say(f"alarm.{alarm.code}.title", **params),
        todo=say(f"alarm.{alarm.code}.todo", **params),
    )


def describe_code(code: str) -> str:
    """Describes an alarm from its code alone, with what to do."""
    todo = say(f"alarm.{code}.todo", problem="") or say("alarm_code.see_page")
    return join([join([say(f"alarm.{code}.name"), "."], ""), todo])


def describe_gate(reasons: Mapping[str, str]) -> list[str]:
    """Describes each reason why destruction or pruning is paused, with what to do."""
    alarms = map(describe_alarm, gate_alarms(reasons))
    return [join([alarm.title, ". ", alarm.todo], "") for alarm in alarms]


def _text(name: str, value: Any) -> str:
    match value:
        case datetime():
            return date_vi(value) if name == "ends" else hour_vi(value)
        case int() if name in ("free", "needed"):
            return format_size(value)
        case str():
            return value
        case _:
            return str(value)

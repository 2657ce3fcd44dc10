"""Renders a member's data as one HTML page that needs no network and runs no script. Pure."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import date, datetime
from html import escape

from server.base.texts import catalogue, say
from server.base.times import stamp_vi
from server.notebook.privacy.models import Entry, OwnData, Value

_HEAD = """<!doctype html>
<html lang="vi">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<style>
body { font: 18px/1.5 sans-serif; max-width: 40em; margin: auto; padding: 0 20px 20px }
h1 { font-size: 1.5em } h2 { font-size: 1.25em }
summary { padding: 12px 0; font-weight: bold }
details p { border-top: 1px solid #ccc; margin: 0; padding: 8px 0; white-space: pre-line }
p { overflow-wrap: anywhere } span { color: #555 }
</style>"""
# The fields that hold a code, each with the catalogue's table of its words.
_CODED = {
    **{f"member.{name}": name for name in ("kind", "temporary", "circumstance", "left_reason")},
    **dict.fromkeys(("attendance.mark", "dues.mark", "decisions.kind"), "own_data.value"),
    **dict.fromkeys(("factor.kind", "tasks.outcome", "task_report.state"), "own_data.value"),
    **dict.fromkeys(("summons.reply", "summons.answer"), "own_data.answer"),
    "security_log.outcome": "own_data.value",
    "role.role": "role",
    "self_assessment.level": "ballots.verdict",
}


def render_page(data: OwnData) -> str:
    title = say("own_data.title")
    parts = [_HEAD, _tag("title", title), _tag("h1", title)]
    parts.append(_tag("p", say("own_data.lead", time=stamp_vi(data.made_at))))
    for cell in data.cells:
        parts += [_tag("h2", str(cell["member"][0]["cell_name"])), *_sections(cell)]
    parts += [_tag("h2", say("own_data.account")), *_sections(data.account)]
    parts.append(_tag("h2", say("own_data.not_here")))
    parts += (_tag("p", sentence) for sentence in data.left_out.values())
    embedded = data.model_dump_json().replace("<", "\\u003c")  # typed text cannot end the element
    return "\n".join([*parts, f'<script type="application/json" id="data">{embedded}</script>\n'])


def _sections(sections: Mapping[str, Sequence[Entry]]) -> Iterator[str]:
    for key, entries in sections.items():
        if entries:
            yield "<details open>" if key == "member" else "<details>"
            yield _tag("summary", say(f"own_data.section.{key}"))
            yield from (f"<p>{'<br>'.join(_fields(key, entry))}</p>" for entry in entries)
            yield "</details>"


def _fields(section: str, entry: Entry) -> Iterator[str]:
    for name, value in entry.items():
        if value is not None and value != "":
            label = _tag("span", f"{say(f'own_data.field.{name}')}:")
            yield f"{label} {escape(_words(f'{section}.{name}', value))}"


def _words(field: str, value: Value) -> str:
    if isinstance(value, bool):
        return say("value.yes" if value else "value.no")
    if isinstance(value, date):
        return stamp_vi(value) if isinstance(value, datetime) else f"{value:%d/%m/%Y}"
    if field in _CODED:
        return catalogue().get(f"{_CODED[field]}.{value}", str(value))
    return str(value)


def _tag(name: str, text: str) -> str:
    return f"<{name}>{escape(text)}</{name}>"

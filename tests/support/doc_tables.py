"""`make docs`: generates the manual's tables of commands, settings and log entries."""

import argparse
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import MISSING, fields
from pathlib import Path

from server.cli import parser
from server.ops.setting_names import GROUPS
from server.session.log.events import BY_TYPE
from server.verify.log.authors import AUTHORS
from tests.support.manual import ENGLISH, ROOT, VIETNAMESE, fill_section

Row = tuple[str, ...]


def table(heading: Row, rows: Iterable[Row]) -> str:
    lines = [f"| {' | '.join(row)} |" for row in (heading, *rows)]
    return "\n".join([lines[0], "|---" * len(heading) + "|", *lines[1:]])


def subcommands(command: argparse.ArgumentParser) -> dict[str, argparse.ArgumentParser]:
    for action in command._actions:
        if isinstance(action, argparse._SubParsersAction):
            return action.choices
    return {}


def usages(command: argparse.ArgumentParser) -> Iterator[str]:
    """Yields the usage of a command, or of each of its subcommands, with English placeholders."""
    if children := subcommands(command):
        for child in children.values():
            yield from usages(child)
        return
    words = [command.prog]
    for action in command._actions:
        if action.dest in ("help", "settings"):
            continue
        value = r"\|".join(action.choices) if isinstance(action.choices, list) else ""
        value = "" if action.nargs == 0 else value or action.dest.upper()
        word = " ".join([*action.option_strings, value]).strip()
        if action.option_strings or action.nargs in ("?", "*"):
            word = f"[{word}]"
        repeats = action.nargs in ("*", "+") or isinstance(action, argparse._AppendAction)
        words.append(f"{word}…" if repeats else word)
    yield f"`{' '.join(words)}`"


def command_rows() -> Iterator[Row]:
    for name, command in subcommands(parser(["setup"])).items():
        purpose = command.get_default("run").__doc__
        assert purpose, f"the function of `chibo {name}` needs a docstring"
        yield "<br> ".join(usages(command)), purpose.splitlines()[0]


def setting_rows(group: str, language: str) -> Iterator[Row]:
    for name, setting in GROUPS[group].items():
        names = "`, `".join([name, *setting.get("also", ())])
        yield f"`{names}`{' *' if setting.get('secret') else ''}", *setting[language]


def setting_tables(language: str, heading: Row) -> dict[str, str]:
    return {group: table(heading, setting_rows(group, language)) for group in GROUPS}


def entry_rows() -> Iterator[Row]:
    for entry_type, event in BY_TYPE.items():
        names = (
            field.name if field.default is field.default_factory is MISSING else f"{field.name}?"
            for field in fields(event)
        )
        yield f"`{entry_type}`", ", ".join(AUTHORS[entry_type]), ", ".join(names)


def generated_pages() -> Iterator[tuple[Path, str]]:
    """Yields each page that has generated tables, with the text that it should have."""
    pages: dict[Path, Mapping[str, str]] = {
        ENGLISH / "settings.md": setting_tables("en", ("Setting", "Default", "Purpose")),
        VIETNAMESE / "settings.md": setting_tables("vi", ("Thiết đặt", "Mặc định", "Để làm gì")),
        ROOT / "docs/reference/commands.md": {
            "commands": table(("usage", "purpose"), command_rows())
        },
        ROOT / "docs/specifications/log-format.md": {
            "entries": table(("`type`", "`actor`", "fields"), entry_rows())
        },
    }
    for path, tables in pages.items():
        text = path.read_text("utf-8")
        for name, content in tables.items():
            text = fill_section(text, name, content)
        yield path, text


if __name__ == "__main__":
    for page, generated in generated_pages():
        page.write_text(generated, "utf-8")

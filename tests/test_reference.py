"""The reference pages cover every peer route and every command, and name none that is gone."""

import argparse
import re
from pathlib import Path

from server.cli import parser
from server.routes import ROUTES

REFERENCE = Path(__file__).parent.parent / "docs/reference"


def test_federation_has_a_row_for_every_peer_route() -> None:
    page = (REFERENCE / "../specifications/federation.md").read_text("utf-8")
    documented = set(re.findall(r"^\| `([A-Z]+) (/api/peer/[^`]+)` \|", page, re.MULTILINE))
    served = {(route.method, route.path) for route in ROUTES if route.path.startswith("/api/peer/")}
    assert documented == served


def test_commands_names_every_subcommand_with_its_flags() -> None:
    page = (REFERENCE / "commands.md").read_text("utf-8")
    top = parser(["setup"])
    (commands,) = (one for one in top._actions if isinstance(one, argparse._SubParsersAction))
    assert set(re.findall(r"`chibo ([a-z][\w-]*)", page)) == set(commands.choices)

    introduction, *sections = re.split(r"^#{2,} ", page, flags=re.MULTILINE)
    assert documented_flags(introduction) == flags_of(top)
    by_heading = {section.partition("\n")[0]: section for section in sections}
    for name, command in commands.choices.items():
        section = by_heading.get(f"`chibo {name}`", "")
        assert documented_flags(section) == flags_of(command) - flags_of(top), name


def documented_flags(section: str) -> set[str]:
    return set(re.findall(r"^\| `(--[\w-]+)", section, re.MULTILINE))


def flags_of(command: argparse.ArgumentParser) -> set[str]:
    return {flag for one in command._actions for flag in one.option_strings if flag[1] == "-"}

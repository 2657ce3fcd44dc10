"""Gives the parser its help, from the table `cli` of this package's catalogue.

A command's table has `about`, and a key for each argument's `dest`. A `metavar` is a key of
`cli.placeholder`. Only this one file is read, because all catalogues would delay every start.
"""

import sys
import textwrap
import tomllib
from argparse import ArgumentParser, RawDescriptionHelpFormatter, _SubParsersAction
from pathlib import Path
from shutil import get_terminal_size
from typing import Any

from server.base.texts import english_file
from signaling.shared.files import is_dir
from voting.translatable import Language, choose_plurals

GROUPS = {
    "start": ("demo", "setup", "serve", "check"),
    "people": ("import-list", "invite", "reset-administrator", "pair"),
    "evidence": ("verify", "recount", "export-election"),
    "backups": ("backup", "restore", "take-over"),
    "upgrades": ("migrate", "move-database", "copy-blobs"),
    "keys": ("rotate-key", "rotate-recording-key", "recording-key", "replace-lost-keys"),
    "speech": ("model", "voice"),
    "processes": ("app", "media", "recorder", "scribe", "gateway", "worker"),
    "development": ("openapi",),
}
_NAME_COLUMNS = 24
_MIN_TEXT_COLUMNS = 20
Table = dict[str, Any]


def add_help(root_parser: ArgumentParser, language: Language, **params: object) -> None:
    file = Path(__file__).with_name("texts.toml")
    texts = tomllib.loads((english_file(file) if language == "en" else file).read_text("utf-8"))
    words = texts["cli"]
    manual = words["manual"].format(folder=_manual_folder(language))

    def describe(command: ArgumentParser, table: Table) -> None:
        command.description = table["about"]
        command.epilog = manual
        for action in command._actions:
            if action.metavar in words["placeholder"]:
                action.metavar = words["placeholder"][action.metavar]
            if isinstance(action, _SubParsersAction):
                for name, child in action.choices.items():
                    describe(child, table[name])
                for subcommand in action._choices_actions:
                    subcommand.help = table[subcommand.dest]["about"]
            if text := table.get(action.dest) or words["common"].get(action.dest):
                action.help = choose_plurals(text, params).format_map(params)

    describe(root_parser, words)
    root_parser.formatter_class = RawDescriptionHelpFormatter
    groups = (_list_group(name, words) for name in GROUPS)
    root_parser.epilog = "\n\n".join([*groups, f"{words['languages']}\n{manual}"])


def _list_group(group: str, words: Table) -> str:
    width = max(_MIN_TEXT_COLUMNS, get_terminal_size().columns - _NAME_COLUMNS - 2)
    lines = [f"{words['group'][group]}:"]
    for name in GROUPS[group]:
        description = f"\n{' ' * _NAME_COLUMNS}".join(textwrap.wrap(words[name]["about"], width))
        lines.append(f"  {name}".ljust(_NAME_COLUMNS) + description)
    return "\n".join(lines)


def _manual_folder(language: Language) -> Path:
    """Returns the folder of the operating manual, in a checkout or an installed wheel."""
    checkout = Path(__file__).resolve().parents[2]
    manual = "docs/operating/vi" if language == "vi" else "docs/operating"
    root = checkout if is_dir(checkout / manual) else Path(sys.prefix, "share/doc/chibo")
    return root / manual

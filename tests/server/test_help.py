"""The help's language, its groups, and that it explains every argument."""

import argparse
import re
from collections.abc import Iterator

import pytest

from server.base import texts
from server.cli import parser


def all_parsers(command: argparse.ArgumentParser) -> Iterator[argparse.ArgumentParser]:
    yield command
    for action in command._actions:
        if isinstance(action, argparse._SubParsersAction):
            for child in action.choices.values():
                yield from all_parsers(child)


@pytest.mark.parametrize(
    ("env", "word"),
    [
        ({}, "COMMAND"),
        ({"LANG": "C.UTF-8"}, "COMMAND"),
        ({"LANG": "vi"}, "LỆNH"),
        ({"LANG": "vi_VN.UTF-8"}, "LỆNH"),
        ({"LANG": "en_US", "LC_MESSAGES": "vi_VN"}, "LỆNH"),
        ({"LC_MESSAGES": "vi_VN", "LC_ALL": "fr_FR"}, "COMMAND"),
        ({"LC_ALL": "vi_VN", "CHIBO_LANG": "EN"}, "COMMAND"),
        ({"LC_ALL": "en_US", "CHIBO_LANG": "vi"}, "LỆNH"),
    ],
)
def test_help_follows_the_setting_and_then_the_locale(
    env: dict[str, str], word: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    for name in ("CHIBO_LANG", "LC_ALL", "LC_MESSAGES", "LANG"):
        monkeypatch.setenv(name, env.get(name, ""))
    assert word in parser().format_help()


def test_every_command_is_listed_in_one_group() -> None:
    top = parser()
    names = {command.prog.split()[1] for command in all_parsers(top) if command is not top}
    listed = re.findall(r"^  ([a-z][\w-]*)  ", top.format_help(), re.MULTILINE)
    assert sorted(listed) == sorted(names - {"announce"})


@pytest.mark.parametrize("language", ["en", "vi"])
def test_every_argument_is_explained(language: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("CHIBO_LANG", language)
    for command in all_parsers(parser(["setup"])):
        for action in command._actions:
            assert action.help or isinstance(action, argparse._SubParsersAction), action
        command.epilog = None  # it names a folder of this machine
        words = " ".join(command.format_help().split()).replace("Chi bộ bản Nà Lúa", "")
        assert bool(re.search("[Ạ-ỹ]", words)) == (language == "vi"), words


def test_help_does_not_load_all_catalogues(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delattr(texts, "catalogue")
    assert "--version" in parser().format_help()

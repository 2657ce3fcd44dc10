"""The commands and their arguments. `help.py` adds the words that explain them."""

from argparse import SUPPRESS, ArgumentParser, ArgumentTypeError, Namespace, _ActionsContainer
from collections.abc import Callable, Sequence
from pathlib import Path

from server.base.release import VERSION
from server.base.terminal import for_operator, help_language
from server.base.texts import say
from server.command_line import commands
from server.command_line.help import add_help
from voting.translatable import translate

MAX_CODE_HOURS = 7 * 24
DEFAULT_CODE_MINUTES = 10


def parser(argv: Sequence[str] = ()) -> ArgumentParser:
    common = ArgumentParser(add_help=False, argument_default=SUPPRESS)
    common.add_argument("--settings", metavar="file")
    top = ArgumentParser(prog="chibo", parents=[common])
    top.add_argument("--version", action="version", version=f"chibo {VERSION}")
    subcommands = top.add_subparsers(required=True, metavar="command", dest="command")

    def add(name: str, run: Callable[[Namespace], int]) -> ArgumentParser:
        command = subcommands.add_parser(name, parents=[common])
        command.set_defaults(run=run)
        return command

    _demo(add("demo", commands.demo))
    setup = add("setup", commands.setup)
    if "setup" in argv:  # its questions load what no other command needs
        _setup(setup)
    _check(add("check", commands.check))
    add("serve", commands.serve)
    add("announce", commands.announce)
    add("app", commands.app)
    add("media", commands.media)
    add("recorder", commands.recorder)
    add("scribe", commands.scribe)
    add("gateway", commands.gateway)
    _fetch(add("model", commands.fetch_model))
    _fetch(add("voice", commands.fetch_voice))
    add("worker", commands.worker)
    _migrate(add("migrate", commands.migrate))
    add("move-database", commands.move_database).add_argument("target", nargs="?", metavar="file")
    _pair(add("pair", commands.pair), common)
    _import_list(add("import-list", commands.import_list))
    _invite(add("invite", commands.invite))
    _reset_administrator(add("reset-administrator", commands.reset_administrator))
    add("openapi", commands.openapi)
    add("rotate-key", commands.rotate_key)
    add("rotate-recording-key", commands.rotate_recording_key)
    add("replace-lost-keys", commands.replace_lost_keys)
    add("recording-key", commands.recording_key).add_argument("file", type=Path)
    _verify(add("verify", commands.verify))
    _recount(add("recount", commands.recount))
    _export_election(add("export-election", commands.export_election))
    _backup(add("backup", commands.backup))
    _restore(add("restore", commands.restore))
    add("copy-blobs", commands.copy_blobs).add_argument("source", metavar="store")
    _take_over(add("take-over", commands.take_over))
    add_help(top, help_language(), hours=MAX_CODE_HOURS, minutes=DEFAULT_CODE_MINUTES)
    return top


def _switches(command: _ActionsContainer, *flags: str) -> None:
    for flag in flags:
        command.add_argument(flag, action="store_true")


def _demo(command: ArgumentParser) -> None:
    _switches(command, "--fresh")
    command.add_argument("--members", type=int, default=0)
    _switches(command, "--history", "--year", "--tour", "--once", "--lan", "--sip")


def _setup(command: ArgumentParser) -> None:
    from server.ops.setup.questions import QUESTIONS

    def text(code: str) -> str:
        return translate(say(code), help_language())

    for question in QUESTIONS:
        command.add_argument(f"--{question.flag}", help=text(f"ask.{question.flag}"), metavar="…")
    command.add_argument("more", nargs="*", metavar="assignment", help=text("setup.more"))


def _check(command: ArgumentParser) -> None:
    instead = command.add_mutually_exclusive_group()
    _switches(instead, "--describe")
    instead.add_argument("--send", action="append", metavar="receiver")


def _fetch(command: ArgumentParser) -> None:
    command.add_argument("action", choices=["fetch"])
    command.add_argument("name", nargs="?", metavar="name")


def _migrate(command: ArgumentParser) -> None:
    _switches(command, "--now")
    _switches(command.add_mutually_exclusive_group(), "--ask", "--back")


def _pair(command: ArgumentParser, common: ArgumentParser) -> None:
    actions = command.add_subparsers(required=True, metavar="action", dest="action")

    def add(name: str) -> ArgumentParser:
        action = actions.add_parser(name, help=name, parents=[common])  # `help` gets it listed
        _switches(action, "--json")
        return action

    code = add("code")
    scope = code.add_mutually_exclusive_group()
    scope.add_argument("--body", action="append", metavar="organisation")
    _switches(scope, "--all")
    code.add_argument("--hours", type=_hours, metavar="hours")
    join = add("join")
    join.add_argument("url", metavar="address")
    join.add_argument("code", metavar="pairing_code")
    join.add_argument("--fingerprint", metavar="fingerprint")
    confirm = add("confirm")
    confirm.add_argument("fingerprints", nargs="*", metavar="fingerprint")
    confirm.add_argument("--file", type=Path, metavar="file")
    for action in (join, confirm):
        scope = action.add_mutually_exclusive_group()
        scope.add_argument("--body", metavar="organisation")
        _switches(scope, "--all")
        action.add_argument("--level", choices=["commune", "base"], default="commune")
    for name in ("fingerprint", "list", "health"):
        add(name)


def _hours(text: str) -> int:
    if not (text.isascii() and text.isdigit() and 1 <= int(text) <= MAX_CODE_HOURS):
        raise ArgumentTypeError(for_operator(say("command.bad_hours", most=MAX_CODE_HOURS)))
    return int(text)


def _import_list(command: ArgumentParser) -> None:
    command.add_argument("file", type=Path, metavar="file")
    command.add_argument("--kind", choices=["official", "probationary"])
    command.add_argument("--findings", type=Path, metavar="file")
    _switches(command, "--apply")
    command.add_argument("--as", dest="phone", metavar="number")


def _invite(command: ArgumentParser) -> None:
    command.add_argument("--by", choices=["email", "sms", "card"])
    command.add_argument("--body", metavar="body")
    _switches(command, "--leaders", "--again")
    command.add_argument("--cards", type=Path, metavar="folder")
    command.add_argument("--absent", type=Path, metavar="file")
    _switches(command, "--apply")
    command.add_argument("--as", dest="phone", metavar="number")


def _reset_administrator(command: ArgumentParser) -> None:
    command.add_argument("number", nargs="?", metavar="number")


def _verify(command: ArgumentParser) -> None:
    command.add_argument("paths", nargs="+", type=Path)
    command.add_argument("--known", action="append", default=[], metavar="code")
    command.add_argument("--trust", type=Path, metavar="folder")
    command.add_argument("--language", choices=("vi", "en"))


def _recount(command: ArgumentParser) -> None:
    command.add_argument("path", type=Path)
    command.add_argument("--sheets", type=Path, metavar="folder")


def _export_election(command: ArgumentParser) -> None:
    command.add_argument("path", type=Path)
    command.add_argument("folder", type=Path, nargs="?", default=Path())


def _backup(command: ArgumentParser) -> None:
    where = command.add_mutually_exclusive_group(required=True)
    where.add_argument("file", type=Path, nargs="?")
    _switches(where, "--scheduled", "--interim")
    command.add_argument("--with-keys", type=Path, metavar="passphrase_file")


def _restore(command: ArgumentParser) -> None:
    command.add_argument("file", type=Path)
    command.add_argument("--with-keys", type=Path, metavar="passphrase_file")


def _take_over(command: ArgumentParser) -> None:
    _switches(command, "--allow-sign-in", "--reviewed", "--without-peers")
    command.add_argument("--skip-numbers", type=int, choices=range(101), metavar="N")

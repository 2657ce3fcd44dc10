"""The `chibo` program: reads the settings, runs one subcommand and reports its errors."""

import argparse
import gc
import os
import platform
import select
import signal
import sys
from collections.abc import Sequence

from server.base.error_causes import error_text
from server.base.terminal import UnknownLanguage, require_known_language, show_error
from server.command_line import commands
from server.command_line.arguments import parser as parser
from server.config import ConfigError

LINUX_ONLY = "The server needs Linux: use WSL 2 on Windows, or a Linux virtual machine on macOS."
# New objects between garbage collections. Most of a request's are gone by then, and collecting
# more often slows down the imports.
GC_THRESHOLD = 20_000
# The commands that read a settings file only if one is named.
WITHOUT_INSTALLATION = ("demo", "verify", "recount", "export-election", "openapi")
# The commands that change the installation or copy its data, which the security log records.
# `move-database` writes its own entry, into the new database.
LOGGED = (
    *("setup", "migrate", "model fetch", "voice fetch", "import-list", "invite"),
    "reset-administrator",
    *("pair code", "pair join", "pair confirm"),
    *("rotate-key", "rotate-recording-key", "replace-lost-keys"),
    *("backup", "restore", "copy-blobs", "take-over"),
)


def main(argv: Sequence[str] | None = None) -> int:
    """Runs one subcommand; the exit status is 0, or 1 with a sentence on stderr."""
    _open_closed_streams()
    try:
        try:
            return _run(argv)
        finally:
            sys.stdout.flush()
    except BrokenPipeError:
        if not _is_output_closed():
            raise
        # As in `chibo … | head`. Python flushes once more at exit, which must not fail again.
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        return 128 + signal.SIGPIPE


def _open_closed_streams() -> None:
    """Opens /dev/null for closed standard streams, whose descriptors a socket would get next."""
    for name, mode in (("stdin", "r"), ("stdout", "w"), ("stderr", "w")):
        if getattr(sys, name) is None:
            descriptor = os.open(os.devnull, os.O_RDWR)
            os.set_inheritable(descriptor, True)
            setattr(sys, name, os.fdopen(descriptor, mode))


def _is_output_closed() -> bool:
    poll = select.poll()
    poll.register(1, 0)  # errors are reported without being asked for
    return bool(poll.poll(0))


def _run(argv: Sequence[str] | None) -> int:
    try:
        require_known_language(os.environ)
    except UnknownLanguage as error:
        show_error(str(error))
        return 1
    options = parser(sys.argv[1:] if argv is None else argv).parse_args(argv)
    options.main = main  # what a supervisor's forked processes run
    if options.run in (commands.demo, commands.serve) and platform.system() != "Linux":
        show_error(LINUX_ONLY)
        return 1
    os.umask(0o077)  # what we write holds people's opinions and keys
    if options.run is not commands.media:  # the media engine needs short GC pauses
        gc.set_threshold(GC_THRESHOLD)
    try:
        if options.run is not commands.setup:  # setup writes the settings file itself
            _load_settings(options)
        return _run_and_log(options)
    except ConfigError as error:
        for problem in error.problems:
            show_error(problem)
    except KeyboardInterrupt:
        return 128 + signal.SIGINT
    except Exception as error:
        message = _operator_message(error)
        if not message:
            raise
        show_error(message)
    return 1


def _load_settings(options: argparse.Namespace) -> None:
    """Applies the settings file to the environment."""
    from server.ops.settings_file import apply

    settings_file = getattr(options, "settings", None)
    uses_default_file = options.command not in WITHOUT_INSTALLATION
    options.settings_read = apply(os.environ, settings_file, by_default=uses_default_file)
    require_known_language(os.environ)
    if options.settings_read:  # so that children also hide the file from confined processes
        os.environ["CHIBO_SETTINGS_READ"] = str(options.settings_read)


def _operator_message(error: Exception) -> str | None:
    """Returns a sentence about an expected error, or nothing if the error needs a traceback."""
    from server.base.command_errors import explain_error

    is_our_error = type(error).__module__.startswith(("server.", "signaling.", "recording."))
    return explain_error(error) or (error_text(error) if is_our_error else None)


def _run_and_log(options: argparse.Namespace) -> int:
    name = f"{options.command} {getattr(options, 'action', '')}".strip()
    status = 1
    try:
        status = int(options.run(options))
    finally:
        if name in LOGGED and not getattr(options, "ask", False):
            from server.ops.command_log import log_command

            log_command(options, status)
    return status


if __name__ == "__main__":
    sys.exit(main())

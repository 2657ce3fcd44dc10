"""Logs a finished command: its name, switches and system user, but no argument's value."""

import os
import pwd
from argparse import Namespace
from contextlib import closing
from datetime import UTC, datetime

from server.base.terminal import show_error
from server.base.texts import say
from server.base.user_text import one_line
from server.config import Config
from server.ops import settings_file
from server.ops.queries.command_entries import write_command
from server.store.database import Database, is_missing_file


def log_command(options: Namespace, status: int) -> None:
    """Writes the entry if the database takes it. The command's result never depends on that."""
    env = dict(os.environ)
    try:
        if options.command == "setup":  # which has only now written the file
            settings_file.apply(env, getattr(options, "settings", None), by_default=True)
        url = Config.load(env, at_work=False).database_url
        if is_missing_file(url):
            return
        subject = describe_command(_words(options), status)
        with closing(Database(url)) as database:
            database.write_blocking(write_command, datetime.now(UTC), subject, if_older=status != 1)
    except Exception:
        if status != 1:  # a command that failed has said why
            show_error(say("command_log.not_written"))


def describe_command(words: str, status: int = 0) -> str:
    try:
        user = pwd.getpwuid(os.getuid()).pw_name
    except KeyError:  # a container's user may have no name
        user = str(os.getuid())
    if invoker := os.environ.get("SUDO_USER"):
        user = f"{user}, sudo: {one_line(invoker)}"
    subject = f"chibo {words} ({user})"
    return say("command_log.status", subject=subject, status=status) if status else subject


def _words(options: Namespace) -> str:
    switches = [
        f"--{name.replace('_', '-')}"
        for name, value in vars(options).items()
        if value is True or (name == "with_keys" and value)
    ]
    return " ".join(filter(None, (options.command, getattr(options, "action", ""), *switches)))

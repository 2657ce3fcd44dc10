"""Reads and edits the settings file, a systemd EnvironmentFile (systemd.exec(5)).

It holds `NAME=value` lines and may be edited with any editor on any system. What
editors add is ignored. An ambiguous line is refused with its line number.
"""

import codecs
import os
import re
from collections.abc import Callable, Iterable, Iterator, Mapping, MutableMapping
from dataclasses import dataclass
from pathlib import Path

from server.base.texts import say
from server.ops.setting_names import closest_setting, is_known_setting
from signaling.shared.files import exists

DEFAULT = Path("/etc/chibo/chibo.env")
# Longer byte order marks first, because UTF-32's begins with UTF-16's.
MARKS = (
    (codecs.BOM_UTF32_LE, "utf-32"),
    (codecs.BOM_UTF32_BE, "utf-32"),
    (codecs.BOM_UTF8, "utf-8-sig"),
    (codecs.BOM_UTF16_LE, "utf-16"),
    (codecs.BOM_UTF16_BE, "utf-16"),
)
INVISIBLE = " \t\u00a0\u200b\u200c\u200d\u2060\ufeff"  # what people paste with a line
_NAME = re.compile(r"[A-Za-z_][A-Za-z0-9_]*")
_EXPORT = re.compile(r"export[ \t\u00a0]+")
_TYPOGRAPHIC = "“”„‟‘’‚‛«»"
_WRAPPED = re.compile(r"""'[^']*'|"(?:[^"\\]|\\.)*\"""")
_PLAIN = re.compile(r"[A-Za-z0-9_./:@%+,=?&~\-]*")


class BadSettings(Exception):
    """A setting cannot be parsed. The message names the file and line, or the argument."""


@dataclass(frozen=True, slots=True)
class Entry:
    """One setting, and the number of its line, counted from 0.

    `altered`: quotes or backslashes were taken out of it that were probably meant to stay.
    """

    name: str
    value: str
    line: int
    altered: bool


def apply(env: MutableMapping[str, str], named: str | None, *, by_default: bool) -> Path | None:
    """Loads the settings file into `env`, without overriding variables that are already set.

    `named` is the file of the command line. Without one, and without CHIBO_SETTINGS, the usual
    file is read if it is there and the command wants it. Processes started from here inherit
    everything and read no file. Returns which was read; raises BadSettings or OSError.
    """
    file_name = named if named is not None else env.get("CHIBO_SETTINGS")
    env["CHIBO_SETTINGS"] = ""  # an empty name tells child processes to read no file
    if file_name:
        file = Path(file_name)
    elif file_name is None and by_default and _should_read(DEFAULT, env):
        file = DEFAULT
    else:
        return None
    for name, value in read(file).items():
        env.setdefault(name, value)
    return file.resolve()


def override_warnings(file: Path, env: Mapping[str, str]) -> list[str]:
    """Returns a warning for each file setting that `env` overrides, without showing values."""
    return [
        say("settings.overridden", name=name, file=file)
        for name, value in read(file).items()
        if env.get(name, value) != value
    ]


def _should_read(file: Path, env: Mapping[str, str]) -> bool:
    """Returns whether the default settings file should be read.

    It is skipped if missing, or if it is unreadable and systemd has already passed its values.
    """
    try:
        return exists(file) and (os.access(file, os.R_OK) or not env.get("CHIBO_DATA"))
    except PermissionError:  # its folder belongs to another user's installation
        return False


def read(file: Path) -> dict[str, str]:
    """Returns the file's settings by name. Raises BadSettings or OSError."""
    return {
        entry.name: entry.value
        for entry in parse_entries(decode_text(file.read_bytes(), file), file)
    }


def decode_text(data: bytes, file: Path) -> str:
    """Decodes a file by its BOM and normalises newlines. Raises BadSettings if not Unicode."""
    encoding = next((name for mark, name in MARKS if data.startswith(mark)), "utf-8")
    try:
        text = data.decode(encoding)
    except UnicodeDecodeError as error:
        line = data[: error.start].count(b"\n") + 1
        raise BadSettings(say("settings.encoding", file=file, line=line)) from None
    return text.replace("\r\n", "\n").replace("\r", "\n")


def parse_entries(text: str, file: Path) -> Iterator[Entry]:
    """Yields the settings in the text. Raises BadSettings for a malformed or unknown one."""
    for number, line in enumerate(text.split("\n")):
        line = line.strip(INVISIBLE)
        if not line or line[0] in "#;":
            continue
        try:
            name, value = _parse_setting(line, _unquote)
        except _Refused as refusal:
            message = say(f"settings.{refusal.code}", file=file, line=number + 1, **refusal.params)
            raise BadSettings(message) from None
        raw_value = line.partition("=")[2].strip(INVISIBLE)
        yield Entry(name, value, number, value != _unquote_if_wrapped(raw_value))


def parse_assignments(words: Iterable[str]) -> dict[str, str]:
    """Parses `NAME=value` command-line arguments into settings. Raises BadSettings."""
    settings: dict[str, str] = {}
    for number, word in enumerate(words, 1):
        word = word.strip(INVISIBLE + "\r\n")
        try:
            if "\n" in word or "\r" in word:
                settings |= _parse_lines(word)
            elif word:
                name, value = _parse_setting(word, _unquote_if_wrapped)
                settings[name] = value
        except _Refused as refusal:
            message = say(f"argument.{refusal.code}", number=number, **refusal.params)
            raise BadSettings(message) from None
    return settings


def _parse_lines(text: str) -> dict[str, str]:
    """Parses a multi-line argument as a settings file. One value may not span several lines."""
    try:
        return {
            entry.name: entry.value
            for entry in parse_entries(decode_text(text.encode(), DEFAULT), DEFAULT)
        }
    except BadSettings:
        raise _Refused("lines") from None


class _Refused(Exception):
    def __init__(self, code: str, **params: str) -> None:
        self.code = code
        self.params = params


def _parse_setting(line: str, value_of: Callable[[str], str]) -> tuple[str, str]:
    name, equals, raw_value = line.partition("=")
    name = _EXPORT.sub("", name, count=1).strip(INVISIBLE)
    if not equals or not _NAME.fullmatch(name) or "\0" in line:
        raise _Refused("no_setting")
    if name.upper().startswith("CHIBO_") and not is_known_setting(name):
        suggestion = closest_setting(name.upper())
        raise _Refused("unknown_like" if suggestion else "unknown", name=name, meant=suggestion)
    value = value_of(raw_value.strip(INVISIBLE))
    if value[:1] in _TYPOGRAPHIC and value[-1:] in _TYPOGRAPHIC and value:
        raise _Refused("typographic", name=name)
    return name, value


def _unquote_if_wrapped(text: str) -> str:
    """Returns the value as typed, unquoted only if one pair of quotes encloses all of it."""
    return _unquote(text) if _WRAPPED.fullmatch(text) else text


def _unquote(text: str) -> str:
    """Unquotes and unescapes a setting's value as systemd does.

    A quote opens only at the start of the value or after a closing quote: `"a" 'b'` is `ab`, but
    `a"b"` stays as it is. Systemd lets a value continue on the next line, and treats a trailing
    comment as part of the value. This function refuses both.
    """
    value = ""
    open_quote = ""
    in_unquoted_text = False
    after_backslash = False
    for index, char in enumerate(text):
        if after_backslash:
            # Inside double quotes, a backslash stays unless it escapes one of four characters.
            value += char if not open_quote or char in '"\\`$' else "\\" + char
            after_backslash = False
        elif char == "\\" and open_quote != "'":
            after_backslash = True
            in_unquoted_text = True
        elif open_quote:
            if char == open_quote:
                open_quote = ""
                in_unquoted_text = False
            else:
                value += char
        elif char in "'\"" and not in_unquoted_text:
            open_quote = char
        elif char == "#" and text[index - 1 : index] in tuple(INVISIBLE):
            raise _Refused("comment")
        elif in_unquoted_text or char not in INVISIBLE:
            value += char
            in_unquoted_text = True
    if open_quote or after_backslash:
        raise _Refused("open_end")
    return value


def quote_value(value: str) -> str:
    """Quotes a value, if needed, so that both this module and systemd read it back unchanged."""
    if _PLAIN.fullmatch(value):
        return value
    return '"' + re.sub(r'(["\\`$])', r"\\\1", value) + '"'


def apply_changes(text: str, changes: Mapping[str, str | None], file: Path) -> str:
    """Returns the file's text with these settings changed, or removed where the value is None."""
    lines: list[str | None] = list(text.split("\n"))
    unwritten_values = {name: value for name, value in changes.items() if value is not None}
    for entry in parse_entries(text, file):
        if entry.name in changes:
            new_value = unwritten_values.pop(entry.name, None)
            lines[entry.line] = (
                None if new_value is None else f"{entry.name}={quote_value(new_value)}"
            )
    body = "\n".join(line for line in lines if line is not None).rstrip("\n")
    new_lines = [f"{name}={quote_value(value)}" for name, value in unwritten_values.items()]
    return "\n".join([body, *new_lines] if body else new_lines) + "\n"

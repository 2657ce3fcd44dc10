"""The settings reader of all processes: typed values from environment variables.

An empty variable counts as unset. A secret can also come from a file, which takes precedence:
LIVEKIT_API_SECRET_FILE names the file for LIVEKIT_API_SECRET, and likewise for the others.

An invalid value does not raise: the reader notes a problem and returns the default, so that the
caller can report all problems at once. Each process words its own messages.

pydantic-settings is not used, because the media engine and the recorder do without pydantic.
"""

from collections.abc import Callable, Container, Mapping
from pathlib import Path

Message = Callable[..., str]  # makes a sentence from keyword arguments, like str.format
PORTS = range(65536)


class SettingsReader:
    """Reads typed settings and collects `problems`; `unreadable` formats secret-file errors."""

    def __init__(self, env: Mapping[str, str], *, unreadable: Message) -> None:
        self._env = env
        self._unreadable = unreadable
        self.problems: list[str] = []

    def text(self, name: str, default: str = "") -> str:
        return self._env.get(name) or default

    def items(self, name: str, default: str = "") -> tuple[str, ...]:
        """Reads a comma-separated list, skipping blank items."""
        return tuple(filter(None, map(str.strip, self.text(name, default).split(","))))

    def path(self, name: str, default: Path) -> Path:
        """Reads a setting as an absolute path."""
        return Path(self.text(name) or default).resolve()

    def optional_path(self, name: str) -> Path | None:
        """Reads a setting as an absolute path, or None if it is blank."""
        text = self.text(name).strip()
        return Path(text).resolve() if text else None

    def number(
        self, name: str, default: int, invalid: Message, allowed: Container[int] | None = None
    ) -> int:
        """Reads a non-negative integer; `invalid(name, value)` formats the error message."""
        number = self._parse(name, self.text(name, str(default)), invalid, allowed)
        return default if number is None else number

    def numbers(self, name: str, invalid: Message) -> tuple[int, ...]:
        """Reads a comma-separated list of integers; `invalid` is as for `number`."""
        parsed = (self._parse(name, item, invalid, None) for item in self.items(name))
        return tuple(number for number in parsed if number is not None)

    def has_secret(self, name: str) -> bool:
        """Whether NAME or NAME_FILE is set. The file is not read."""
        return bool(self.text(name) or self.text(f"{name}_FILE"))

    def secret(self, name: str) -> str:
        """Reads a secret from the file that NAME_FILE names, or else from NAME."""
        if file := self.text(f"{name}_FILE"):
            try:
                return Path(file).read_text("utf-8").strip()
            except OSError as error:
                problem = self._unreadable(name=f"{name}_FILE", file=file, reason=error.strerror)
                self.problems.append(problem)
        return self.text(name)

    def _parse(
        self, name: str, text: str, invalid: Message, allowed: Container[int] | None
    ) -> int | None:
        if text.isdecimal() and (allowed is None or int(text) in allowed):
            return int(text)
        self.problems.append(invalid(name=name, value=text))
        return None

"""Settings of web push, and which addresses it may send to."""

import re
from dataclasses import dataclass
from typing import Self

from server.base.texts import say
from signaling.shared.settings import SettingsReader

# The push services of Chrome, Firefox, Safari and Edge.
KNOWN_HOSTS = (
    "fcm.googleapis.com",
    "jmt17.google.com",  # some builds of Chrome and Chromium
    "updates.push.services.mozilla.com",
    "*.push.apple.com",
    "*.notify.windows.com",
)
_HOST = r"[a-z0-9-]+(?:\.[a-z0-9-]+)*(?::\d{1,5})?"
_SETTING = re.compile(rf"(\*\.)?{_HOST}|http://(127\.0\.0\.1|localhost):\d{{1,5}}")
# Stricter than a URL, so that no two parsers can disagree about the host.
_ENDPOINT = re.compile(rf"(https?)://({_HOST})/[\w.~%/:=&?+-]*", re.ASCII)


@dataclass(frozen=True, slots=True)
class PushSettings:
    hosts: tuple[str, ...]

    @classmethod
    def read(cls, read: SettingsReader) -> Self | None:
        """Reads the web push settings; returns None if push is off."""
        switch = read.text("CHIBO_PUSH", "off")
        if switch not in ("on", "off"):
            read.problems.append(say("push.setting.switch"))
        extra = [host.lower() for host in read.items("CHIBO_PUSH_HOSTS")]
        read.problems.extend(
            say("push.setting.host", host=host) for host in extra if not _SETTING.fullmatch(host)
        )
        return cls((*KNOWN_HOSTS, *extra)) if switch == "on" else None

    def service_of(self, endpoint: str) -> str | None:
        """Returns a push endpoint's origin, or None if it is not an allowed push service."""
        if not (parts := _ENDPOINT.fullmatch(endpoint)):
            return None
        scheme, host = parts.groups()
        origin = f"{scheme}://{host}"
        if scheme == "http":
            return origin if origin in self.hosts else None
        below = (known[1:] for known in self.hosts if known.startswith("*."))
        return origin if host in self.hosts or host.endswith(tuple(below)) else None

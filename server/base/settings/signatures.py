"""Settings for signing: trust folder, time-stamping authority and PKCS#11 library."""

import re
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from typing import Self

from server.base.texts import say
from signaling.shared.files import is_dir, is_file
from signaling.shared.settings import SettingsReader


@dataclass(frozen=True, slots=True)
class SigningSettings:
    trust_dir: Path  # certificates of authorities, and their revocation lists
    stamp_url: str = field(repr=False)  # RFC 3161; empty: this installation stamps by itself
    module: str  # a PKCS#11 library
    revocation_cache: Path | None = None  # None: revocation data is never fetched

    @classmethod
    def read(cls, read: SettingsReader, data: Path) -> Self:
        url = read.secret("CHIBO_TSA_URL")
        folder = read.text("CHIBO_TRUST_DIR")
        module = read.text("CHIBO_PKCS11_MODULE")
        if folder and not is_dir(folder):
            read.problems.append(say("signatures.config.folder", path=folder))
        if module and not is_file(module):
            read.problems.append(say("signatures.config.module", path=module))
        if url and not re.fullmatch(r"https?://[^\s/]\S*", url):
            read.problems.append(say("signatures.config.stamp"))
        invalid = partial(say, "signatures.config.fetch")
        fetch = read.number("CHIBO_FETCH_REVOCATION", 0, invalid, allowed=(0, 1))
        cache = (data / "revocation-cache").resolve() if fetch else None
        return cls(Path(folder or data / "trust").resolve(), url, module, cache)

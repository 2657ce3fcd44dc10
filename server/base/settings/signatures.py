"""Settings for signing: trust folder, time-stamping authority and PKCS#11 library."""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Self

from server.base.texts import say


@dataclass(frozen=True, slots=True)
class SigningSettings:
    trust_dir: Path  # certificates of authorities, and their revocation lists
    stamp_url: str = field(repr=False)  # RFC 3161; empty: this installation stamps by itself
    module: str  # a PKCS#11 library

    @classmethod
    def read(cls, env: Mapping[str, str], data: Path, url: str, problems: list[str]) -> Self:
        folder, module = env.get("CHIBO_TRUST_DIR", ""), env.get("CHIBO_PKCS11_MODULE", "")
        if folder and not Path(folder).is_dir():
            problems.append(say("signatures.config.folder", path=folder))
        if module and not Path(module).is_file():
            problems.append(say("signatures.config.module", path=module))
        if url and not re.fullmatch(r"https?://[^\s/]\S*", url):
            problems.append(say("signatures.config.stamp"))
        return cls(Path(folder or data / "trust").resolve(), url, module)

"""The page that verifies dossiers: the web build's, with this version's own verifier put in."""

import base64
import gzip
import io
import zipfile
from functools import lru_cache
from importlib.resources import files
from pathlib import Path

from server.http.errors import NotFound

PACKAGES = ("server.verify", "voting", "rfc8785")


@lru_cache(maxsize=1)
def verifier_page(dist: Path) -> bytes:
    """The same bytes from every installation of one wheel. Raises NotFound."""
    try:
        built = gzip.decompress((dist / "verifier.html.gz").read_bytes())
    except FileNotFoundError:
        raise NotFound("verifier_not_built") from None
    program = io.BytesIO()
    with zipfile.ZipFile(program, "w") as archive:
        for package in PACKAGES:
            for file in sorted(files(package).iterdir(), key=lambda one: one.name):
                if file.name.endswith(".py"):
                    name = f"{package.replace('.', '/')}/{file.name}"
                    archive.writestr(zipfile.ZipInfo(name), file.read_bytes())
    carried = base64.b64encode(program.getvalue())
    return built + b'\n<script type="text/plain" id="program">' + carried + b"</script>\n"

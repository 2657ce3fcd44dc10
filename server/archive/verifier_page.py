"""Builds the dossier verifier page: the web build plus this version's verifier."""

import base64
import gzip
import io
import zipfile
from functools import lru_cache
from pathlib import Path

from server.base.errors import NotFound

ROOT = Path(__file__).parents[2]
# The folders of all that `chibo verify` imports or reads; the libraries come with the web build.
FOLDERS = (
    "base base/texts documents documents/issuing documents/render documents/render/fonts "
    "documents/reports documents/signatures session session/law session/log session/minutes verify "
    "verify/counting verify/files verify/log verify/recording verify/verdict"
)
ENDINGS = (".py", ".toml", ".ttf", ".txt")


@lru_cache(maxsize=1)
def verifier_page(dist: Path) -> bytes:
    """Builds the self-contained verifier page, byte-identical for one wheel. Raises NotFound."""
    try:
        built = gzip.decompress((dist / "verifier.html.gz").read_bytes())
    except FileNotFoundError:
        raise NotFound("verifier_not_built") from None
    program = io.BytesIO()
    with zipfile.ZipFile(program, "w") as archive:
        of_server = (f"server/{package}" for package in FOLDERS.split())
        for folder in ("voting", "voting/belenios", "server", *of_server):
            for file in sorted((ROOT / folder).iterdir()):
                if file.suffix in ENDINGS:
                    name = zipfile.ZipInfo(f"{folder}/{file.name}")
                    archive.writestr(name, file.read_bytes(), zipfile.ZIP_DEFLATED)
    carried = base64.b64encode(program.getvalue())
    return built + b'\n<script type="text/plain" id="program">' + carried + b"</script>\n"

"""Builds the dossier verifier page: the web build plus this version's verifier."""

import base64
import gzip
import io
import zipfile
from functools import lru_cache
from pathlib import Path

from server.base.errors import NotFound
from server.base.texts import english_file, text_files
from signaling.shared.files import exists

ROOT = Path(__file__).parents[2]
# The folders of all that `chibo verify` imports or reads; the libraries come with the web build.
FOLDERS = (
    "base documents documents/issuing documents/render documents/render/fonts "
    "documents/reports documents/signatures session session/law session/log session/minutes "
    "session/minutes/current session/minutes/earlier session/minutes/earlier/wording4 "
    "session/record "
    "verify verify/catalogue verify/counting verify/files verify/log verify/recording "
    "verify/verdict"
)
SHARED_FILES = (
    "signaling/__init__.py",
    "signaling/shared/__init__.py",
    "signaling/shared/files.py",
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
        folders = (
            "voting",
            "voting/belenios",
            "server",
            *(f"server/{name}" for name in FOLDERS.split()),
        )
        files = [file for folder in folders for file in (ROOT / folder).iterdir()]
        files += (ROOT / name for name in SHARED_FILES)
        files += filter(exists, map(english_file, text_files()))
        for file in sorted({*(file for file in files if file.suffix in ENDINGS), *text_files()}):
            entry = zipfile.ZipInfo(file.relative_to(ROOT).as_posix())
            archive.writestr(entry, file.read_bytes(), zipfile.ZIP_DEFLATED)
    carried = base64.b64encode(program.getvalue())
    return built + b'\n<script type="text/plain" id="program">' + carried + b"</script>\n"

"""`not-restored.txt`, which lists the files that a restore lacks for as long as it lacks them."""

from collections.abc import Mapping
from pathlib import Path

from server.archive.queries import count_damaged
from server.base.threads import in_long_task_pool
from server.config import Config
from server.ops.backup.pool import file_sha256
from server.store.archive import stored_files
from server.store.blobs import local_folder
from server.store.core import CoreServices

LIST_FILE = "not-restored.txt"  # in the data folder
TRUST = "trust"  # the folder of trusted certificates, in a backup and in the data folder


def write_list(config: Config, hashes: Mapping[str, str]) -> Path:
    """Writes each file's hash and its name in the backup, or deletes the list if it is empty."""
    path = config.data_dir / LIST_FILE
    if hashes:
        path.write_text("".join(f"{digest}  {name}\n" for name, digest in hashes.items()), "utf-8")
    else:
        path.unlink(missing_ok=True)
    return path


async def update_list(services: CoreServices) -> None:
    """Takes the files that are back off the list, whether a peer or the operator brought them."""
    config = services.config
    listed_files = await in_long_task_pool(_read_list, config)
    if not listed_files:
        return
    missing_files = await in_long_task_pool(_still_missing, config, listed_files)
    if missing_files != listed_files:
        await services.database.write(stored_files.note_repair, services.clock())
    if not await services.database.read(count_damaged):
        # A recording may have come back in other files. No fixity check covers certificates.
        missing_files = {
            name: digest for name, digest in missing_files.items() if name.startswith(TRUST)
        }
    if missing_files != listed_files:
        await in_long_task_pool(write_list, config, missing_files)


def _read_list(config: Config) -> dict[str, str]:
    try:
        lines = (config.data_dir / LIST_FILE).read_text("utf-8", "replace").splitlines()
    except FileNotFoundError:
        return {}
    rows = (line.split(maxsplit=1) for line in lines)
    complete_rows = (row for row in rows if len(row) == 2)
    return {name: digest for digest, name in complete_rows}


def _still_missing(config: Config, listed_files: Mapping[str, str]) -> dict[str, str]:
    return {
        name: digest for name, digest in listed_files.items() if not _is_back(config, name, digest)
    }


def _is_back(config: Config, name: str, digest: str) -> bool:
    folders = {
        "blobs": local_folder(config.blob_url),
        "recordings": config.recording_dir,
        TRUST: config.signing.trust_dir,
    }
    kind, _, rest = name.partition("/")
    folder = folders.get(kind)
    if folder is None:
        return False
    try:
        with (folder / rest).open("rb") as file:
            return file_sha256(file) == digest
    except OSError:
        return False

"""Records and describes the files that a backup had damaged or missing.

They count as failed fixity checks, which raises the alarm and has the peer send them again.
"""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from datetime import datetime

from recording.manifest import NAME as MANIFEST
from server.archive import queries as archive
from server.base.texts import say
from server.base.times import hour_vi
from server.base.user_text import one_line, shorten_list
from server.config import Config
from server.ops.backup.last_copies import has_hash
from server.recordings.queries import received_files
from server.recordings.storage import committee_copies
from server.store import key_values
from server.store.archive import file_owners, retention, stored_files
from server.store.archive.file_owners import Owner
from server.store.blobs import local_folder
from server.store.database import Connection
from server.store.federation import verdicts
from voting.translatable import join

MAX_NAMED = 3  # files in one line
# What the operator calls the files of each folder.
_KINDS = {
    **dict.fromkeys(("recordings", "recording", "manifest", "statements", "key"), "recording"),
    **dict.fromkeys(("report", "inbox"), "report"),
    **dict.fromkeys(("document", "paper"), "attachment"),
    **{folder: folder for folder in ("issued", "derived", "trust")},
}


def record_damage(
    conn: Connection, config: Config, damaged: Mapping[str, str], now: datetime
) -> list[str]:
    """Records the damaged files, and returns a line for the operator about each session.

    `damaged` maps each file's name in the backup to its hash.
    """
    owners = file_owners.owners(conn, damaged)
    files_by_owner = defaultdict[Owner | None, dict[str, str]](dict)
    for name, digest in damaged.items():
        files_by_owner[owners.get(name)][name] = digest
    lines = []
    for owner in sorted(set(owners.values())):
        _record(conn, owner.session_id, files_by_owner[owner], now)
        if owner.peer_id:
            _ask_cell(conn, config, owner, set(map(_folder, files_by_owner[owner])), now)
        else:
            _ask_committee(conn, owner, files_by_owner[owner], now)
        params = {"title": one_line(owner.title), "cell": one_line(owner.cell_name)}
        files = join(_describe(files_by_owner[owner]), "; ")
        lines.append(say("restore.session", **params, at=hour_vi(owner.starts_at), files=files))
    if ownerless_files := files_by_owner[None]:
        _record(conn, archive.WHOLE, ownerless_files, now)
        lines.append(say("restore.no_session", files=join(_describe(ownerless_files), "; ")))
    return lines


def _folder(name: str) -> str:
    return name.removeprefix("blobs/").partition("/")[0]


def _inventory_files(files: Mapping[str, str]) -> dict[str, str]:
    """Selects the files that belong in the blob inventory, under their blob names."""
    return {
        name.removeprefix("blobs/"): digest
        for name, digest in files.items()
        if name.startswith("blobs/") and _folder(name) != "recording"
    }


def _describe(names: Collection[str]) -> Iterator[str]:
    names_by_kind = defaultdict[str, list[str]](list)
    for name in names:
        names_by_kind[_KINDS.get(_folder(name), "other")].append(name)
    for kind, files in names_by_kind.items():
        name_list = shorten_list(files, MAX_NAMED)
        yield say(
            "restore.files", kind=say(f"restore.kind.{kind}"), count=len(files), names=name_list
        )


def _record(conn: Connection, session_id: str, files: Mapping[str, str], now: datetime) -> None:
    for name, digest in _inventory_files(files).items():
        if session_id:  # early releases kept no inventory
            stored_files.add(conn, name, digest)
        stored_files.mark_lost(conn, name)
    faults = [say("restore.fault", files=text) for text in _describe(files)]
    # Only an ended session is checked again, which ends the alarm.
    checked_id = session_id if archive.get_session(conn, session_id) else archive.WHOLE
    archive.record_fixity_check(conn, checked_id, len(files), faults, now)


def _ask_committee(conn: Connection, owner: Owner, files: Mapping[str, str], now: datetime) -> None:
    key = file_owners.TO_FETCH + owner.session_id
    fetch_request, _ = key_values.get(conn, key) or ({"blobs": {}, "recording": False}, now)
    blobs = fetch_request["blobs"] | _inventory_files(files)
    needs_recording = fetch_request["recording"] or "recordings" in map(_folder, files)
    key_values.put(conn, key, {"blobs": blobs, "recording": needs_recording}, now)


def _ask_cell(
    conn: Connection, config: Config, owner: Owner, folders: set[str], now: datetime
) -> None:
    """Stops counting a recording's lost parts as held. The inventory does that for other files."""
    session = owner.peer_id, owner.session_id
    verdicts.mark_stale(conn, *session)
    if retention.destroyed(conn, owner.session_id):
        return
    if folders & {"key", "statements"}:
        retention.change(conn, owner.session_id, {"deposited_for": ""})
    if "manifest" in folders:
        received_files.mark_lost(conn, *session, MANIFEST, now)
    if "recording" in folders and (root := local_folder(config.blob_url)):
        copies = root / committee_copies.folder(owner.session_id)
        for file in received_files.list_files(conn, *session):
            is_stored = file.kept_at and file.name != MANIFEST
            if is_stored and not has_hash(copies / file.sha256, file.sha256):
                received_files.mark_lost(conn, *session, file.name, now)

"""Builds and exports an election by encrypted ballots, and runs the verifier on it."""

from collections.abc import Mapping, Sequence
from functools import cache
from pathlib import Path

from server.session.log.chain import Entry
from server.verify.chain import read_log
from server.verify.files.box_proofs import BoxEvidence, check_boxes
from server.verify.findings import Findings
from server.verify.log.box_reader import ballot_file
from server.verify.log.session import read_session
from tests.support.ballot_box import BoxHall, online
from tests.support.evidence import lines
from tests.support.hall import people
from voting.signing import PrivateKey, canonical_bytes, to_base64url

KEPT = [0, 0, None]  # the third name is struck


def at_election() -> BoxHall:
    """Returns a session of five voters about to elect two of three candidates on devices."""
    m = online("elect_committee", 5)
    m.propose("delegates", *people(1, 3), seats=2).board("p04", "p05")
    return m


@cache
def elected() -> BoxHall:
    """Returns a finished election on devices. It is cached, so callers must not change it.

    p01 votes twice, p04 strikes every name, and p05 does not vote.
    """
    m = at_election().opened().mark("p01", [None, None, 0])
    m.marked(KEPT, KEPT, KEPT, [None] * 3).press()
    m.counted().press().closed()
    return m


def counted_ballots(m: BoxHall) -> dict[str, str]:
    boxes = [motion.box for motion in m.state.motions.values() if motion.box]
    return {digest: m.stored[digest] for box in boxes for _, digest in box.counted}


def checked(m: BoxHall, entries: Sequence[Entry] = (), **evidence: object) -> Findings:
    """Verifies the session's log, or the forged `entries`, including its ballot boxes."""
    findings = Findings()
    log = read_log(lines(list(entries or m.entries)).splitlines(), findings)
    read_session(log, findings)
    keys = {"cell": [m.cell_key.public], "committee": [m.committee_key.public]}
    check_boxes(log, BoxEvidence(**{"ballots": m.stored, **keys, **evidence}), findings)
    return findings


def exported(folder: Path, m: BoxHall, ballots: Mapping[str, str]) -> Path:
    def named(key: PrivateKey) -> dict[str, str]:
        return {"key_id": key.key_id, "spki": to_base64url(key.public.spki)}

    last = m.entries[-1]
    head = {"session": "s1", "seq": last.seq, "hash": last.hash, "time": last.time}
    signed = {**head, "key_id": m.cell_key.key_id, "signature": m.cell_key.sign(head)}
    keys = {"installation": named(m.cell_key), "committees": [named(m.committee_key)]}
    files = {
        "export.json": canonical_bytes(
            {"format": "chibo-export/1", "session": "s1", "head": signed}
        ),
        "keys.json": canonical_bytes({**keys, "recorder": None}),
        "log.jsonl": lines(m.entries),
        **{ballot_file(digest): text.encode() for digest, text in ballots.items()},
    }
    (folder / "ballots").mkdir(parents=True)
    for name, data in files.items():
        (folder / name).write_bytes(data)
    return folder

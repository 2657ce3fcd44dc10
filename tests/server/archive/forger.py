"""Applies each forgery listed in tests/e2e/tampering.md to a genuine dossier."""

import hashlib
import io
import json
import zipfile
from collections.abc import Callable
from dataclasses import asdict, dataclass, replace
from typing import Any, Self

from recording.app_client import Signer
from recording.manifest import Chain
from server.archive.bagit import Bag
from server.documents.reports.bundle import pack_report, unpack_report
from server.documents.signatures.authority import CertificateAuthority
from tests.server.documents.issuing.authorities import Authorities
from voting.rules import rules_of_log
from voting.signing import PrivateKey, canonical_bytes, statement_hash, to_base64url
from voting.succession import Rotation

Files = dict[str, bytes]
Data = dict[str, Any]
LOG, REPORT, PAPER = "evidence/log.jsonl", "evidence/report.zip", "papers/01.pdf"
MANIFEST = "evidence/recording/manifest.jsonl"
VOICE = "evidence/recording/segments/TR_mic1-00000.webm"
RESOLUTION, MINUTES = "documents/resolution-v1", "documents/minutes-v1"
RETURNED, LONG_AGO = "report/returned-v1.zip", "2020-01-01T00:00:00.000Z"
STRANGER = PrivateKey.generate()
STRANGERS = {"spki": to_base64url(STRANGER.public.spki)}


@dataclass(frozen=True)
class Truth:
    """Genuine dossiers and keys by installation, and the last voter's and recorder's keys."""

    dossiers: dict[str, bytes]
    keys: dict[str, PrivateKey]
    device: PrivateKey
    recorder: Signer
    authority: CertificateAuthority  # the cell's own
    others: Authorities


def files_in(dossier: bytes) -> Files:
    with zipfile.ZipFile(io.BytesIO(dossier)) as file:
        return {name.partition("/")[2]: file.read(name) for name in file.namelist()}


def zipped(files: dict[str, bytes | None]) -> bytes:
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w") as file:
        for name, data in files.items():
            if data is not None:
                file.writestr(name, data)
    return out.getvalue()


def flipped(data: bytes, at: int | None = None) -> bytes:
    at = len(data) // 2 if at is None else at
    return data[:at] + bytes([data[at] ^ 1]) + data[at + 1 :]


def sha256(data: bytes) -> str:
    return hashlib.sha256(data).hexdigest()


class Forger:
    """Tampers with an installation's dossier, using its key. Paths are relative to `data/`."""

    def __init__(self, truth: Truth, keeper: str) -> None:
        self.truth, self.key, self.whole = truth, truth.keys[keeper], truth.dossiers[keeper]
        self.bag = files_in(self.whole)
        self.data = {name[5:]: raw for name, raw in self.bag.items() if name.startswith("data/")}
        self.rows = [json.loads(line) for line in self.data[LOG].splitlines()]
        self.seal = json.loads(self.bag["seal.json"])

    def sealed(self, key: PrivateKey | None = None, **record: Any) -> bytes:
        out = io.BytesIO()
        with zipfile.ZipFile(out, "w") as file:
            bag = Bag(file, "ho-so")
            for name, data in self.data.items():
                bag.add(name, data)
            bag.sign_and_finish({}, self.seal["record"] | record, key or self.key)
        return out.getvalue()

    def put(self, name: str, data: bytes) -> Self:
        self.data[name] = data
        return self

    def flip(self, name: str) -> Self:
        return self.put(name, flipped(self.data[name]))

    def drop(self, *names: str) -> Self:
        for name in names:
            del self.data[name]
        return self

    def json(self, name: str) -> Any:
        return json.loads(self.data[name])

    def edit(self, name: str, **fields: Any) -> Self:
        return self.put(name, canonical_bytes(self.json(name) | fields))

    def at(self, kind: str) -> int:
        """Returns the index of the last log entry of this type."""
        return max(n for n, row in enumerate(self.rows) if row["type"] == kind)

    def said(self, kind: str) -> Data:
        return json.loads(self.rows[self.at(kind)]["body"])["data"]

    def line(self, kind: str, **fields: Any) -> Self:
        row = self.rows[self.at(kind)]
        body = canonical_bytes(json.loads(row["body"]) | {"data": self.said(kind) | fields})
        row |= {"body": body.decode(), "payload_hash": sha256(bytes.fromhex(row["salt"]) + body)}
        return self.chained()

    def times(self, kind: str, times: int) -> Self:
        at = self.at(kind)
        self.rows[at : at + 1] = [dict(self.rows[at]) for _ in range(times)]
        return self.chained()

    def cut(self, kind: str) -> Self:
        del self.rows[self.at(kind) :]
        return self.chained()

    def emptied(self, kind: str) -> Self:
        self.rows[self.at(kind)] |= {"salt": "", "body": ""}
        return self.chained()

    def chained(self) -> Self:
        prev = "0" * 64
        for seq, row in enumerate(self.rows, 1):
            row |= {"seq": seq, "prev": prev}
            header = {name: row[name] for name in row.keys() - {"hash", "salt", "body"}}
            prev = row["hash"] = statement_hash(header)
        if "evidence/export.json" in self.data:
            head = {name: self.rows[-1][name] for name in ("session", "seq", "hash", "time")}
            self.edit("evidence/export.json", head=head | {"signature": self.key.sign(head)})
        return self.put(LOG, b"".join(canonical_bytes(row) + b"\n" for row in self.rows))

    def ballot(self, key: PrivateKey, **fields: Any) -> Self:
        new = self.said("ballot-cast")["ballot"] | fields
        return self.line(
            "ballot-cast", ballot=new, hash=statement_hash(new), signature=key.sign(new)
        )

    def record(self, stem: str, **fields: Any) -> Self:
        """Updates a document's record with the current PDF's hashes and signs it again."""
        record, pdf = self.json(f"{stem}.json")["record"] | fields, self.data[f"{stem}.pdf"]
        record |= {"sha256": sha256(pdf), "unsigned_sha256": sha256(pdf[: record["unsigned_size"]])}
        return self.edit(f"{stem}.json", record=record, signature=self.key.sign(record))


def repacked(f: Forger) -> bytes:
    moved = {"Hồ sơ\\2026\\" + name.replace("/", "\\"): data for name, data in f.bag.items()}
    added = ("Thumbs.db", "Desktop.ini", ".DS_Store", "Icon\r", "Icon\uf00d", "._metadata.json")
    beside = ("__MACOSX/._bagit.txt", "__MACOSX/Hồ sơ/._Icon\r", ".fseventsd/fseventsd-uuid")
    litter = (*beside, *(f"Hồ sơ/2026/data/{name}" for name in added))
    return zipped(moved | dict.fromkeys(litter, b"x"))


def check_in(f: Forger, key: PrivateKey, **fields: Any) -> Forger:
    """Cuts the log after member p04's check-in, and re-signs that check-in with changes."""
    while f.said("checked-in")["person"] != "p04":
        f.cut("checked-in")
    new = f.said("checked-in")["statement"] | fields
    return f.line("checked-in", statement=new, signature=key.sign(new))


def of_other_session(f: Forger, kind: str, purpose: str) -> Forger:
    """Replaces an entry's signature with the committee's signature for another session."""
    fields = {
        name: value for name, value in f.said(kind).items() if name not in ("key_id", "signature")
    }
    statement = fields | {"purpose": purpose, "session": "s2"}
    return f.line(kind, signature=f.truth.keys["committee"].sign(statement))


def header(f: Forger, **fields: str) -> Forger:
    f.rows[f.at("concluded")] |= fields
    return f.chained()


def unlawful(f: Forger) -> Forger:
    """Forges the minutes before any countersignature, so only a replay can detect it."""
    f.drop(REPORT, *(name for name in f.data if name.startswith(("report/", "documents/"))))
    return f.cut("minutes-agreed").line("minutes-read", text="Khác.", hash=sha256("Khác.".encode()))


def seal_dated(f: Forger) -> bytes:
    f.seal["record"]["made_at"] = LONG_AGO
    return zipped(f.bag | {"seal.json": canonical_bytes(f.seal)})


def own_committee(f: Forger) -> bytes:
    f = Forger(f.truth, "committee")
    listed = [*f.json("evidence/keys.json")["committees"], STRANGERS]
    return f.edit("evidence/keys.json", committees=listed).sealed(STRANGER)


def other_rules(f: Forger) -> Forger:
    rules = rules_of_log(f.said("convened")["rules"]).adjusted({"floor.seconds": 1}, "cấp ủy")
    return f.line("convened", rules=rules.to_data(), rule_version=rules.version)


def redacted(f: Forger) -> bytes:
    gone = {"part": f"line/{f.at('concluded') + 1}", "reason": "destroyed", "rule": "7-QĐ/ĐU"}
    return f.emptied("concluded").sealed(absent=[gone])


def report_resealed(f: Forger) -> Forger:
    package = unpack_report(f.data[REPORT])
    package.files["minutes.pdf"] = f.flip("report/minutes.pdf").data["report/minutes.pdf"]
    for file in package.manifest["files"]:
        file["sha256"] = sha256(package.files[file["name"]])
    package = replace(package, signature=f.key.sign(package.manifest))
    return f.put(REPORT, pack_report(package, f.key.public.spki))


def by_stranger(f: Forger, part: str) -> Forger:
    """Signs a report's unchanged manifest with a key that is not the cell's."""
    package = unpack_report(f.data[part])
    signed = replace(package, key_id=STRANGER.key_id, signature=STRANGER.sign(package.manifest))
    return f.put(part, pack_report(signed, STRANGER.public.spki))


def export_by_stranger(f: Forger) -> Forger:
    head = {name: f.rows[-1][name] for name in ("session", "seq", "hash", "time")}
    f.edit("evidence/export.json", head=head | {"signature": STRANGER.sign(head)})
    installation = f.json("evidence/keys.json")["installation"] | STRANGERS
    return f.edit("evidence/keys.json", installation=installation)


def document_resealed(f: Forger) -> Forger:
    pdf = f.data[f"{RESOLUTION}.pdf"]
    return f.put(f"{RESOLUTION}.pdf", flipped(pdf, pdf.index(b"\nendstream") - 1)).record(
        RESOLUTION
    )


def document_replayed(f: Forger) -> Forger:
    for form in ("json", "pdf"):
        f.put(f"documents/resolution-v2.{form}", f.data[f"{RESOLUTION}.{form}"])
    return f


def manifest_resigned(f: Forger) -> Forger:
    chain, lines = Chain(), b""
    for raw in f.data[MANIFEST].replace(b"p04", b"p02").splitlines():
        line, chain = chain.line(json.loads(raw))
        lines += line
    body, name = json.dumps({"session_id": "s1", "head": chain.head}), "evidence/statements.jsonl"
    f.edit(name, body=body, signature=f.truth.recorder.headers(body.encode())["X-Signature"])
    return f.put(name, f.data[name] + b"\n").put(MANIFEST, lines)


def unconsented(f: Forger) -> Forger:
    name = "evidence/recording/destruction.json"
    (certificate,) = json.loads(files_in(f.truth.dossiers["destroyed"])[f"data/{name}"])
    return f.drop(VOICE).put(name, canonical_bytes([certificate | {"consent": None}]))


def upper_receipt(f: Forger) -> Forger:
    other = f.json("receipts.json")[0]["record"] | {"session": "s2"}
    signed = [{"record": other, "signature": f.key.sign(other)}]
    return f.put("receipts.json", canonical_bytes(signed))


def destroyed(f: Forger, part: str, until: str | None = None, **record: str) -> bytes:
    f.edit("metadata.json", retention=[{"kind": "papers", "until": until}]).drop(part)
    return f.sealed(absent=[{"part": part, "reason": "destroyed", "rule": "7-QĐ/ĐU"}], **record)


def own_acceptance(f: Forger, key: PrivateKey = STRANGER) -> Forger:
    listed = [*f.json("evidence/keys.json")["committees"], {"spki": to_base64url(key.public.spki)}]
    receipt = Forger(f.truth, "committee").json("receipts.json")[-1]["record"] | {
        "note": "Xuất sắc"
    }
    f.put("receipts.json", canonical_bytes([{"record": receipt, "signature": key.sign(receipt)}]))
    return f.edit("evidence/keys.json", committees=listed)


def joined_acceptance(f: Forger) -> Forger:
    change = asdict(Rotation.make("installation1", STRANGER, f.key, LONG_AGO))
    return own_acceptance(f).edit("evidence/keys.json", committee_rotations=[change])


def correction_redacted(f: Forger) -> bytes:
    gone = {"part": f"line/{f.at('report-corrected') + 1}", "reason": "destroyed", "rule": "7-QĐ"}
    return f.emptied("report-corrected").drop(RETURNED).sealed(absent=[gone])


def renumbered(f: Forger, stem: str, version: int, **fields: Any) -> Forger:
    new = f"{stem[:-1]}{version}"
    for form in ("json", "pdf"):
        f.put(f"{new}.{form}", f.data.pop(f"{stem}.{form}"))
    return f.record(new, version=version, **fields)


# A returned Forger is then sealed with its installation's key.
DEEDS: dict[str, Callable[[Forger], Forger | bytes]] = {
    "untouched": lambda f: f.whole,
    "of-committee": lambda f: f.truth.dossiers["committee"],
    "destroyed": lambda f: f.truth.dossiers["destroyed"],
    "repacked": repacked,
    "byte": lambda f: zipped(f.bag | {f"data/{LOG}": flipped(f.data[LOG])}),
    "removed": lambda f: zipped(f.bag | {f"data/{PAPER}": None}),
    "added": lambda f: zipped(f.bag | {"data/nghi-quyet.pdf": b"%PDF"}),
    "climbing": lambda f: zipped(f.bag | {f".Trashes/../data/{PAPER}": b"%PDF"}),
    "torn": lambda f: f.whole[: len(f.whole) // 2],
    "rehashed": lambda f: zipped(
        files_in(f.flip(PAPER).sealed()) | {"seal.json": f.bag["seal.json"]}
    ),
    "own-seal": lambda f: f.sealed(STRANGER),
    "own-committee": own_committee,
    "seal-dated": seal_dated,
    "seal-spliced": lambda f: f.sealed(session="s2"),
    "line-changed": lambda f: f.put(LOG, f.data[LOG].replace(b"disapprove", b"approve")),
    "line-spliced": lambda f: header(f, session="s2"),
    "line-dated": lambda f: header(f, time=LONG_AGO),
    "unlawful": unlawful,
    "ballot-changed": lambda f: f.ballot(f.key, choice="approve"),
    "ballot-removed": lambda f: f.times("ballot-cast", 0),
    "ballot-replayed": lambda f: f.times("ballot-cast", 2),
    "check-in-replayed": lambda f: f.times("checked-in", 2),
    "check-in-changed": lambda f: check_in(f, f.key, counter=9),
    "check-in-removed": lambda f: f.times("checked-in", 0),
    "check-in-spliced": lambda f: check_in(f, f.truth.device, session="s2"),
    "ballot-spliced": lambda f: f.ballot(f.truth.device, session="s2"),
    "ballot-resigned": lambda f: f.ballot(f.truth.device, choice="approve"),
    "other-rules": other_rules,
    "head-dated": lambda f: f.line("head-witnessed", received_at=LONG_AGO),
    "head-removed": lambda f: f.times("head-witnessed", 0),
    "head-replayed": lambda f: f.line("head-witnessed", seq=1, head=f.rows[0]["hash"]),
    "head-spliced": lambda f: of_other_session(f, "head-witnessed", "countersignature"),
    "receipt-dated": lambda f: f.line("report-received", received_at=LONG_AGO),
    "receipt-replayed": lambda f: f.line(
        "report-received", **Forger(f.truth, "cell").cut("report-received").said("report-received")
    ),
    "keys-swapped": lambda f: f.edit("evidence/keys.json", committees=[STRANGERS]),
    "own-acceptance": own_acceptance,
    "self-acceptance": lambda f: own_acceptance(f, f.key),
    "joined-acceptance": joined_acceptance,
    "keys-removed": lambda f: f.drop("evidence/keys.json"),
    "device-swapped": lambda f: f.line("device-certified", key_id=STRANGER.key_id, **STRANGERS),
    "log-cut": lambda f: f.cut("closed"),
    "rolled-back": lambda f: f.cut("report-received"),
    "rolled-back-known": lambda f: f.cut("report-received"),
    "redacted": redacted,
    "correction-redacted": correction_redacted,
    "emptied": lambda f: f.emptied("concluded"),
    "report-resealed": report_resealed,
    "report-new-key": lambda f: by_stranger(f, REPORT),
    "report-resealed-new-key": lambda f: by_stranger(report_resealed(f), REPORT),
    "former-new-key": lambda f: by_stranger(f, RETURNED),
    "export-new-key": export_by_stranger,
    "report-replayed": lambda f: f.put(REPORT, f.data[RETURNED]),
    "report-removed": lambda f: f.drop(REPORT),
    "former-replaced": lambda f: f.put(RETURNED, f.data[REPORT]),
    "copy-changed": lambda f: f.flip("report/minutes.pdf"),
    "paper-changed": lambda f: f.flip(PAPER),
    "paper-removed": lambda f: f.drop(PAPER),
    "paper-spliced": lambda f: f.put("papers/02.pdf", f.data[PAPER]),
    "paper-lost": lambda f: f.drop(PAPER).sealed(absent=[{"part": PAPER, "reason": "lost"}]),
    "paper-destroyed": lambda f: destroyed(f, PAPER),
    "term-invented": lambda f: destroyed(f, PAPER, "2998-12-31", made_at="2999-01-01T00:00:00Z"),
    "record-destroyed": lambda f: destroyed(f, f"{RESOLUTION}.pdf"),
    "smuggled": lambda f: f.put("evidence/nghi-quyet.pdf", f.data[PAPER]),
    "metadata-changed": lambda f: f.edit("metadata.json", date=LONG_AGO),
    "metadata-removed": lambda f: f.drop("metadata.json"),
    "metadata-spliced": lambda f: f.edit("metadata.json", identifier="s2"),
    "document-changed": lambda f: f.flip(f"{RESOLUTION}.pdf"),
    "document-resealed": document_resealed,
    "document-removed": lambda f: f.drop(f"{RESOLUTION}.pdf", f"{RESOLUTION}.json"),
    "document-unsigned": lambda f: f.put(f"{MINUTES}.pdf", f.data["report/minutes.pdf"]).record(
        MINUTES, signed=0
    ),
    "nobody-signs": lambda f: f.put(f"{RESOLUTION}.pdf", f.data[PAPER]).record(
        RESOLUTION, signed=0, signers=[]
    ),
    "mislabelled": lambda f: f.record(RESOLUTION, title="Quyết định"),
    "version-removed": lambda f: renumbered(f, RESOLUTION, 2, signed=0),
    "addendum-older": lambda f: renumbered(f, "documents/addendum-v2", 1),
    "document-replayed": document_replayed,
    "document-spliced": lambda f: f.record(RESOLUTION, session="s2"),
    "document-dated": lambda f: f.record(RESOLUTION, issued_at=LONG_AGO),
    "dossier-dated": lambda f: f.sealed(made_at=LONG_AGO),
    "other-format": lambda f: f.sealed(format="chibo-dossier/2"),
    "media-changed": lambda f: f.flip(VOICE),
    "media-removed": lambda f: f.drop(VOICE),
    "media-replayed": lambda f: f.put(VOICE, f.data[VOICE.replace("mic1", "mic4")]),
    "unconsented": unconsented,
    "manifest-resigned": manifest_resigned,
    "manifest-cut": lambda f: f.put(MANIFEST, b"".join(f.data[MANIFEST].splitlines(True)[:-1])),
    "manifest-removed": lambda f: f.drop(*(name for name in f.data if "/recording/" in name)),
    "upper-log": lambda f: f.line("concluded", text="Chi bộ nhận khuyết điểm."),
    "upper-document": lambda f: f.record(RESOLUTION),
    "upper-paper": lambda f: f.put(PAPER, b"%PDF-1.7 khac"),
    "upper-receipt": upper_receipt,
    "upper-media": lambda f: f.drop(VOICE),
}

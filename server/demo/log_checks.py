"""Log verification for headless members: hash chain, signed heads and signed acks.

These are the same checks as a browser makes, with the keys received at sign-in.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

from server.base.key_succession import KeyDescription, follow_key_changes
from server.base.keys import fingerprint, normalise_typed_code
from server.base.times import to_text
from voting.signing import PublicKey, statement_hash

COVERED = ("seq", "prev", "type", "time", "actor", "payload_hash")


class HistoryChanged(Exception):
    """The session log contradicts what this device saw earlier, or has a bad signature."""


def _signed_time(text: str) -> str:
    return to_text(datetime.fromisoformat(text))


@dataclass(slots=True)
class LogVerifier:
    """Verifies one session's log on this device. Every check raises HistoryChanged."""

    session: str
    seal: PublicKey
    witness: PublicKey | None  # the upper committee's key
    former: tuple[PublicKey, ...] = ()  # its earlier keys, whose signatures stay valid
    awaiting: tuple[PublicKey, ...] = ()  # newer keys that this device has not confirmed yet
    accepted: KeyDescription | None = None  # the installation's acceptance of the last of these
    headers: list[dict[str, Any]] = field(default_factory=list)  # consecutive, without repeats
    answers: dict[int, str] = field(default_factory=dict)  # hashes promised for future entries

    @classmethod
    def for_session(cls, session: str, installation: Mapping[str, Any]) -> LogVerifier:
        """Creates a verifier that pins the keys of `installation`, as `/api/me` returns it."""
        witness_key = installation["witness"]
        witness = PublicKey.from_text(witness_key["spki"]) if witness_key else None
        seal = PublicKey.from_text(installation["seal"]["spki"])
        verifier = cls(session, seal, witness)
        verifier.update_keys(installation)
        return verifier

    def knows_key(self, key_id: str) -> bool:
        """Whether that is a key of the committee, confirmed on this device or not."""
        keys = (self.witness, *self.former, *self.awaiting)
        return any(key is not None and key.key_id == key_id for key in keys)

    def update_keys(self, installation: Mapping[str, Any]) -> None:
        """Follows the signed rotations of the committee's key.

        A key that the installation only accepted waits for `confirm`. `installation` is as
        `/api/installation` returns it.
        """
        witness_key = installation["witness"]
        if witness_key is None or self.witness is None:
            return
        chain = follow_key_changes(self.witness, witness_key, [self.seal])
        known = dict.fromkeys((*self.former, *chain.before, self.witness, *chain.signed))
        self.witness = (self.witness, *chain.signed)[-1]
        self.former = tuple(key for key in known if key != self.witness)
        self.awaiting = chain.accepted
        self.accepted = chain.word

    def confirm(self, typed: str) -> bool:
        """Trusts the committee's new key if the typed fingerprint matches; returns success."""
        if not self.awaiting or not self.witness:
            return False
        if normalise_typed_code(typed) != normalise_typed_code(fingerprint(self.awaiting[-1].spki)):
            return False
        self.former = (*self.former, self.witness, *self.awaiting[:-1])
        self.witness = self.awaiting[-1]
        self.awaiting = ()
        self.accepted = None
        return True

    def verify_update(
        self,
        headers: list[dict[str, Any]],
        head: Mapping[str, Any],
        witnessed: Mapping[str, Any] | None,
    ) -> None:
        """Verifies a snapshot or update: its entries, head and countersignature."""
        for header in headers:
            self._line(header)
        self._head(head)
        if witnessed and self.witness:
            self._countersigned(witnessed, (self.witness, *self.former, *self.awaiting))

    def verify_ack(self, ack: Mapping[str, Any], subject: str) -> None:
        """Verifies the installation's signed acknowledgement that `subject` is in this log."""
        statement = {
            "purpose": "ack",
            "session": self.session,
            "seq": ack["seq"],
            "hash": ack["hash"],
            "time": _signed_time(ack["time"]),
            "subject": subject,
        }
        known = self._known(ack["seq"])
        if ack["subject"] != subject or known not in (None, ack["hash"]):
            raise HistoryChanged(f"the answer for line {ack['seq']} is about something else")
        if not self.seal.verify(statement, ack["signature"]):
            raise HistoryChanged(f"the answer for line {ack['seq']} is not signed")
        if known is None:
            self.answers[ack["seq"]] = ack["hash"]

    def _known(self, seq: int) -> str | None:
        first = self.headers[0]["seq"] if self.headers else seq + 1
        index = seq - first
        return self.headers[index]["hash"] if 0 <= index < len(self.headers) else None

    def _line(self, header: dict[str, Any]) -> None:
        seq = header["seq"]
        last = self.headers[-1] if self.headers else None
        if last and seq <= last["seq"]:
            if self._known(seq) not in (None, header["hash"]):
                raise HistoryChanged(f"line {seq} has changed")
            return
        if last and (seq != last["seq"] + 1 or header["prev"] != last["hash"]):
            raise HistoryChanged(f"line {seq} does not follow line {last['seq']}")
        covered = {"session": self.session} | {name: header[name] for name in COVERED}
        if statement_hash(covered) != header["hash"]:
            raise HistoryChanged(f"line {seq} has another hash")
        if self.answers.pop(seq, header["hash"]) != header["hash"]:
            raise HistoryChanged(f"line {seq} is not the one that was acknowledged")
        self.headers.append(header)

    def _head(self, head: Mapping[str, Any]) -> None:
        statement = {
            "session": self.session,
            "seq": head["seq"],
            "hash": head["hash"],
            "time": _signed_time(head["time"]),
        }
        if head["key_id"] != self.seal.key_id or not self.seal.verify(statement, head["signature"]):
            raise HistoryChanged(f"the head at line {head['seq']} is not signed by the known key")
        if self._known(head["seq"]) != head["hash"]:
            raise HistoryChanged(f"the head at line {head['seq']} is of another log")

    def _countersigned(self, signed: Mapping[str, Any], keys: tuple[PublicKey, ...]) -> None:
        statement = {"purpose": "countersignature", "session": self.session}
        statement |= {name: signed[name] for name in ("seq", "head", "received_at")}
        key = next((key for key in keys if key.key_id == signed["key_id"]), None)
        if key is None or not key.verify(statement, signed["signature"]):
            raise HistoryChanged(f"the countersignature of line {signed['seq']} is forged")
        if self._known(signed["seq"]) not in (None, signed["head"]):
            raise HistoryChanged(f"the committee has another line {signed['seq']}")

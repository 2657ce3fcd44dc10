"""Fuzzes peer messages, device revocation and report correction by mutating valid requests."""

import asyncio
import copy
import io
import json
import zipfile
from collections.abc import Iterator
from dataclasses import asdict
from datetime import timedelta
from types import SimpleNamespace
from typing import Any

import pytest
from hypothesis import HealthCheck, Phase, given, settings
from hypothesis import strategies as st

from server.base.keys import Keyring
from server.base.times import to_text
from server.documents.reports.bundle import build_signed_report, pack_report
from server.federation.cell.progress import build_live_status, event_payloads, header_of
from server.routes import ROUTES
from server.session.log.events import Abandoned, DeviceCertified, ReportReviewed, ReportSealed
from server.store.federation import peers as store
from server.store.tables.federation import peer as peers
from tests.server.hostile_target import Target
from tests.support.meeting import Meeting, at_vote
from voting.signing import PrivateKey, to_base64url
from voting.succession import Rotation

# Values that every field is tried with, whatever its type.
JUNK: list[Any] = [
    *(None, True, -1, 0, 2**63, 10**30, 1.5, "", " ", "x" * 5000, "\x00", "\U0001f600"),
    *("2026-13-45", "0" * 64, "0001-01-01T00:00:00Z", "9999-12-31T23:59:59.999999+14:00"),
    *([], {}, [[]], {"x": 1}, [None]),
]


@st.composite
def near(draw: st.DrawFn, right: Any) -> Any:
    """Draws a copy of `right` with one or two nested values replaced, removed or duplicated."""
    value = copy.deepcopy(right)
    for _ in range(draw(st.integers(1, 2))):
        places = list(_places(value))
        if not places:
            return value
        holder, at = draw(st.sampled_from(places))
        match draw(st.sampled_from(["replace", "replace", "take out", "double"])):
            case "take out":
                del holder[at]
            case "double" if isinstance(holder, list):
                holder.insert(at, copy.deepcopy(holder[at]))
            case _:
                holder[at] = copy.deepcopy(draw(st.sampled_from(JUNK)))
    return value


def _places(value: Any) -> Iterator[tuple[Any, Any]]:
    parts = value.items() if isinstance(value, dict) else enumerate(value)
    for at, part in list(parts):
        yield value, at
        if isinstance(part, dict | list):
            yield from _places(part)


class Near(Target):
    """A fuzzing target with helpers to post requests and to prepare its session's state."""

    def route(self, path: str) -> Any:
        return next(r for r in ROUTES if r.path == path and r.method == "POST")

    def post(self, path: str, body: Any, **ids: str) -> int:
        """Posts the request as a permitted caller and returns the response status."""
        case = SimpleNamespace(path_parameters=ids, body=body)
        return self.send(self.route(path), case)

    def post_raw(self, path: str, data: bytes) -> int:
        return self.send(self.route(path), SimpleNamespace(path_parameters={}, body=None), data)

    def certified(self) -> str:
        """Certifies a new device key for the secretary in the running session; returns its id."""
        key = PrivateKey.generate()
        log = self.village.services.session.log
        spki, now = to_base64url(key.public.spki), self.village.clock()
        event = DeviceCertified("p01", key.key_id, spki, "", "factor", to_text(now))
        self.runner.run(log.append(self.held, "p01", None, now, lambda *_: [event]))
        return key.key_id

    def returned(self) -> None:
        """Ends the session and marks its report as returned, so that it may be corrected."""
        log, now = self.village.services.session.log, self.village.clock()
        end = Abandoned("Không còn ai")
        back = ReportReviewed("a" * 64, "returned", "Bổ sung", to_text(now), "key", "signature")
        sealed = ReportSealed("a" * 64, (), "key", "signature")
        self.runner.run(log.append(self.held, "p01", None, now, lambda *_: [end, sealed, back]))


@pytest.fixture(scope="module")
def target(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Near]:
    with asyncio.Runner() as runner:
        made = Near(tmp_path_factory.mktemp("near"), runner)
        yield made
        runner.run(made.running.__aexit__(None, None, None))


TRIES = settings(
    max_examples=60,
    deadline=None,
    phases=[Phase.generate],
    database=None,
    suppress_health_check=list(HealthCheck),
)


def running(meeting: Meeting) -> dict[str, Any]:
    headers = [header_of(entry) for entry in meeting.entries]
    body = build_live_status(meeting.state, headers, event_payloads(meeting.entries), 0)
    status: dict[str, Any] = json.loads(body.model_dump_json(by_alias=True))
    return status


def tried(target: Near, path: str, right: Any, then: tuple[int, ...] = (200,)) -> None:
    """Asserts that mutations of `right` cause no server error and that it then gets `then`."""

    @given(body=near(right))
    @TRIES
    def send(body: Any) -> None:
        status = target.post(path, body)
        assert status < 500, body
        assert status != 401, "the signature was not taken"

    send()
    assert target.post(path, right) in then


def test_mutated_live_status_causes_no_server_error(target: Near) -> None:
    tried(target, "/api/peer/running", running(at_vote()))


def test_mutated_schedule_message_causes_no_server_error(target: Near) -> None:
    soon = (target.village.clock() + timedelta(days=3)).isoformat()
    names = {"session_id": "s2", "cell_id": "c1", "cell_name": "Chi bộ", "title": "Thường kỳ"}
    body = {**names, "starts_at": soon, "stage": "convened", "seq": 1}
    tried(target, "/api/peer/schedule", body)


def test_a_sealed_report_with_any_byte_wrong_is_refused(target: Near) -> None:
    key = target.peer.seal
    meeting = at_vote(seal=key).voted(p01="approve", p02="approve", p03="approve").to_close()
    first = meeting.state.convened
    assert first.installation != target.peer.installation_id
    whole = pack_report(build_signed_report("s1", meeting.entries, key), key.public.spki)
    with zipfile.ZipFile(io.BytesIO(whole)) as package:
        files = {name: package.read(name) for name in package.namelist()}

    @given(name=st.sampled_from(sorted(files)), place=st.integers(0, 10**6), cut=st.booleans())
    @TRIES
    def send(name: str, place: int, cut: bool) -> None:
        data = bytearray(files[name])
        place %= len(data)
        if cut:
            del data[place:]
        else:
            data[place] ^= 1
        out = io.BytesIO()
        with zipfile.ZipFile(out, "w") as forged:
            for entry, content in files.items():
                forged.writestr(entry, bytes(data) if entry == name else content)
        assert target.post_raw("/api/peer/reports", out.getvalue()) == 400

    send()
    # Sealed by that installation, of a session that is not its own: no byte is wrong, and yet.
    assert target.post_raw("/api/peer/reports", whole) == 400


def test_mutated_key_rotation_installs_no_foreign_key(target: Near, tmp_path: Any) -> None:
    other, new = Keyring.open(tmp_path), PrivateKey.generate()
    row = {
        "id": other.installation_id,
        "kind": "cell",
        "spki": to_base64url(other.seal.public.spki),
        "key_id": other.seal.key_id,
        "enrolled_at": target.village.clock(),
        "confirmed_at": target.village.clock(),
    }
    write = target.village.services.database.write
    target.runner.run(write(lambda conn: conn.execute(peers.insert().values(**row)) and None))
    change = Rotation.make(other.installation_id, other.seal, new, "2026-11-22T00:00:00.000Z")
    right = {"installation": other.installation_id, "rotations": [asdict(change)]}

    lawful = {other.seal.key_id, new.key_id}

    def known() -> str:
        read = target.village.services.database.read
        row = target.runner.run(read(store.peer_by_id, other.installation_id))
        assert row is not None
        return str(row.key_id)

    @given(body=near(right))
    @TRIES
    def send(body: Any) -> None:
        assert target.post("/api/peer/key", body) in (200, 400, 401), body
        assert known() in lawful, body

    send()
    assert target.post("/api/peer/key", right) == 200
    assert known() == new.key_id


def test_mutated_device_revocation_causes_no_server_error(target: Near) -> None:
    path = "/api/sessions/{session_id}/commands/revoke-device"
    tried(target, path, {"command_id": "revoke-0001", "key_id": target.certified()})


def test_mutated_report_correction_causes_no_server_error(target: Near) -> None:
    target.returned()
    path = "/api/sessions/{session_id}/commands/correct-report"
    right = {"command_id": "correct-0001", "text": "Đã bổ sung chữ ký."}
    tried(target, path, right, then=(200, 409))  # another text may have answered the return
    state = target.runner.run(target.village.services.session.state(target.held))
    assert len(state.corrections) == 1

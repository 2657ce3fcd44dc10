"""The broker between the server and the sandboxed PDF signing process."""

import json
from dataclasses import replace

import pytest

from server.base.confined.frames import pack
from server.base.confined.runner import Finished, run_blocking
from server.documents.signatures import isolation
from server.documents.signatures.isolation import Broker
from server.documents.signatures.messages import SignatureFault
from server.documents.signatures.revocation_fetch import _sources
from tests.server.documents.issuing.authorities import NOW


def test_signing_sandbox_receives_no_private_key_or_timestamp_url(desk, authorities, monkeypatch):
    jobs, key, stamping = [], authorities.key("scribe"), desk[2]
    monkeypatch.setattr(isolation, "run_blocking", lambda j: jobs.append(j) or run_blocking(j))
    (signature,) = isolation.sign_pdf(*desk, 0, key).signatures
    assert (signature.independent, signature.stamp_independent) == (True, True)
    (job,) = jobs
    assert key.certificate in job.input
    for secret in (key.private, stamping.key.private, stamping.url.encode()):
        assert secret not in job.input


def test_broker_signs_once_for_signing_sandbox_and_never_for_verifying_one(desk):
    signing = Broker(desk[1], sign=bytes.upper)
    assert signing.reply([b"sign", b"a"]) == [b"A"]
    for broker in (signing, Broker(desk[1])):
        for question in (b"sign", b"stamp", b"chain"):
            with pytest.raises(ValueError, match="not allowed"):
                broker.reply([question, bytes(32)])


def test_broker_fetches_only_urls_from_trusted_certificates(desk, authorities, tmp_path):
    broker = Broker(replace(desk[1], revocation_cache=tmp_path))
    root, issuer, chair = chain = [authorities.cert(name) for name in ("root", "ca", "chair")]
    source = next(_sources(chain))
    download = [b"download", source.file_name.encode()]
    authorities.asked.clear()
    assert broker.reply([b"chain", root.dump(), chair.dump()]) == [b""]
    with pytest.raises(KeyError):
        broker.reply([*download, source.url.encode()])
    broker.reply([b"chain", root.dump(), issuer.dump(), chair.dump()])
    with pytest.raises(ValueError, match="not allowed"):
        broker.reply([*download, f"{authorities.url}/other".encode()])
    assert authorities.asked == []
    assert broker.reply([*download, source.url.encode()])[0]


@pytest.mark.parametrize(
    "answer",
    [[], {}, {"fault": "invented"}, {"fault": "person"}, {"good_until": NOW.isoformat()}],
)
def test_malformed_sandbox_output_fails_signing(desk, answer, monkeypatch):
    output = pack([b"", json.dumps(answer).encode(), b"%PDF- another document"])
    monkeypatch.setattr(isolation, "run_blocking", lambda _: Finished(0, output, b""))
    with pytest.raises(SignatureFault, match="failed"):
        isolation.timestamp_pdf(*desk, 0)

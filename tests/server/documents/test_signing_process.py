"""The signing subprocess, both as a new interpreter (production) and forked (tests)."""

from dataclasses import replace

import pytest

from server.base.confined import runner
from server.documents.render.pdf import typeset
from server.documents.signatures import isolation
from server.documents.signatures.messages import SignatureFault
from tests.support.desk import NOW
from tests.support.forked_decoders import start_anew

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("start", ["new interpreter", "fork"])
def test_signing_process_reads_pdf_rejects_garbage_and_times_out(
    start: str, monkeypatch: pytest.MonkeyPatch
):
    pdf = typeset(b"Minutes", {}, NOW)
    with monkeypatch.context() as patch:
        if start == "new interpreter":
            patch.setattr(runner, "_start", start_anew)
        assert "Minutes" in repr(isolation.read_visible_text(pdf))
        with pytest.raises(SignatureFault) as unreadable:
            isolation.read_visible_text(b"not a PDF")
        patch.setattr(isolation, "LIMITS", replace(isolation.LIMITS, waiting=0))
        with pytest.raises(SignatureFault) as late:
            isolation.read_visible_text(pdf)
    assert (unreadable.value.code, late.value.code) == ("unreadable", "failed")

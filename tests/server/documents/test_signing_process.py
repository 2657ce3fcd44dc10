"""The signing process as the product starts it, and as the other tests fork it."""

import subprocess

import pytest

from server.documents.render.pdf import typeset
from server.documents.signatures import isolation
from server.documents.signatures.messages import SignatureFault
from tests.support.desk import NOW


@pytest.mark.parametrize("start", ["new interpreter", "fork"])
def test_it_answers_refuses_and_is_ended_in_time(start: str, monkeypatch: pytest.MonkeyPatch):
    pdf = typeset(b"Minutes", {}, NOW)
    with monkeypatch.context() as patch:
        if start == "new interpreter":
            patch.setattr(isolation, "subprocess", subprocess)
        assert "Minutes" in repr(isolation.read_visible_text(pdf))
        with pytest.raises(SignatureFault) as unreadable:
            isolation.read_visible_text(b"not a PDF")
        patch.setattr(isolation, "SUBPROCESS_TIMEOUT", 0.000_01)
        with pytest.raises(SignatureFault) as late:
            isolation.read_visible_text(pdf)
    assert (unreadable.value.code, late.value.code) == ("unreadable", "failed")

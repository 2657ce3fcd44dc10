"""Fixtures: two installations and an independent certificate authority."""

import pytest

from server.base.keys import Keyring
from server.documents.issuing.kinds import fold_history, signers_of
from server.documents.render.pdf import render_pdf
from server.documents.signatures.authority import CertificateAuthority
from server.documents.signatures.messages import SignatureExpectations
from server.session.minutes.minutes import minutes_document
from tests.server.documents.issuing.authorities import NOW, authorities
from tests.support.meeting import at_vote
from tests.support.peers import cell_side, committee, pair

__all__ = ["authorities", "cell_side", "committee", "pair"]


@pytest.fixture(scope="module")
def own(authorities) -> CertificateAuthority:
    return CertificateAuthority(Keyring.open(authorities.folder / "keys"))


@pytest.fixture(scope="module")
def desk(authorities, own):
    """An unsigned PDF of minutes, its signature expectations and a timestamp source."""
    history = fold_history(at_vote().voted(p01="approve").to_close().entries)
    unsigned = render_pdf(minutes_document(history.ended, history.read), NOW)
    trust = authorities.trusted(authorities.folder / "trust")
    signers = signers_of(history, "minutes", ())
    expected = SignatureExpectations(len(unsigned), signers, NOW, trust, (own.certificate,))
    return unsigned, expected, own.timestamp_source(f"{authorities.url}/tsa", NOW)

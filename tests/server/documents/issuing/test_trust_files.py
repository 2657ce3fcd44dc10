"""The trust folder as administrators fill it."""

import base64

import pytest
from asn1crypto import pem
from cryptography.hazmat.primitives.serialization import Encoding, pkcs7
from cryptography.x509 import load_pem_x509_certificates

from server.documents.signatures.messages import SignatureFault
from server.documents.signatures.trust_files import read_trust_folder


def test_a_file_is_read_whole_in_any_form_or_named(authorities, tmp_path):
    given = authorities.trusted(tmp_path / "given")
    root, ca, revoked = ((given / name).read_bytes() for name in ("root.cer", "ca.cer", "ca.crl"))
    chain = pem.armor("CERTIFICATE", root) + pem.armor("CERTIFICATE", ca)
    bundle = pkcs7.serialize_certificates(load_pem_x509_certificates(chain), Encoding.DER)

    def read(name: str, data: bytes) -> dict[bytes, str]:
        (tmp_path / name).mkdir()
        (tmp_path / name / name).write_bytes(data)
        return {one.dump(): type(one).__name__ for one in read_trust_folder(tmp_path / name)}

    for name, data in {
        "bundle.P7B": bundle,
        "bundle.cer": pem.armor("CERTIFICATE", bundle),
        "notepad.pem": ("Gốc\n" + chain.decode()).replace("\n", " \r\n ").encode("utf-16"),
    }.items():
        assert read(name, data) == {root: "Certificate", ca: "Certificate"}
    assert read("bare.cer", base64.encodebytes(ca)) == {ca: "Certificate"}
    assert read("list.der", revoked) == {revoked: "CertificateList"}
    unfit = {"cut.pem": chain[:-200], "empty.cer": b"", "root.crl": root, "bundle.crl": bundle}
    for name, data in unfit.items():
        with pytest.raises(SignatureFault) as raised:
            read(name, data)
        assert name in raised.value.sentence

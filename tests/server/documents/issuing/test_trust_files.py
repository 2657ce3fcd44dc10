"""The trust folder as administrators fill it."""

import base64
import re
from itertools import cycle

from asn1crypto import pem
from cryptography.hazmat.primitives.serialization import Encoding, pkcs7
from cryptography.x509 import load_pem_x509_certificates

from server.base.settings.signatures import SigningSettings
from server.documents.signatures.trust_files import read_trust_folder
from server.ops.setup.signing_check import check_signing
from tests.server.documents.issuing.authorities import NOW, in_years


def test_a_file_is_read_whole_in_any_form_or_named(authorities, tmp_path):
    given = authorities.trusted(tmp_path / "given")
    root, ca, revoked = ((given / name).read_bytes() for name in ("root.cer", "ca.cer", "ca.crl"))
    chain = pem.armor("CERTIFICATE", root) + pem.armor("CERTIFICATE", ca)
    bundle = pkcs7.serialize_certificates(load_pem_x509_certificates(chain), Encoding.DER)

    def read(name: str, data: bytes) -> dict[bytes, str]:
        (tmp_path / name).mkdir()
        (tmp_path / name / name).write_bytes(data)
        found = read_trust_folder(tmp_path / name)
        items = {one.dump(): type(one).__name__ for one in (*found.certificates, *found.lists)}
        assert found.bad_files == ([] if items else [name])
        return items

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
        assert read(name, data) == {}


def test_check_names_each_file_list_and_root_that_needs_attention(
    authorities, tmp_path, monkeypatch
):
    def said(url: str = "", cache=None) -> list[str]:
        return list(map(str, check_signing(SigningSettings(tmp_path, url, "", cache), NOW)))

    assert said() == []
    authorities.trusted(tmp_path)
    assert [line[0] for line in said()] == ["✓"]

    monkeypatch.setattr(authorities, "stampers", cycle(["tsa", "old-tsa"]))
    _, stamps, unknown = said(f"{authorities.url}/tsa")
    assert re.match("✓ .*Gốc Thử", stamps)
    assert re.match("! .*Gốc Cũ cấp; máy này chưa có chứng thư gốc", unknown)
    assert re.match("✗ .*chưa trả lời", said(f"{authorities.url}/down")[1])

    (tmp_path / "ca.crl").write_text("<html>404</html>")
    authorities.trusted(tmp_path, in_years(-1), ["old-ca"])
    expected = (
        "✗ .*/ca.crl bị bỏ qua",
        "! Chưa có danh sách thu hồi của CA Thử",
        "! Chưa có chứng thư của nơi đã cấp cho CA Cũ",
        "! .*CA Cũ ký bằng SHA-1.*allow-sha1-",
        "! Danh sách thu hồi của CA Cũ đã hết hạn",
    )
    for line, pattern in zip(said(), expected, strict=True):
        assert re.match(pattern, line)
    fetching = said(f"{authorities.url}/tsa", tmp_path / "cache")
    assert not [line for line in fetching if "Chép danh sách" in line]
    assert re.match("✓ .*Gốc Thử", fetching[3])
    assert not (tmp_path / "cache").exists()

    intact = (tmp_path / "ca.cer").read_bytes()
    (tmp_path / "ca.cer").write_bytes(intact[:-1] + bytes([intact[-1] ^ 1]))
    assert "tệp của CA Thử bị hỏng" in said()[1]

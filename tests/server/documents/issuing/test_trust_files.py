"""Reading and checking the folder of trusted certificates and revocation lists."""

import base64
import re
from itertools import cycle

from asn1crypto import pem
from cryptography.hazmat.primitives.serialization import Encoding, pkcs7
from cryptography.x509 import load_pem_x509_certificates

from server.base.settings.signatures import SigningSettings
from server.documents.signatures.trust_files import read_trust_folder
from server.ops.setup.checks import check_signing
from tests.server.documents.issuing.authorities import NOW, in_years


def test_trust_files_load_as_der_pem_or_pkcs7_and_corrupt_ones_are_listed(authorities, tmp_path):
    source = authorities.trusted(tmp_path / "given")
    root, ca, revoked = ((source / name).read_bytes() for name in ("root.cer", "ca.cer", "ca.crl"))
    chain = pem.armor("CERTIFICATE", root) + pem.armor("CERTIFICATE", ca)
    bundle = pkcs7.serialize_certificates(load_pem_x509_certificates(chain), Encoding.DER)

    def read(name: str, data: bytes) -> dict[bytes, str]:
        (tmp_path / name).mkdir()
        (tmp_path / name / name).write_bytes(data)
        trust = read_trust_folder(tmp_path / name)
        items = {obj.dump(): type(obj).__name__ for obj in (*trust.certificates, *trust.lists)}
        assert trust.bad_files == ([] if items else [name])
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


def test_signing_setup_check_lists_corrupt_files_stale_crls_and_missing_roots(
    authorities, tmp_path, monkeypatch
):
    def check_lines(url: str = "", cache=None) -> list[str]:
        return list(map(str, check_signing(SigningSettings(tmp_path, url, "", cache), NOW)))

    assert check_lines() == []
    authorities.trusted(tmp_path)
    assert [line[0] for line in check_lines()] == ["✓"]

    monkeypatch.setattr(authorities, "stampers", cycle(["tsa", "old-tsa"]))
    _, stamps, unknown = check_lines(f"{authorities.url}/tsa")
    assert re.match("✓ .*Gốc Thử", stamps)
    assert re.match("! .*Gốc Cũ cấp; máy này chưa có chứng thư gốc", unknown)
    assert re.match("✗ .*chưa trả lời", check_lines(f"{authorities.url}/down")[1])

    (tmp_path / "ca.crl").write_text("<html>404</html>")
    authorities.trusted(tmp_path, in_years(-1), ["old-ca"])
    expected = (
        "✗ .*/ca.crl bị bỏ qua",
        "! Chưa có danh sách thu hồi của CA Thử",
        "! Chưa có chứng thư của nơi đã cấp cho CA Cũ",
        "! .*CA Cũ ký bằng SHA-1.*allow-sha1-",
        "! Danh sách thu hồi của CA Cũ đã hết hạn",
    )
    for line, pattern in zip(check_lines(), expected, strict=True):
        assert re.match(pattern, line)
    fetching = check_lines(f"{authorities.url}/tsa", tmp_path / "cache")
    assert not [line for line in fetching if "Chép danh sách" in line]
    assert re.match("✓ .*Gốc Thử", fetching[3])
    assert not (tmp_path / "cache").exists()

    intact = (tmp_path / "ca.cer").read_bytes()
    (tmp_path / "ca.cer").write_bytes(intact[:-1] + bytes([intact[-1] ^ 1]))
    assert "tệp của CA Thử bị hỏng" in check_lines()[1]

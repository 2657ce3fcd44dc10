"""A test certificate authority (Certomancer), its timestamps and an external PDF signer."""

import socket
import ssl
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from datetime import UTC, datetime, timedelta
from functools import cache, partial
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from io import BytesIO
from itertools import cycle
from pathlib import Path
from unittest.mock import patch

import pytest
from asn1crypto import ocsp, tsp, x509
from certomancer.registry import ArchLabel, CertLabel, CertomancerConfig, KeyLabel, ServiceLabel
from cryptography.hazmat.primitives import serialization as form
from cryptography.hazmat.primitives.asymmetric import ec, rsa
from pyhanko.pdf_utils.incremental_writer import IncrementalPdfFileWriter
from pyhanko.sign import fields, signers

from server.documents.signatures.keys import memory_signer
from server.documents.signatures.messages import SignatureFault, SoftwareKey

NOW = datetime.now(UTC).replace(microsecond=0)
CHAIR, SCRIBE = "Đảng viên 01", "Đảng viên 03"  # of the meetings of the session tests
ISSUERS = ("root", "ca", "old-root", "old-ca")


def in_years(years: float) -> datetime:
    return NOW + timedelta(days=round(365 * years))


async def refusal(work) -> SignatureFault:
    with pytest.raises(SignatureFault) as raised:
        await work
    assert raised.value.sentence.endswith(".")
    return raised.value


@cache
def _rsa_key(_name: str) -> rsa.RSAPrivateKey:
    return rsa.generate_private_key(65537, 2048)


class Authorities:
    """Test certificate authorities: `root` and `ca`, and SHA-1-signed `old-root` and `old-ca`.

    `asked` lists the paths requested from their server. `answers` overrides the response (status,
    headers, content) for `ocsp`, `crl` or a full path.
    """

    def __init__(self, folder: Path, url: str) -> None:
        self.folder, self.url, self.asked = folder, url, []
        self.now, self.stampers, self.answers, self.tls = NOW, cycle(["tsa"]), {}, None
        small = ("root", "ca", "tsa", "old-ca", "ocsp")
        keys = {name: ec.generate_private_key(ec.SECP256R1()) for name in small}
        keys |= {name: _rsa_key(name) for name in ("person", "old-root")}
        for name, key in keys.items():
            pem = key.private_bytes(
                form.Encoding.PEM, form.PrivateFormat.PKCS8, form.NoEncryption()
            )
            (folder / f"{name}.key").write_bytes(pem)
        names = {"root": "Gốc Thử", "ca": "CA Thử", "tsa": "Giờ Thử", "other": "Đảng viên 05"}
        names |= {"scribe": SCRIBE, "chair": "DANG VIEN 01 - 012345678901"}
        names |= {"old-root": "Gốc Cũ", "old-ca": "CA Cũ", "ocsp": "OCSP Thử"}
        lists = {"simulated-update-schedule": "P30D"}
        architecture = {
            "keyset": "keys",
            "entities": {key: {"common-name": name} for key, name in names.items()},
            "certs": _certificates(),
            "services": {
                "crl-repo": {n: {"for-issuer": n, "signing-key": n, **lists} for n in ISSUERS},
                "ocsp": {
                    n: {"for-issuer": n, "responder-cert": by, "signing-key": by}
                    for n, by in ({n: n for n in ISSUERS} | {"ca": "ocsp"}).items()
                },
                "time-stamping": {
                    name: {"signing-key": "tsa", "signing-cert": name}
                    for name in ("tsa", "next", "old-tsa")
                },
            },
        }
        config = {
            "external-url-prefix": url,
            "keysets": {"keys": {"keys": {name: {"path": f"{name}.key"} for name in keys}}},
            "pki-architectures": {"test": architecture},
        }
        self.pki = CertomancerConfig(config, str(folder)).get_pki_arch(ArchLabel("test"))

    def cert(self, label: str) -> x509.Certificate:
        return self.pki.get_cert(CertLabel(label))

    def key(self, label: str) -> SoftwareKey:
        private = self.pki.key_set.get_private_key(KeyLabel("person"))
        return SoftwareKey(self.pki.get_cert(CertLabel(label)).dump(), private.dump())

    def trusted(
        self, folder: Path, lists_of: datetime | None = NOW, issuers=("root", "ca")
    ) -> Path:
        """Fills a trust folder with CA certificates and revocation lists, and returns it."""
        folder.mkdir(exist_ok=True)
        for name in issuers:
            (folder / f"{name}.cer").write_bytes(self.pki.get_cert(CertLabel(name)).dump())
            if lists_of:
                crl = self.pki.service_registry.get_crl(ServiceLabel(name), at_time=lists_of)
                (folder / f"{name}.crl").write_bytes(crl.dump())
        return folder

    def trusted_with_sha1(self, folder: Path, lists_of: datetime | None = NOW) -> Path:
        """Fills a trust folder with the current CAs and, without CRLs, the old SHA-1 CAs."""
        self.trusted(self.trusted(folder, lists_of), None, ["old-root"])
        (folder / "allow-sha1-old-ca.cer").write_bytes(self.cert("old-ca").dump())
        return folder

    def answer(self, path: str, body: bytes) -> tuple[int, dict[str, str], bytes]:
        services, parts = self.pki.service_registry, path.split("/")
        crl_service = "crl" if "crls" in parts else None
        service_name = "ocsp" if "ocsp" in parts else crl_service
        for name in (path, service_name):
            if name in self.answers:
                return self.answers[name]
        if path == "/tsa":
            stamper = services.summon_timestamper(ServiceLabel(next(self.stampers)), self.now)
            return 200, {}, stamper.request_tsa_response(tsp.TimeStampReq.load(body)).dump()
        if "ocsp" in parts:
            responder = services.summon_responder(ServiceLabel(parts[-1]), self.now)
            return 200, {}, responder.build_ocsp_response(ocsp.OCSPRequest.load(body)).dump()
        if "crls" in parts:
            return 200, {}, services.get_crl(ServiceLabel(parts[-2]), at_time=self.now).dump()
        return 503, {}, b""

    async def signs(
        self, pdf: bytes, label: str, box=(100, 60, 250, 80), edit=None, pss=False, **how
    ) -> bytes:
        """Signs a PDF as a desktop program would: a plain signature in a new field."""
        writer, field = IncrementalPdfFileWriter(BytesIO(pdf)), f"ky{len(pdf)}"
        if edit:
            edit(writer)
        about, place = (
            signers.PdfSignatureMetadata(field, **how),
            fields.SigFieldSpec(field, -1, box),
        )
        signer = memory_signer(self.key(label))
        signer.prefer_pss = pss
        return (await signers.async_sign_pdf(writer, about, signer, None, place)).getvalue()


def _certificates() -> dict:
    def spec(subject, until, usage="digital_signature", since=-2, revoked=None, issuer="ca"):
        uses = ["key_cert_sign", "crl_sign"] if subject in ISSUERS else [usage]
        responder = {"schema": "aia-urls", "params": {"ocsp-responder-names": [issuer]}}
        listed = {"schema": "crl-dist-url", "params": {"crl-repo-names": [issuer]}}
        extensions = [
            {"id": "key_usage", "smart-value": {"schema": "key-usage", "params": uses}},
            {"id": "basic_constraints", "critical": True, "value": {"ca": subject in ISSUERS}},
            {"id": "crl_distribution_points", "smart-value": listed},
            {"id": "authority_information_access", "smart-value": responder},
        ]
        if subject == "ocsp":
            extensions += [
                {"id": "extended_key_usage", "value": ["ocsp_signing"]},
                {"id": "ocsp_no_check"},
            ]
        if subject == "tsa":
            extensions += [
                {"id": "extended_key_usage", "critical": True, "value": ["time_stamping"]}
            ]
        life = {"valid-from": in_years(since).isoformat(), "valid-to": in_years(until).isoformat()}
        key = subject if subject in (*ISSUERS, "tsa", "ocsp") else "person"
        settings = {"subject": subject, "subject-key": key, "issuer": issuer, "validity": life}
        if revoked is not None:
            since = in_years(revoked).isoformat()
            settings["revocation"] = {"revoked-since": since, "reason": "key_compromise"}
        return settings | {"extensions": extensions}

    sha1 = {"digest-algo": "sha1"}
    return {
        "root": spec("root", 40, issuer="root"),
        "ca": spec("ca", 40, issuer="root"),
        "ocsp": spec("ocsp", 40),
        "old-root": spec("old-root", 40, issuer="old-root") | sha1,
        "old-ca": spec("old-ca", 40, issuer="old-root") | sha1,
        "old-tsa": spec("tsa", 10, issuer="old-root"),
        "old-scribe": spec("scribe", 2, issuer="old-ca"),
        "old-chair": spec("chair", 2, issuer="old-ca"),
        "old-revoked": spec("scribe", 2, revoked=-1, issuer="old-ca"),
        "sha1-scribe": spec("scribe", 2, issuer="old-root") | sha1,
        "tsa": spec("tsa", 10),
        "next": spec("tsa", 30),
        "scribe": spec("scribe", 2, revoked=1),
        "chair": spec("chair", 2),
        "chair-revoked": spec("chair", 2, revoked=-1),
        "other": spec("other", 2),
        "expired": spec("scribe", -1),
        "early": spec("scribe", 2, since=1),
        "revoked": spec("scribe", 2, revoked=-1),
        "encrypts": spec("scribe", 2, "key_encipherment"),
    }


@contextmanager
def running(folder: Path) -> Iterator[Authorities]:
    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            asked = self.rfile.read(int(self.headers["content-length"] or 0))
            status, headers, body = authorities.answer(self.path, asked)
            if authorities.tls and not isinstance(self.request, ssl.SSLSocket):
                status, headers, body = 404, {}, b"<html>404</html>"
            self.send_response(status)
            for name, value in headers.items():
                self.send_header(name, value)
            self.end_headers()
            with suppress(ConnectionError):
                self.wfile.write(body)

        def do_GET(self) -> None:
            self.do_POST()

        def setup(self) -> None:
            """Wraps the connection in TLS if `tls` is set and the client starts a handshake."""
            if authorities.tls and self.request.recv(1, socket.MSG_PEEK) == b"\x16":
                self.request = authorities.tls.wrap_socket(self.request, server_side=True)
            super().setup()

        def handle(self) -> None:
            with self.request:
                if self.rfile.peek(1)[:1] != b"\x16":  # HTTPS, where it is not served
                    super().handle()
                self.wfile.flush()

        def log_message(self, *_) -> None:
            authorities.asked.append(self.path)

    # The libraries load a key anew for each signature, and testing its primes takes 0.1 s.
    load_key = partial(form.load_der_private_key, unsafe_skip_rsa_key_validation=True)
    with (
        patch.object(form, "load_der_private_key", load_key),
        ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server,
    ):
        authorities = Authorities(folder, f"http://127.0.0.1:{server.server_port}")
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        try:
            yield authorities
        finally:
            server.shutdown()


@pytest.fixture(scope="module")
def authorities(tmp_path_factory):
    with running(tmp_path_factory.mktemp("authorities")) as started:
        yield started

"""An independent certificate authority by Certomancer, its time stamps, and people's programs."""

import threading
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta
from http.server import BaseHTTPRequestHandler, HTTPServer
from io import BytesIO
from pathlib import Path

from asn1crypto import tsp
from certomancer.registry import ArchLabel, CertLabel, CertomancerConfig, KeyLabel, ServiceLabel
from cryptography.hazmat.primitives import serialization as form
from cryptography.hazmat.primitives.asymmetric import ec, rsa
from pyhanko.pdf_utils.incremental_writer import IncrementalPdfFileWriter
from pyhanko.sign import fields, signers

from server.documents.signatures.keys import memory_signer
from server.documents.signatures.messages import SoftwareKey

NOW = datetime.now(UTC).replace(microsecond=0)
CHAIR, SCRIBE = "Đảng viên 01", "Đảng viên 03"  # of the meetings of the session tests


def in_years(years: float) -> datetime:
    return NOW + timedelta(days=round(365 * years))


class Authorities:
    """`asked` are the paths that anybody has asked its server for."""

    def __init__(self, folder: Path, url: str) -> None:
        self.folder, self.url, self.asked = folder, url, []
        self.now, self.stamper = NOW, "tsa"
        keys = {name: ec.generate_private_key(ec.SECP256R1()) for name in ("root", "ca", "tsa")}
        keys["person"] = rsa.generate_private_key(65537, 2048)
        for name, key in keys.items():
            pem = key.private_bytes(
                form.Encoding.PEM, form.PrivateFormat.PKCS8, form.NoEncryption()
            )
            (folder / f"{name}.key").write_bytes(pem)
        names = {"root": "Gốc Thử", "ca": "CA Thử", "tsa": "Giờ Thử", "other": "Đảng viên 05"}
        names |= {"scribe": SCRIBE, "chair": "DANG VIEN 01 - 012345678901"}
        lists = {"simulated-update-schedule": "P30D"}
        architecture = {
            "keyset": "keys",
            "entities": {key: {"common-name": name} for key, name in names.items()},
            "certs": _certificates(),
            "services": {
                "crl-repo": {
                    n: {"for-issuer": n, "signing-key": n, **lists} for n in ("root", "ca")
                },
                "time-stamping": {
                    name: {"signing-key": "tsa", "signing-cert": name} for name in ("tsa", "next")
                },
            },
        }
        config = {
            "external-url-prefix": url,
            "keysets": {"keys": {"keys": {name: {"path": f"{name}.key"} for name in keys}}},
            "pki-architectures": {"test": architecture},
        }
        self.pki = CertomancerConfig(config, str(folder)).get_pki_arch(ArchLabel("test"))

    def key(self, label: str) -> SoftwareKey:
        private = self.pki.key_set.get_private_key(KeyLabel("person"))
        return SoftwareKey(self.pki.get_cert(CertLabel(label)).dump(), private.dump())

    def trusted(self, folder: Path, lists_of: datetime | None = NOW) -> Path:
        """A trust folder as an administrator fills it."""
        folder.mkdir(exist_ok=True)
        for name in ("root", "ca"):
            (folder / f"{name}.cer").write_bytes(self.pki.get_cert(CertLabel(name)).dump())
            if lists_of:
                found = self.pki.service_registry.get_crl(ServiceLabel(name), at_time=lists_of)
                (folder / f"{name}.crl").write_bytes(found.dump())
        return folder

    async def signs(
        self, pdf: bytes, label: str, box=(100, 60, 250, 80), edit=None, pss=False, **how
    ) -> bytes:
        """As a program on somebody's computer does: a plain signature in a field of its own."""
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
    def one(subject, until, usage="digital_signature", since=-2, revoked=None):
        issuer = "root" if subject in ("root", "ca") else "ca"
        uses = ["key_cert_sign", "crl_sign"] if issuer == "root" else [usage]
        listed = {"schema": "crl-dist-url", "params": {"crl-repo-names": [issuer]}}
        extensions = [
            {"id": "key_usage", "smart-value": {"schema": "key-usage", "params": uses}},
            {"id": "basic_constraints", "critical": True, "value": {"ca": issuer == "root"}},
            {"id": "crl_distribution_points", "smart-value": listed},
        ]
        if subject == "tsa":
            extensions += [
                {"id": "extended_key_usage", "critical": True, "value": ["time_stamping"]}
            ]
        life = {"valid-from": in_years(since).isoformat(), "valid-to": in_years(until).isoformat()}
        key = subject if subject in ("root", "ca", "tsa") else "person"
        made = {"subject": subject, "subject-key": key, "issuer": issuer, "validity": life}
        if revoked is not None:
            since = in_years(revoked).isoformat()
            made["revocation"] = {"revoked-since": since, "reason": "key_compromise"}
        return made | {"extensions": extensions}

    return {
        "root": one("root", 40),
        "ca": one("ca", 40),
        "tsa": one("tsa", 10),
        "next": one("tsa", 30),
        "scribe": one("scribe", 2, revoked=1),
        "chair": one("chair", 2),
        "chair-revoked": one("chair", 2, revoked=-1),
        "other": one("other", 2),
        "expired": one("scribe", -1),
        "early": one("scribe", 2, since=1),
        "revoked": one("scribe", 2, revoked=-1),
        "encrypts": one("scribe", 2, "key_encipherment"),
    }


@contextmanager
def running(folder: Path) -> Iterator[Authorities]:
    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            asked = tsp.TimeStampReq.load(self.rfile.read(int(self.headers["content-length"])))
            services = found.pki.service_registry
            stamper = services.summon_timestamper(ServiceLabel(found.stamper), found.now)
            self.send_response(200 if self.path == "/tsa" else 503)
            self.end_headers()
            self.wfile.write(stamper.request_tsa_response(asked).dump())

        def log_message(self, *_) -> None:
            found.asked.append(self.path)

    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        found = Authorities(folder, f"http://127.0.0.1:{server.server_port}")
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        try:
            yield found
        finally:
            server.shutdown()

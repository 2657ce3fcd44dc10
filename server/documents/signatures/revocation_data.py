"""Revocation lists (CRLs) and OCSP responses, and where a signed PDF carries them."""

from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any, Self

from asn1crypto import crl, ocsp, x509
from pyhanko.pdf_utils.reader import PdfFileReader
from pyhanko.sign.validation import DocumentSecurityStore

from server.documents.signatures.trust_files import PARSE_ERRORS, parse_lists


@dataclass(frozen=True, slots=True)
class RevocationData:
    """Revocation lists and OCSP responses that are parsed but not yet authenticated."""

    lists: list[crl.CertificateList] = field(default_factory=list)
    responses: list[ocsp.OCSPResponse] = field(default_factory=list)

    @classmethod
    def parse(cls, data: bytes) -> Self:
        """Parses revocation lists or a successful OCSP response; anything else gives no data."""
        with suppress(*PARSE_ERRORS):
            return cls(parse_lists(data))
        with suppress(*PARSE_ERRORS):
            response = ocsp.OCSPResponse.load(data)
            if response.native["response_status"] == "successful" and _serials(response):
                return cls([], [ocsp.OCSPResponse.load(data)])
        return cls()

    def __add__(self, other: RevocationData) -> RevocationData:
        return RevocationData(self.lists + other.lists, self.responses + other.responses)

    def __bool__(self) -> bool:
        return bool(self.lists or self.responses)

    def responses_about(self, certificate: x509.Certificate) -> list[ocsp.OCSPResponse]:
        return [reply for reply in self.responses if certificate.serial_number in _serials(reply)]

    def about(self, certificates: Iterable[x509.Certificate]) -> RevocationData:
        certificate_list = list(certificates)
        issuers = {cert.issuer.hashable for cert in certificate_list}
        return RevocationData(
            [cert_list for cert_list in self.lists if cert_list.issuer.hashable in issuers],
            [response for cert in certificate_list for response in self.responses_about(cert)],
        )


def embedded_revocation_data(reader: PdfFileReader) -> RevocationData:
    """Collects revocation data from a PDF's security store and signatures (Adobe, iText)."""
    return sum(map(RevocationData.parse, dict.fromkeys(_embedded_items(reader))), RevocationData())


def _embedded_items(reader: PdfFileReader) -> Iterator[bytes]:
    if "/DSS" in reader.root:
        store = DocumentSecurityStore.read_dss(reader)
        yield from (stream.get_object().data for stream in (*store.crls, *store.ocsps))
    for signature in reader.embedded_regular_signatures:
        for attribute in signature.signer_info["signed_attrs"] or ():
            if attribute["type"].native == "adobe_revocation_info_archival":
                yield from _archived_items(attribute)


def _archived_items(attribute: Any) -> Iterator[bytes]:
    """Yields the lists and responses in a signature's attribute, up to the first damaged one."""
    with suppress(*PARSE_ERRORS):
        for kind in ("crl", "ocsp"):
            yield from (value.dump() for value in attribute["values"][0][kind] or ())


def _serials(response: ocsp.OCSPResponse) -> set[int]:
    answers = response.basic_ocsp_response["tbs_response_data"]["responses"]
    return {answer["cert_id"]["serial_number"].native for answer in answers}

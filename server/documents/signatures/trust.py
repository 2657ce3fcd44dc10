"""Certificate path validation and revocation checks at a given time.

They use the trust folder and the data embedded in the file. Addresses in a certificate are
untrusted input: they are contacted only if the administrator has turned fetching on, and only
after the certificate has been traced to a root of the trust folder.
"""

import re
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timedelta

from asn1crypto import algos, keys, x509
from pyhanko_certvalidator import ValidationContext, errors
from pyhanko_certvalidator.path import ValidationPath
from pyhanko_certvalidator.policy_decl import (
    NO_REVOCATION,
    REQUIRE_REVINFO,
    AlgorithmUsageConstraint,
    CertRevTrustPolicy,
    DisallowWeakAlgorithmsPolicy,
    FreshnessReqType,
)
from pyhanko_certvalidator.revinfo.validate_crl import verify_crl
from pyhanko_certvalidator.revinfo.validate_ocsp import verify_ocsp_response
from pyhanko_certvalidator.validate import async_validate_path

from server.base.names import canonical_spelling, fold_for_matching
from server.base.times import stamp_vi
from server.documents.signatures.messages import SignatureExpectations, SignatureFault
from server.documents.signatures.revocation_data import RevocationData
from server.documents.signatures.trust_files import ALLOW_SHA1, read_trust_folder

WEAK_DIGESTS = {"md2", "md5", "sha1"}
# An expired list still names revoked certificates, and is no worse than having none.
ANY_AGE = CertRevTrustPolicy(
    NO_REVOCATION,
    freshness=timedelta(days=365_000),
    freshness_req_type=FreshnessReqType.MAX_DIFF_REVOCATION_VALIDATION,
)
CURRENT = CertRevTrustPolicy(REQUIRE_REVINFO, retroactive_revinfo=True)


@dataclass(frozen=True, slots=True)
class Chain:
    path: ValidationPath
    independent: bool  # its root is in the trust folder

    @property
    def fingerprints(self) -> list[bytes]:
        return [certificate.sha256 for certificate in self.path.iter_certs(True)]

    @property
    def sha1_authorities(self) -> list[str]:
        return [name_of(authority.subject) for authority in _sha1_authorities(self.path)]


class TrustStore:
    def __init__(self, expected: SignatureExpectations) -> None:
        self._folder = read_trust_folder(expected.trust_dir)
        self.certificates = list(self._folder.certificates)
        self.known = RevocationData(self._folder.lists)  # fetched data is added
        self.carried = RevocationData()  # embedded in the PDF
        self._roots = [cert for cert in self.certificates if cert.self_issued]
        self._own = [x509.Certificate.load(der) for der in expected.authorities]
        self._fetcher = None
        if expected.revocation_cache:
            # Imported late: the verifier page has no HTTP client.
            from server.documents.signatures.revocation_fetch import RevocationFetcher

            self._fetcher = RevocationFetcher(expected.revocation_cache, expected.now)

    def missing(self, code: str, **params: str) -> SignatureFault:
        """Builds a SignatureFault that names unreadable CA files as a possible cause."""
        return SignatureFault(code, bad_files=", ".join(self._folder.bad_files), **params)

    async def chain(
        self, certificate: x509.Certificate, at: datetime, listed: bool = True
    ) -> Chain:
        """Builds and validates the certificate's chain to a trusted root, as of `at`.

        With `listed`, revocation data for that time is required. Raises SignatureFault.
        """
        for roots in (self._roots, self._own):
            faults = []
            for path in await self._paths(certificate, roots):
                chain = Chain(path, roots is self._roots)
                try:
                    await self._validate(chain, at, listed)
                except SignatureFault as fault:
                    faults.append(fault)
                except errors.ValidationError as error:
                    faults += filter(None, [_fault_of(error, certificate)])
                else:
                    return chain
            if faults:
                raise faults[0]
        name = name_of(certificate.subject)
        issuer = name_of(certificate.issuer)
        raise self.missing("untrusted", name=name, issuer=issuer)

    async def _paths(
        self, certificate: x509.Certificate, roots: list[x509.Certificate]
    ) -> list[ValidationPath]:
        context = ValidationContext(trust_roots=roots, other_certs=self.certificates)
        try:
            return list(await context.path_builder.async_build_paths(certificate))
        except errors.PathError:
            return []

    async def _validate(self, chain: Chain, at: datetime, listed: bool) -> None:
        path = chain.path
        await async_validate_path(self._context(path, at, RevocationData(), ANY_AGE), path)
        for ca in _sha1_authorities(path):
            if ca.sha256 not in self._folder.sha1_allowed:
                raise self.missing("sha1_authority", issuer=name_of(ca.subject), prefix=ALLOW_SHA1)
        if listed and chain.independent:
            for part in _parts(path):
                await self._fetch(part, at)
        await self._require_unrevoked(path, at, self.known)
        await self._require_unrevoked(path, at, self.carried)
        data = self.known + self.carried
        if listed and not await self._is_current(path, at, data):
            lacking = [sub for sub in _parts(path) if not await self._is_current(sub, at, data)]
            raise self.missing(
                "no_list",
                issuer=name_of(lacking[0].last.issuer),
                not_fetched=self._fetcher.failure(lacking[0].last) if self._fetcher else "",
            )

    async def _fetch(self, path: ValidationPath, at: datetime) -> None:
        """Gets revocation data for the last certificate of `path`, unless some is known."""
        if not self._fetcher or await self._is_current(path, at, self.known):
            return
        # Signers choose what the file carries, so it must not hide a newer answer about them.
        for_issuers = self.carried.about(list(path.iter_certs(False))[:-1])

        async def settles(data: RevocationData) -> bool:
            try:
                return await self._is_current(path, at, self.known + for_issuers + data)
            except errors.RevokedError:
                return True

        self.known += await self._fetcher.fetch(list(path.iter_certs(True)), settles)

    async def _require_unrevoked(
        self, path: ValidationPath, at: datetime, data: RevocationData
    ) -> None:
        """Raises RevokedError if any authentic list or response revokes a certificate here.

        Path validation alone stops at the first OCSP response that says "good".
        """
        for certificate in path.iter_certs(False):
            context = self._context(path, at, RevocationData(data.lists), ANY_AGE)
            with suppress(errors.CRLValidationError):
                await verify_crl(certificate, path, context)
            for response in data.responses_about(certificate):
                context = self._context(path, at, RevocationData([], [response]), ANY_AGE)
                with suppress(errors.OCSPValidationError):
                    await verify_ocsp_response(certificate, path, context)

    async def _is_current(self, path: ValidationPath, at: datetime, data: RevocationData) -> bool:
        """Whether `data` shows that no certificate of `path` was revoked at that time."""
        try:
            await async_validate_path(self._context(path, at, data, CURRENT), path)
        except errors.InsufficientRevinfoError:
            return False
        return True

    def _context(
        self, path: ValidationPath, at: datetime, data: RevocationData, policy: CertRevTrustPolicy
    ) -> ValidationContext:
        return ValidationContext(
            trust_roots=[path.trust_anchor],
            other_certs=self.certificates,
            moment=at,
            crls=data.lists,
            ocsps=data.responses,
            revinfo_policy=policy,
            algorithm_usage_policy=_Algorithms(path),
            time_tolerance=timedelta(seconds=10),
            allow_fetching=False,
        )


class _Algorithms(DisallowWeakAlgorithmsPolicy):
    """An algorithm policy that allows SHA-1 only from the issuers of a chain's SHA-1 CAs."""

    def __init__(self, path: ValidationPath) -> None:
        super().__init__()  # type: ignore[no-untyped-call]
        self._with_sha1 = DisallowWeakAlgorithmsPolicy({"md2", "md5"})
        self._keys = {
            path.find_issuing_authority(ca).public_key.sha256 for ca in _sha1_authorities(path)
        }

    def signature_algorithm_allowed(
        self,
        algo: algos.SignedDigestAlgorithm,
        moment: datetime | None,
        public_key: keys.PublicKeyInfo | None,
    ) -> AlgorithmUsageConstraint:
        if public_key is not None and public_key.sha256 in self._keys:
            return self._with_sha1.signature_algorithm_allowed(algo, moment, public_key)
        return super().signature_algorithm_allowed(algo, moment, public_key)


def _parts(path: ValidationPath) -> list[ValidationPath]:
    """Returns the paths from the root to each certificate, the shortest first."""
    certificates = list(path.iter_certs(False))
    return [
        ValidationPath(path.trust_anchor, certificates[:index], certificate)
        for index, certificate in enumerate(certificates)
    ]


def _sha1_authorities(path: ValidationPath) -> list[x509.Certificate]:
    return [cert for cert in path.iter_certs(False) if is_sha1_authority(cert)]


def is_sha1_authority(certificate: x509.Certificate) -> bool:
    """Returns whether a CA's or time-stamping authority's certificate is signed with SHA-1."""
    sha1 = certificate["signature_algorithm"]["algorithm"].native.startswith("sha1_")
    return bool(sha1 and (certificate.ca or may_stamp(certificate)))


def _fault_of(
    error: errors.ValidationError, certificate: x509.Certificate
) -> SignatureFault | None:
    """Converts a validation error to a SignatureFault; None if the path simply does not fit."""
    name = name_of(certificate.subject)
    match error:
        case errors.RevokedError():
            return SignatureFault("revoked", name=name, at=stamp_vi(error.revocation_dt))
        case errors.ExpiredError():
            return SignatureFault("expired", name=name, at=stamp_vi(error.expired_dt))
        case errors.NotYetValidError():
            return SignatureFault("early", name=name)
        case errors.DisallowedAlgorithmError():
            return SignatureFault("weak_certificate", name=name)
    return None


def name_of(name: x509.Name) -> str:
    parts = name.native
    return str(parts.get("common_name") or parts.get("given_name") or name.human_friendly)[:200]


def is_issued_to(certificate: x509.Certificate, person: str) -> bool:
    """Whether a certificate names this person, ignoring case, missing accents and an ID suffix."""
    subject = re.sub(r"[ -]+\d{6,}$", "", name_of(certificate.subject))
    normalise = fold_for_matching if subject.isascii() else canonical_spelling
    return normalise(subject) == normalise(person)


def may_sign(certificate: x509.Certificate) -> bool:
    usage = certificate.key_usage_value
    signs = usage is None or bool(usage.native & {"digital_signature", "non_repudiation"})
    return signs and not certificate.ca


def may_stamp(certificate: x509.Certificate) -> bool:
    uses = certificate.extended_key_usage_value
    return uses is not None and "time_stamping" in uses.native

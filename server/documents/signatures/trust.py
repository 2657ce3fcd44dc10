"""Certificate path validation and revocation checks at a given time.

They use only the trust folder and the data embedded in the file. Nothing is ever
fetched, because URLs in a certificate are untrusted input.
"""

import re
from datetime import datetime, timedelta

from asn1crypto import crl, x509
from pyhanko_certvalidator import CertificateValidator, ValidationContext, errors
from pyhanko_certvalidator.path import ValidationPath
from pyhanko_certvalidator.policy_decl import (
    CertRevTrustPolicy,
    FreshnessReqType,
    RevocationCheckingPolicy,
)

from server.base.names import canonical_spelling, fold_for_matching
from server.base.times import stamp_vi
from server.documents.signatures.messages import SignatureExpectations, SignatureFault
from server.documents.signatures.trust_files import read_trust_folder

# A list that has run out still tells who was revoked, and is no worse than having none.
ANY_LIST = CertRevTrustPolicy(
    RevocationCheckingPolicy.from_legacy("soft-fail"),
    freshness=timedelta(days=365_000),
    freshness_req_type=FreshnessReqType.MAX_DIFF_REVOCATION_VALIDATION,
)
CURRENT_LIST = CertRevTrustPolicy(
    RevocationCheckingPolicy.from_legacy("require"), retroactive_revinfo=True
)


class TrustStore:
    def __init__(self, expected: SignatureExpectations) -> None:
        found = list(read_trust_folder(expected.trust_dir))
        self.certificates = [one for one in found if isinstance(one, x509.Certificate)]
        self.lists = [one for one in found if isinstance(one, crl.CertificateList)]
        self.carried: list[crl.CertificateList] = []  # by the file
        self._roots = [one for one in self.certificates if one.self_issued]
        self._own = [x509.Certificate.load(one) for one in expected.authorities]

    async def path(
        self, certificate: x509.Certificate, at: datetime, listed: bool = True
    ) -> tuple[ValidationPath, bool]:
        """The certificate's path to a root, and whether that root is in the trust folder.

        With `listed`, a revocation list for that time is required. Raises SignatureFault.
        """
        name, issuer = name_of(certificate.subject), name_of(certificate.issuer)
        for roots in (self._roots, self._own):
            try:
                # Our lists by themselves first: an older one in the file must not outweigh them.
                path = await self._validate(certificate, at, roots, self.lists, ANY_LIST)
                if listed:
                    every = self.lists + self.carried
                    await self._validate(certificate, at, roots, every, CURRENT_LIST)
            except errors.RevokedError as error:
                raise SignatureFault(
                    "revoked", name=name, at=stamp_vi(error.revocation_dt)
                ) from None
            except errors.ExpiredError as error:
                raise SignatureFault("expired", name=name, at=stamp_vi(error.expired_dt)) from None
            except errors.NotYetValidError:
                raise SignatureFault("early", name=name) from None
            except errors.InsufficientRevinfoError:
                raise SignatureFault("no_list", issuer=issuer) from None
            except errors.DisallowedAlgorithmError:
                raise SignatureFault("weak", name=name) from None
            except (errors.PathError, errors.ValidationError):
                continue
            return path, roots is self._roots
        raise SignatureFault("untrusted", name=name, issuer=issuer)

    async def _validate(
        self,
        certificate: x509.Certificate,
        at: datetime,
        roots: list[x509.Certificate],
        lists: list[crl.CertificateList],
        policy: CertRevTrustPolicy,
    ) -> ValidationPath:
        context = ValidationContext(
            trust_roots=roots,
            other_certs=self.certificates,
            moment=at,
            crls=lists,
            revinfo_policy=policy,
            time_tolerance=timedelta(seconds=10),
            allow_fetching=False,
        )
        return await CertificateValidator(certificate, None, context).async_validate_path()


def name_of(name: x509.Name) -> str:
    parts = name.native
    return str(parts.get("common_name") or parts.get("given_name") or name.human_friendly)


def is_issued_to(certificate: x509.Certificate, person: str) -> bool:
    """Authorities write names in capitals, without diacritics, or with a number after them."""
    named = re.sub(r"[ -]+\d{6,}$", "", name_of(certificate.subject)[:400])
    same = fold_for_matching if named.isascii() else canonical_spelling
    return same(named) == same(person)


def may_sign(certificate: x509.Certificate) -> bool:
    usage = certificate.key_usage_value
    signs = usage is None or bool(usage.native & {"digital_signature", "non_repudiation"})
    return signs and not certificate.ca

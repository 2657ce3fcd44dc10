"""Reports the trusted certificate authorities and their problems, for the administrator."""

import secrets
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

from server.documents.signatures.messages import SignatureExpectations, SignatureFault
from server.documents.signatures.revocation_fetch import NO_CACHE
from server.documents.signatures.timestamps import TimestampClient, stamp_chain
from server.documents.signatures.trust import TrustStore, is_sha1_authority, name_of
from server.documents.signatures.trust_files import is_signed_by, read_trust_folder

TRIAL_STAMPS = 6  # enough to reach every server behind one address


@dataclass(frozen=True, slots=True)
class AuthorityReport:
    name: str
    has_root: bool  # it is a root, or a certificate of the folder has signed it
    has_list: bool
    list_ends: datetime | None  # of its newest list; None also if that names no end
    sha1: bool  # its certificate is signed with SHA-1
    sha1_allowed: bool


@dataclass(frozen=True, slots=True)
class TrustReport:
    bad_files: list[str]
    authorities: list[AuthorityReport]  # without expired ones, which serve only old documents


def inspect_trust_folder(path: Path, now: datetime) -> TrustReport:
    folder = read_trust_folder(path)
    authorities = []
    for cert in {cert.sha256: cert for cert in folder.certificates}.values():
        if not (cert.ca or cert.self_issued) or cert.not_valid_after < now:
            continue
        lists = [crl for crl in folder.lists if is_signed_by(crl, cert)]
        ends = (crl["tbs_cert_list"]["next_update"].native for crl in lists)
        authorities.append(
            AuthorityReport(
                name=name_of(cert.subject),
                has_root=any(is_signed_by(cert, issuer) for issuer in folder.certificates),
                has_list=bool(lists),
                list_ends=max(filter(None, ends), default=None),
                sha1=is_sha1_authority(cert) and not cert.self_issued,
                sha1_allowed=cert.sha256 in folder.sha1_allowed,
            )
        )
    return TrustReport(folder.bad_files, authorities)


async def try_timestamps(
    url: str, trust_dir: Path, now: datetime, *, fetch: bool
) -> tuple[list[str], list[str]]:
    """Requests trial time stamps from `url`; returns their roots' names and any errors."""
    roots = set()
    faults = set()
    client = TimestampClient(url)
    cache = NO_CACHE if fetch else None  # root must leave nothing in the service's own cache
    trust = TrustStore(
        SignatureExpectations(
            unsigned_size=0,
            signers=(),
            now=now,
            trust_dir=trust_dir,
            authorities=(),
            revocation_cache=cache,
        )
    )
    for _ in range(TRIAL_STAMPS):
        try:
            token = await client.async_timestamp(secrets.token_bytes(32), "sha256")
            chain = await stamp_chain(token, trust, now)
            roots.add(name_of(chain.path.trust_anchor.authority.name))
        except SignatureFault as fault:
            faults.add(fault.sentence)
            if fault.code == "stamp_away":
                break
    return sorted(roots), sorted(faults)

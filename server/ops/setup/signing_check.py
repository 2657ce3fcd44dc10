"""Checks the trust folder, the time-stamping authority and the service's access to tokens."""

import asyncio
import grp
from collections.abc import Iterator
from datetime import datetime

from server.base import machine
from server.base.settings.signatures import SigningSettings
from server.base.texts import say
from server.base.times import stamp_vi
from server.documents.signatures.trust_files import ALLOW_SHA1
from server.ops.setup.finding import FAULT, GOOD, NOTE, CheckResult

TOKEN_GROUP = "chibo-token"  # of install.sh and the polkit rule


def check_signing(settings: SigningSettings, now: datetime) -> Iterator[CheckResult]:
    """Checks the trust folder, time stamps and token access, each only if it is configured."""
    if any(settings.trust_dir.glob("[!.]*")):
        yield from _check_trust_folder(settings, now)
    if settings.stamp_url:
        yield from _check_timestamps(settings, now)
    if settings.module and machine.has_service() and not _may_use_tokens():
        yield _result(NOTE, "token_group", group=TOKEN_GROUP)


def _check_trust_folder(settings: SigningSettings, now: datetime) -> list[CheckResult]:
    from server.documents.signatures import trust_report  # pyHanko takes a second to import

    folder = settings.trust_dir
    report = trust_report.inspect_trust_folder(folder, now)
    results = [_result(FAULT, "bad_file", file=folder / name) for name in report.bad_files]
    for issuer in report.authorities:
        about = {"name": issuer.name, "folder": folder}
        if not issuer.has_root:
            results.append(_result(NOTE, "no_root", **about))
        if issuer.sha1:
            code = "sha1_allowed" if issuer.sha1_allowed else "sha1_refused"
            results.append(_result(NOTE, code, prefix=ALLOW_SHA1, **about))
        if settings.revocation_cache:
            continue
        if not issuer.has_list:
            results.append(_result(NOTE, "no_list", **about))
        elif issuer.list_ends and issuer.list_ends < now:
            results.append(_result(NOTE, "list_expired", at=stamp_vi(issuer.list_ends), **about))
    return results or [_result(GOOD, "folder", folder=folder, count=len(report.authorities))]


def _check_timestamps(settings: SigningSettings, now: datetime) -> Iterator[CheckResult]:
    from server.documents.signatures import trust_report

    fetch = settings.revocation_cache is not None
    roots, faults = asyncio.run(
        trust_report.try_timestamps(settings.stamp_url, settings.trust_dir, now, fetch=fetch)
    )
    if roots:
        yield _result(GOOD, "stamps", roots=", ".join(roots))
    for fault in faults:
        yield _result(NOTE if roots else FAULT, "stamp_fault", fault=fault)


def _may_use_tokens() -> bool:
    return any(row.gr_name == TOKEN_GROUP and "chibo" in row.gr_mem for row in grp.getgrall())


def _result(mark: str, code: str, **params: object) -> CheckResult:
    return CheckResult(mark, say(f"signatures.check.{code}", **params))

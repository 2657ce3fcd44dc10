"""The checks of `chibo setup` and `chibo check`.

Each check reports its result in one sentence. A fault also tells the operator what to do next.
"""

import asyncio
import grp
import os
import shlex
import ssl
from collections.abc import Iterator, Mapping
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from typing import Any, get_args
from urllib.parse import urlsplit

from cryptography import x509

from server.base import machine
from server.base.confined.runner import MachineFault, isolation_fault
from server.base.error_causes import error_text
from server.base.errors import Unavailable
from server.base.machine import format_size
from server.base.names import names_a_committee
from server.base.settings.signatures import SigningSettings
from server.base.texts import say
from server.base.times import stamp_vi
from server.config import Config, is_here
from server.documents.papers.libreoffice import find_program
from server.documents.papers.ocr import find_tesseract
from server.documents.papers.office_formats import Kind
from server.documents.signatures.trust_files import ALLOW_SHA1
from server.gateway.prompts import prompts_folder, unrecorded_prompts, voice_fault
from server.ops.alarm_texts import describe_alarm, describe_code
from server.ops.backup.backup import stores_left_out
from server.ops.backup.keys import MIN_LENGTH
from server.ops.condition import CERTIFICATE_SOON, DISK_LOW, Alarm
from server.ops.gateway import gateway_faults, kamailio_warnings, port_faults
from server.ops.launch import FORBIDDEN, Plan, port_problems
from server.ops.monitoring.alert_receivers import receivers
from server.ops.setting_names import SECRETS
from server.ops.settings_file import BadSettings, decode_text, override_warnings, parse_entries
from server.ops.setup.finding import FAULT, GOOD, NOTE, CheckResult, fault, good, note
from server.ops.setup.media_check import describe_test, probe_installation, ready_message
from server.ops.setup.outside_services import check_livekit_settings
from server.ops.setup.stored_state import read_stored_status
from server.ops.setup.timeouts import run_with_timeout
from server.ops.tls import certificates
from server.ops.tls.certificates import ServedCertificate, inspect_certificate, served_certificates
from server.ops.tls.connection_errors import Unreachable
from server.recordings.storage.disk_space import PER_PERSON_MINUTE
from server.session.law.recording import MIN_DISK_FREE
from server.store.blobs import BlobMissing, S3Blobs, local_folder, translate_s3_errors
from signaling.client.localhost import local_address
from signaling.config import SOCKET_BUFFER
from signaling.shared.files import exists
from voting.translatable import join, transform

CAMERAS = 25  # the session size that the operating manual and DISK_LOW assume
# Alarms of the running server about what `check_machine` has already checked.
MACHINE_ALARMS = ("disk_full", "disk_low", "certificate_", "trust_file_bad")
STORAGE_TIMEOUT = 10.0  # seconds; backups are often on another machine's disk
SHOW_HOURS_FROM_MINUTES = 180  # a shorter recording time is shown in minutes
# Folders that are read-only or private for chibo.service, whatever their permissions.
KEPT_FROM_SERVICE = ("/boot", "/etc", "/home", "/root", "/tmp", "/usr", "/var/tmp")
TOKEN_GROUP = "chibo-token"  # the group that install.sh and the polkit rule name


def check_machine(config: Config) -> Iterator[CheckResult]:
    """Checks DNS, certificates, clock, disks and signing, whether or not the server runs."""
    yield _check_host_name(config)
    user = machine.service_user(config.data_dir)
    for certificate in served_certificates(config):
        yield from _check_certificate(certificate, user, datetime.now(UTC))
    if not machine.is_clock_synchronised():
        yield note("clock", now=stamp_vi(datetime.now(UTC)))
    if config.installation_kind == "cell":
        buffer_bytes = machine.media_buffer()
        if buffer_bytes < SOCKET_BUFFER:
            yield note("media_buffer", kilobytes=buffer_bytes >> 10, bytes=SOCKET_BUFFER)
    if config.installation_kind == "committee" and not names_a_committee(config.name):
        yield note("committee_unnamed")
    if not receivers(config):
        yield note("no_alarms")
    yield from _check_data_folder(config.data_dir)
    yield from _check_disks(config)
    yield from check_signing(config.signing, datetime.now(UTC))


def check_settings_file(file: Path, environ: Mapping[str, str]) -> Iterator[CheckResult]:
    """Reports settings whose value is altered by unquoting, without printing the value.

    Systemd reads such a line the same way, so it is not refused.
    """
    last_entries = {
        row.name: row for row in parse_entries(decode_text(file.read_bytes(), file), file)
    }
    for entry in last_entries.values():
        if entry.altered and environ.get(entry.name) == entry.value:
            report = fault if entry.name in SECRETS else note  # secrets must match exactly
            yield report("altered", file=file, line=entry.line + 1, name=entry.name)


def check_overrides(file: Path, environ: Mapping[str, str]) -> list[CheckResult]:
    return [CheckResult(NOTE, sentence) for sentence in override_warnings(file, environ)]


def _check_host_name(config: Config) -> CheckResult:
    addresses = machine.resolve_host(config.hostname)
    if not addresses:
        return CheckResult(FAULT, error_text(Unreachable("no_name", config.public_url)))
    params = {"host": config.hostname, "addresses": ", ".join(addresses)}
    if machine.has_local_address(addresses):
        return good("name", **params)
    return note("name_elsewhere", own=local_address(), **params)


def _check_data_folder(folder: Path) -> Iterator[CheckResult]:
    """Checks that the service can write its data, which an older version left owned by root."""
    user = machine.service_user(folder)
    for path in (folder, folder / "chibo.db"):
        if path.exists() and not machine.has_permission(user, "w", path):
            yield fault("data", folder=folder, user=user)
            return


def _check_certificate(
    certificate_files: ServedCertificate, user: str, now: datetime
) -> Iterator[CheckResult]:
    """Checks that a TLS certificate and its key are valid and readable by the service's user."""
    for file in filter(None, (certificate_files.cert, certificate_files.key)):
        if file.exists() and not machine.has_permission(user, "r", file):
            params = {"file": file, "user": user, "name": file.name}
            yield CheckResult(FAULT, say("answer.not_for_service", **params))
            return
    report = inspect_certificate(certificate_files)
    faults = list(report.faults(now))
    yield from (CheckResult(FAULT, sentence) for _, sentence in faults)
    if not report.chain:
        return
    leaf = report.chain[0]
    if (
        not report.issuer_known and not certificate_files.host
    ):  # no alarm on loopback, but pairing will fail
        yield CheckResult(
            NOTE, say("answer.certificate_unknown_issuer", file=certificate_files.cert)
        )
    if len(report.chain) == 1 and leaf.issuer != leaf.subject:
        yield note("alone", file=certificate_files.cert)
    if leaf.not_valid_before_utc <= now < leaf.not_valid_after_utc:
        yield _check_expiry(leaf, now)


def _check_expiry(certificate: x509.Certificate, now: datetime) -> CheckResult:
    days_left = certificates.days_left(certificate, now)
    last_day = certificates.last_day(certificate)
    if days_left < CERTIFICATE_SOON.days:
        return note("ends_soon", days=days_left, until=last_day)
    return good("certificate", days=days_left, until=last_day)


def _check_disks(config: Config) -> Iterator[CheckResult]:
    """Checks free disk space, and estimates the recording time left on the recordings' disk."""
    data = config.data_dir
    recordings = config.recording_dir
    makes_recordings = config.installation_kind == "cell"
    is_inside_data = recordings.is_relative_to(data)
    yield _check_disk(data, holds_recordings=makes_recordings and is_inside_data)
    if not is_inside_data:
        yield _check_disk(recordings, holds_recordings=makes_recordings)


def _check_disk(folder: Path, *, holds_recordings: bool) -> CheckResult:
    free_bytes = machine.free_bytes(folder)
    params = {
        "folder": folder,
        "free": format_size(free_bytes),
        "lasts": _describe_recording_time(free_bytes) if holds_recordings else "",
    }
    if free_bytes < MIN_DISK_FREE:
        return fault("disk_full", **params)
    return note("disk_low", **params) if free_bytes < DISK_LOW else good("disk", **params)


def _describe_recording_time(free_bytes: int) -> str:
    """Formats how many minutes or hours of recording fit into the free space."""
    minutes = (free_bytes - MIN_DISK_FREE) // (CAMERAS * PER_PERSON_MINUTE)
    if minutes < SHOW_HOURS_FROM_MINUTES:
        return say("check.lasts_minutes", count=minutes, cameras=CAMERAS)
    return say("check.lasts_hours", count=minutes // 60, cameras=CAMERAS)


def check_free_ports(plan: Plan) -> Iterator[CheckResult]:
    """Checks that the ports are free. Call it only while the server is stopped."""
    for code, sentence in port_problems([plan]).items():
        if code not in FORBIDDEN or not machine.has_service():  # systemd grants low ports
            yield CheckResult(FAULT, sentence)
    if (gateway := plan.config.gateway).enabled:
        yield from (CheckResult(FAULT, sentence) for sentence in port_faults(gateway))


def check_gateway(config: Config) -> Iterator[CheckResult]:
    settings = config.gateway
    if not settings.enabled:
        return
    faults = [CheckResult(FAULT, text) for text in gateway_faults(config)]
    yield from faults or [good("gateway")]
    yield from (CheckResult(NOTE, text) for text in kamailio_warnings())
    if settings.exchanges:
        yield from _check_telephone_prompts(config)
    if settings.tls_cert and settings.tls_cert != Path(config.tls_cert).absolute():
        certificate_files = ServedCertificate(settings.tls_cert, settings.tls_key, "")
        yield from _check_certificate(
            certificate_files, machine.service_user(config.data_dir), datetime.now(UTC)
        )
    if is_here(settings.host):
        yield note("gateway_loopback")
    if settings.exchanges and not settings.tls_cert:
        yield note("gateway_no_tls")
    if settings.exchanges and not settings.telephone_number:
        yield note("gateway_no_number")


def _check_telephone_prompts(config: Config) -> Iterator[CheckResult]:
    if text := voice_fault(config):
        yield CheckResult(FAULT, text)
    elif config.gateway.prompts and (codes := unrecorded_prompts(config)):
        yield note("gateway_unrecorded", files=", ".join(f"{code}.wav" for code in codes))


def check_components(config: Config, readiness: dict[str, Any]) -> Iterator[CheckResult]:
    """Checks a running installation's alarms, components and served certificate."""
    for mark, codes in ((FAULT, readiness.get("why", [])), (NOTE, readiness.get("warnings", []))):
        for code in codes:
            is_said = code == "backup_none" and not config.upkeep.has_backups  # by `check_backups`
            if not code.startswith(MACHINE_ALARMS) and not is_said:
                yield CheckResult(mark, _describe_alarm_code(config, code))
    takes_telephones = config.gateway.exchanges and readiness["checks"].get("gateway") == "ok"
    if takes_telephones and not prompts_folder(config).is_dir():
        yield fault("gateway_no_prompts")
    if set(readiness["checks"].values()) == {"ok"}:
        yield good("parts")
    if config.tls:
        yield from _check_served_certificate(config)


def _describe_alarm_code(config: Config, code: str) -> str:
    """Describes an alarm from its code, which is all that the public /readyz reveals."""
    if code == "backup_bad" and (problem := read_stored_status(config).backup_problem):
        words = describe_alarm(Alarm(code, params={"problem": problem}))
        return join([words.title, words.todo], ": ")
    return describe_code(code)


def _check_served_certificate(config: Config) -> Iterator[CheckResult]:
    """Checks the certificate at the public URL, and notes a renewed one that is not loaded."""
    parts = urlsplit(config.public_url)
    try:
        address = (parts.hostname or "", parts.port or 443)
        pem = ssl.get_server_certificate(address, timeout=5)
    except OSError:
        return  # the test client of `check_media_room` reports why the URL is unreachable
    now = datetime.now(UTC)
    live_certificate = x509.load_pem_x509_certificate(pem.encode())
    files = served_certificates(config)
    if not files:
        params = {"file": config.public_url} | certificates.message_params(
            live_certificate, config.hostname
        )
        codes = list(certificates.faults(live_certificate, config.hostname, now))
        yield from (
            CheckResult(FAULT, say(f"answer.certificate_{code}", **params)) for code in codes
        )
        if not codes:
            yield _check_expiry(live_certificate, now)
        return
    leaves_on_disk = [cert for file in files for cert in inspect_certificate(file).chain[:1]]
    if live_certificate not in leaves_on_disk:
        yield note("renewed", until=certificates.last_day(live_certificate))


def check_media_room(config: Config, readiness: dict[str, Any]) -> Iterator[CheckResult]:
    """Tests that a client can join a room and receive audio, as a browser would."""
    try:
        probe_result = asyncio.run(probe_installation(config))
    except Unreachable as problem:
        yield CheckResult(FAULT, error_text(problem))
        return
    if probe_result.joined is not None and not config.own_engine:
        yield from check_livekit_settings(probe_result.joined)
    describe = describe_test if readiness.get("why") else ready_message
    message = transform(describe(config, probe_result), lambda text: text.replace("\n", "\n  "))
    yield CheckResult(FAULT if probe_result.unguarded else GOOD, message)


def check_backups(config: Config) -> Iterator[CheckResult]:
    user = machine.service_user(config.data_dir)
    upkeep = config.upkeep
    if not upkeep.has_backups and not config.demo:
        yield CheckResult(NOTE, describe_code("backup_none"))
    for check_path, path in (
        (partial(_check_backup_folder, config.data_dir), upkeep.backup_dir),
        (_check_passphrase_file, upkeep.backup_passphrase_file),
    ):
        if path is None:
            continue
        try:
            yield run_with_timeout(STORAGE_TIMEOUT, partial(check_path, path, user))
        except TimeoutError:
            yield fault("disk_silent", path=path)
    for url, sentence in stores_left_out(config):
        versioning = "" if local_folder(url) else asyncio.run(_describe_versioning(url))
        yield CheckResult(NOTE, join([sentence, versioning]))


async def _describe_versioning(url: str) -> str:
    try:
        with translate_s3_errors(url):
            has_versions = await S3Blobs(url, STORAGE_TIMEOUT).assigns_versions()
    except Unavailable, BlobMissing:
        return say("left_out.unknown")
    return say("left_out.versioned" if has_versions else "left_out.unversioned")


def _check_backup_folder(data_dir: Path, folder: Path, user: str) -> CheckResult:
    existing_path = next(path for path in (folder, *folder.parents) if os.path.exists(path))
    params = {"folder": folder, "user": user, "quoted": shlex.quote(str(folder))}
    if not existing_path.is_dir():
        return fault("backup_no_folder", file=existing_path)
    if os.statvfs(existing_path).f_flag & os.ST_RDONLY:
        return fault("backup_read_only", **params)
    if closed_parent := _inaccessible_parent(folder, user):
        return fault(
            "closed_above", name="CHIBO_BACKUP_DIR", path=folder, above=closed_parent, user=user
        )
    if not all(machine.has_permission(user, right, existing_path) for right in "wx"):
        return fault(
            "backup_unwritable" if existing_path == folder else "backup_unmakable", **params
        )
    if machine.has_service() and any(map(folder.is_relative_to, KEPT_FROM_SERVICE)):
        return note("backup_kept_from_service", **params)  # unless somebody changed the unit
    if exists(data_dir) and machine.share_file_system(data_dir, existing_path):
        return note("backup_same_disk", **params)
    return good("backup_folder", **params)


def check_report_folder(config: Config) -> Iterator[CheckResult]:
    if folder := config.report_dir:
        user = machine.service_user(config.data_dir)
        try:
            yield run_with_timeout(STORAGE_TIMEOUT, partial(_check_report_folder, folder, user))
        except TimeoutError:
            yield fault("disk_silent", path=folder)


def _check_report_folder(folder: Path, user: str) -> CheckResult:
    params = {"folder": folder, "user": user, "quoted": shlex.quote(str(folder))}
    if closed_parent := _inaccessible_parent(folder, user):
        name = "CHIBO_REPORT_DIR"
        return fault("closed_above", name=name, path=folder, above=closed_parent, user=user)
    if not os.path.isdir(folder):
        return fault("report_folder_missing", **params)
    if os.statvfs(folder).f_flag & os.ST_RDONLY:
        return fault("report_folder_read_only", **params)
    if not all(machine.has_permission(user, right, folder) for right in "rwx"):
        return fault("report_folder_unwritable", **params)
    if machine.has_service() and any(map(folder.is_relative_to, KEPT_FROM_SERVICE)):
        return note("report_folder_kept_from_service", **params)
    return good("report_folder", **params)


def _check_passphrase_file(file: Path, user: str) -> CheckResult:
    params = {"file": file, "user": user, "quoted": shlex.quote(str(file)), "least": MIN_LENGTH}
    if closed_parent := _inaccessible_parent(file, user):
        name = "CHIBO_BACKUP_PASSPHRASE_FILE"
        return fault("closed_above", name=name, path=file, above=closed_parent, user=user)
    if not os.path.isfile(file):
        return fault("passphrase_missing", **params)
    if not machine.has_permission(user, "r", file):
        return fault("passphrase_unreadable", **params)
    try:
        passphrase = decode_text(file.read_bytes(), file).strip()
    except BadSettings as error:
        return CheckResult(FAULT, error_text(error))
    if len(passphrase) < MIN_LENGTH:
        return fault("passphrase_short", **params)
    return good("passphrase", **params)


def _inaccessible_parent(path: Path, user: str) -> Path | None:
    """Returns the topmost parent folder of the path that the user cannot enter, if any."""
    dirs = filter(os.path.isdir, reversed(path.parents))
    return next((parent for parent in dirs if not machine.has_permission(user, "x", parent)), None)


def check_papers() -> Iterator[CheckResult]:
    """Checks for LibreOffice, Tesseract and the sandbox."""
    programs = [find_program(kind) for kind in get_args(Kind)]
    tesseract = find_tesseract()
    if not all(programs):
        yield note("no_libreoffice")
    if tesseract is None:
        yield note("no_tesseract")
    try:
        reason = isolation_fault()
    except MachineFault as error:
        yield fault("sandbox_broken", reason=error.cause)
        return
    if reason:
        yield note("no_isolation", reason=reason)
    elif all(programs) and tesseract:
        yield good("papers")


def check_signing(settings: SigningSettings, now: datetime) -> Iterator[CheckResult]:
    """Checks the document signing set-up: trusted roots, time stamp service and USB tokens.

    Each is checked only if it is configured.
    """
    if any(settings.trust_dir.glob("[!.]*")):
        yield from _check_trust_folder(settings, now)
    if settings.stamp_url:
        yield from _check_timestamps(settings, now)
    if settings.module and machine.has_service() and not _may_use_tokens():
        yield _signing_result(NOTE, "token_group", group=TOKEN_GROUP)


def _check_trust_folder(settings: SigningSettings, now: datetime) -> list[CheckResult]:
    from server.documents.signatures import trust_report  # pyHanko takes a second to import

    folder = settings.trust_dir
    report = trust_report.inspect_trust_folder(folder, now)
    results = [_signing_result(FAULT, "bad_file", file=folder / name) for name in report.bad_files]
    for issuer in report.authorities:
        params = {"name": issuer.name, "folder": folder}
        if not issuer.has_root:
            results.append(_signing_result(NOTE, "no_root", **params))
        if issuer.sha1:
            code = "sha1_allowed" if issuer.sha1_allowed else "sha1_refused"
            results.append(_signing_result(NOTE, code, prefix=ALLOW_SHA1, **params))
        if settings.revocation_cache:
            continue
        if not issuer.has_list:
            results.append(_signing_result(NOTE, "no_list", **params))
        elif issuer.list_ends and issuer.list_ends < now:
            results.append(
                _signing_result(NOTE, "list_expired", at=stamp_vi(issuer.list_ends), **params)
            )
    return results or [
        _signing_result(GOOD, "folder", folder=folder, count=len(report.authorities))
    ]


def _check_timestamps(settings: SigningSettings, now: datetime) -> Iterator[CheckResult]:
    from server.documents.signatures import trust_report

    fetch = settings.revocation_cache is not None
    roots, faults = asyncio.run(
        trust_report.try_timestamps(settings.stamp_url, settings.trust_dir, now, fetch=fetch)
    )
    if roots:
        yield _signing_result(GOOD, "stamps", roots=", ".join(roots))
    for reason in faults:
        yield _signing_result(NOTE if roots else FAULT, "stamp_fault", fault=reason)


def _may_use_tokens() -> bool:
    return any(row.gr_name == TOKEN_GROUP and "chibo" in row.gr_mem for row in grp.getgrall())


def _signing_result(mark: str, code: str, **params: object) -> CheckResult:
    return CheckResult(mark, say(f"signatures.check.{code}", **params))

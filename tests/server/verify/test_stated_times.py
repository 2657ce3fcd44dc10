"""Tests that `chibo verify` checks the times that a report's manifest or an export states."""

import json
from dataclasses import replace
from pathlib import Path

import pytest

from server.documents.reports.bundle import pack_report
from server.verify.command import verify
from tests.server.verify.box_evidence import counted_ballots, elected, exported
from tests.server.verify.changed_fields import reports


@pytest.mark.parametrize("field", ["starts_at", "opened_at", "ended_at"])
@pytest.mark.parametrize("value", ["hôm qua", None, "2020-01-01T00:00:00.000Z"])
def test_signed_manifest_with_another_time_than_the_log_fails(
    tmp_path: Path, field: str, value: str | None
) -> None:
    report = reports()[0]
    manifest = report.package.manifest | {field: value}
    package = replace(report.package, manifest=manifest, signature=report.key.sign(manifest))
    file = tmp_path / "report.zip"
    file.write_bytes(pack_report(package, report.key.public.spki))
    failure = verify(file).first_break
    assert failure
    assert field in failure.sentence


@pytest.mark.parametrize("value", ["hôm qua", None, "9999-12-31T23:59:59.999Z"])
def test_export_with_a_malformed_time_fails(tmp_path: Path, value: str | None) -> None:
    m = elected()
    file = exported(tmp_path, m, counted_ballots(m)) / "export.json"
    file.write_text(json.dumps(json.loads(file.read_text()) | {"made_at": value}))
    failure = verify(tmp_path).first_break
    assert failure
    assert "made_at" in failure.sentence

from pathlib import Path

import pytest

from server.ops.setup.checks import check_papers
from tests.support.kernels import without_landlock


def test_check_names_packages_for_missing_libreoffice_and_tesseract() -> None:
    office, scans = map(str, check_papers())
    assert (office[0], "libreoffice-writer-nogui" in office) == ("!", True)
    assert (scans[0], "tesseract-ocr-vie" in scans) == ("!", True)


@pytest.mark.needs("soffice", "tesseract")
def test_check_warns_when_converter_sandbox_is_unavailable(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    assert [result.mark for result in check_papers()] == ["✓"]
    without_landlock(tmp_path, monkeypatch)
    (result,) = check_papers()
    assert (result.mark, "không cách ly được" in result.text) == ("!", True)

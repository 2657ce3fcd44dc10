"""Makes the sandbox runner behave as it would on an older kernel."""

from pathlib import Path

import pytest

from server.base.confined import confinement, runner
from tests.support.forked_decoders import start_anew


def older_kernel(abi: int, folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Simulates an older Landlock ABI; the kernel enforces only the rights that are requested."""
    change = f"import landlock.plumbing as p; p.landlock_abi_version = lambda: {abi}"
    _before_confinement(change, folder, monkeypatch)


def without_landlock(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    change = (
        "import errno, pyseccomp as s; calls = s.SyscallFilter(s.ALLOW); "
        "calls.add_rule(s.ERRNO(errno.ENOSYS), 'landlock_create_ruleset'); calls.load()"
    )
    _before_confinement(change, folder, monkeypatch)


def _before_confinement(code: str, folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    script = folder / "kernel.py"
    script.write_text(
        f"{code}\nimport runpy; runpy.run_path({confinement.__file__!r}, None, '__main__')"
    )
    monkeypatch.setattr(confinement, "__file__", str(script))
    monkeypatch.setattr(runner, "_start", start_anew)

"""Fuzzes each target in a process of its own, and prints a line of figures for each."""

import argparse
import importlib.util
import os
import re
import shutil
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from signaling.native import build
from tests.fuzz.targets import NAMES

OUTPUT = Path("build/fuzz").resolve()
LIMITS = ("-max_len=4096", "-timeout=60", "-rss_limit_mb=2048")


def sanitizer_environment(name: str) -> dict[str, str]:
    """Compiles the native path with coverage and sanitizers, apart from the product's library."""
    library = OUTPUT / name / "sanitized.so"
    os.environ["CC"] = "clang"
    flags = ("-fsanitize=fuzzer-no-link", "-fno-sanitize-recover=all")
    build.build(library, build.SANITIZERS + flags)
    atheris = importlib.util.find_spec("atheris")
    assert atheris is not None
    return {
        "FUZZ_LIBRARY": str(library),
        "LD_PRELOAD": str(Path(str(atheris.origin)).parents[1] / "asan_with_fuzzer.so"),
        "ASAN_OPTIONS": "detect_leaks=0",  # Python does not free everything at exit
        "PYTHONMALLOC": "malloc",  # so that the sanitizer knows where each buffer ends
    }


def fuzz(name: str, seconds: int) -> bool:
    """Returns whether the target ran without a fault. Earlier faults are tried first."""
    folder = OUTPUT / name
    corpus, faults, log = folder / "corpus", folder / "faults", folder / "log"
    for path in (corpus, faults):
        path.mkdir(parents=True, exist_ok=True)
    options = [f"-max_total_time={seconds}", f"-artifact_prefix={faults}/", *LIMITS]
    with log.open("wb") as output:
        process = subprocess.Popen(
            [sys.executable, "-m", "tests.fuzz.worker", name, corpus, faults, *options],
            env=os.environ | (sanitizer_environment(name) if name.startswith("native") else {}),
            stdout=output,
            stderr=output,
        )
        _, status, usage = os.wait4(process.pid, 0)
    done = re.search(r"#(\d+)\s+DONE\s+cov: (\d+)", log.read_text(errors="replace"))
    if status or done is None:
        print(f"{name}: FAILED. The cause is in {log}, the input in {faults}", flush=True)
        return False
    executions, edges = map(int, done.groups())
    cpu = usage.ru_utime + usage.ru_stime
    print(f"{name}: {executions:,} executions, {cpu:.0f} s of CPU, {edges} edges", flush=True)
    return True


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.fuzz", description=__doc__)
    parser.add_argument("targets", nargs="*", default=NAMES)
    parser.add_argument("--seconds", type=int, default=600)
    arguments = parser.parse_args()
    if not set(arguments.targets) <= set(NAMES):
        parser.error(f"the targets are: {' '.join(NAMES)}")
    if arguments.seconds < 1:
        parser.error("the time must be at least one second")
    if importlib.util.find_spec("atheris") is None:
        parser.error("Atheris is missing: `make fuzz` installs it")
    if (
        any(name.startswith("native") for name in arguments.targets)
        and shutil.which("clang") is None
    ):
        parser.error("the native targets need Clang: apt install clang libclang-rt-dev")
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        passed = list(pool.map(lambda name: fuzz(name, arguments.seconds), arguments.targets))
    return 0 if all(passed) else 1


if __name__ == "__main__":
    sys.exit(main())

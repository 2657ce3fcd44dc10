"""Compiles the native media path where a C compiler and Python's headers are at hand.

`python -m signaling.native.build` is run by the Makefile; it never fails the build, because the
Python path does the same work. With `--check` it builds for running the tests under sanitizers.
"""

import os
import shlex
import shutil
import subprocess
import sys
import sysconfig
import tempfile
from collections.abc import Sequence
from pathlib import Path

from signaling.native import HEADERS, MODULE, SOURCES, declarations, library
from signaling.shared.files import children, exists

PREAMBLE = "#include <stdint.h>\n" + "".join(f'#include "{name}"\n' for name in HEADERS)
SANITIZERS = ("-g", "-O1", "-fno-omit-frame-pointer", "-fsanitize=address,undefined")
FLAGS = ("-O2", "-fPIC", "-shared", "-std=gnu23", "-Wall", "-Wextra", "-Wno-unused-parameter")


def missing() -> str:
    """Names a missing build requirement; "" if there is none."""
    if not sys.platform.startswith("linux"):
        return "Linux (recvmmsg, sendmmsg)"
    if shutil.which(_compiler()[0]) is None:
        return "a C23 compiler, such as GCC 16"
    if not exists(Path(sysconfig.get_path("include"), "Python.h")):
        return "Python's headers"
    return ""


def _compiler() -> list[str]:
    return shlex.split(os.environ.get("CC") or "cc")


def build(target: Path, flags: tuple[str, ...] = ()) -> None:
    """Compiles the C sources into `target`. Raises CalledProcessError with the output."""
    from cffi import FFI  # not wanted when there is nothing to build
    from cffi.recompiler import make_c_source

    ffi = FFI()
    ffi.cdef(declarations())
    target.parent.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory() as folder:
        wrapper = Path(folder, f"{MODULE}.c")
        make_c_source(ffi, MODULE, PREAMBLE, str(wrapper))
        output = Path(folder, target.name)
        subprocess.run(
            [
                *_compiler(),
                *FLAGS,
                *flags,
                f"-I{sysconfig.get_path('include')}",
                f"-I{SOURCES}",
                str(wrapper),
                *(str(path) for path in children(SOURCES, "*.c")),
                "-lm",
                "-o",
                str(output),
            ],
            check=True,
            capture_output=True,
            text=True,
        )
        shutil.copyfile(output, target.with_suffix(".tmp"))
        os.replace(target.with_suffix(".tmp"), target)


def main(arguments: Sequence[str] = ()) -> int:
    target = library()
    if "--check" in arguments:
        build(target, SANITIZERS)
        print("LD_PRELOAD=$(cc -print-file-name=libasan.so) ASAN_OPTIONS=detect_leaks=0 pytest …")
        print(f"Afterwards delete {target}")
        return 0
    if exists(target):
        return 0
    lacking = missing()
    if lacking:
        print(f"Without {lacking}, the media engine uses its slower Python path.")
        return 0
    try:
        build(target)
    except subprocess.CalledProcessError as error:
        reason = next((line for line in error.stderr.splitlines() if "error" in line), "")
        print(f"Compiling failed, so the media engine uses Python: {reason}", file=sys.stderr)
        return 0
    for old in children(target.parent, "*.so"):
        if old != target:
            old.unlink()
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))

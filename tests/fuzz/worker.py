"""Runs one target under libFuzzer. Arguments: its name, its corpus, then libFuzzer's own."""

import importlib
import os
import sys
from pathlib import Path

import atheris


def main(name: str, corpus: str, *options: str) -> None:
    module = f"tests.fuzz.targets.{name}"
    if library := os.environ.get("FUZZ_LIBRARY"):  # only the coverage of the C code guides it
        from signaling import native

        native.library = lambda: Path(library)
        target = importlib.import_module(module)
    else:
        with atheris.instrument_imports(include=["signaling", "recording", "server"]):
            target = importlib.import_module(module)
    for number, seed in enumerate(target.seeds()):
        Path(corpus, f"seed-{number}").write_bytes(seed)
    atheris.Setup([sys.argv[0], corpus, *options], target.run)
    atheris.Fuzz()


if __name__ == "__main__":
    main(*sys.argv[1:])

"""Merges the workers' Prometheus pages into one, with a `worker` label on each sample. Pure."""

from __future__ import annotations

from collections.abc import Mapping


def merged(pages: Mapping[int, str]) -> str:
    """Merges the workers' Prometheus pages, adding a `worker` label to each sample."""
    comments: dict[str, list[str]] = {}
    samples: dict[str, list[str]] = {}
    for index, page in sorted(pages.items()):
        for line in page.splitlines():
            if line.startswith("#"):
                name = line.split(" ", 3)[2]
                known = comments.setdefault(name, [])
                if line not in known:
                    known.append(line)
            elif line:
                name, _, value = line.rpartition(" ")
                bare, _, labels = name.partition("{")
                labelled = f'{bare}{{worker="{index}"' + (f",{labels}" if labels else "}")
                samples.setdefault(bare, []).append(f"{labelled} {value}")
    lines = [line for name, rows in samples.items() for line in [*comments.get(name, ()), *rows]]
    return "\n".join(lines) + "\n"


def gauge(name: str, text: str, value: float) -> str:
    return f"# HELP {name} {text}\n# TYPE {name} gauge\n{name} {value}\n"

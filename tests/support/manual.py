"""Reads the operating manual for tests that compare it with the program."""

import re
from pathlib import Path

ROOT = Path(__file__).parents[2]
ENGLISH = ROOT / "docs/operating"
VIETNAMESE = ENGLISH / "vi"
LANGUAGES = {"en": ENGLISH, "vi": VIETNAMESE}
CODE_BLOCK = re.compile(r"^ *```\n(.*?)^ *```$", re.M | re.S)


def page(language: str, name: str) -> str:
    return (LANGUAGES[language] / name).read_text("utf-8")


def install_commands() -> list[str]:
    """Returns the manual's commands for installing a server, without `sudo`."""
    section = page("en", "install.md").partition("\n## Install on a server\n")[2]
    return [line.removeprefix("sudo ") for line in CODE_BLOCK.findall(section)[0].splitlines()]


def anchor_of(heading: str) -> str:
    """Returns the anchor that GitHub gives a heading."""
    return re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-")


def fill_section(text: str, name: str, content: str) -> str:
    """Replaces what stands between `<!-- name -->` and `<!-- /name -->`."""
    head, begin, rest = text.partition(f"<!-- {name} -->\n")
    _, end, tail = rest.partition(f"<!-- /{name} -->")
    assert end, f"the page has no section {name}"
    return f"{head}{begin}{content}\n{end}{tail}"

"""Gathers the site's sources: `chibo openapi | python -m docs.site.sources FOLDER`.

Pages keep their paths from the repository's root, so their relative links need no change.
"""

import shutil
import sys
import tomllib
from dataclasses import dataclass
from pathlib import Path

from docs.site import http_reference

ROOT = Path(__file__).parents[2]
COPIED = ("README.md", "README.vi.md", "web/README.md", "tests/README.md", "docs", "bench")
HOME = """# The chibo manual

chibo lets a Party cell (chi bộ) hold a lawful session from any phone, and lets its upper committee
verify what happened. Choose your role, or search all pages in English or Vietnamese.
"""


@dataclass(frozen=True)
class Role:
    name: str
    title: str
    summary: str
    pages: list[str]
    language: str = "en"


def read_roles() -> list[Role]:
    """Reads the navigation. A `*` stands for the pages of a folder that were not named before."""
    tables = tomllib.loads((ROOT / "docs/site/navigation.toml").read_text("utf-8"))
    roles = []
    for name, table in tables.items():
        pages = [page for pattern in table.pop("pages") for page in _expand(pattern)]
        roles.append(Role(name=name, pages=list(dict.fromkeys(pages)), **table))
    return roles


def _expand(pattern: str) -> list[str]:
    if "*" not in pattern:
        return [pattern]
    paths = sorted(ROOT.glob(f"{pattern}.md"))
    return [path.relative_to(ROOT).with_suffix("").as_posix() for path in paths]


def navigation_pages(roles: list[Role]) -> dict[str, str]:
    """Returns the Markdown of the home page and of each role's page, by name."""
    choices = "\n".join(f"- **[{role.title}]({role.name}.md).** {role.summary}" for role in roles)
    names = "\n".join(role.name for role in roles)
    pages = {"index": f"{HOME}\n{choices}\n\n```{{toctree}}\n:hidden:\n{names}\n```\n"}
    for role in roles:
        contents = "\n".join(["```{toctree}", ":maxdepth: 2", *role.pages, "```"])
        pages[role.name] = f"# {role.title}\n\n{role.summary}\n\n{contents}\n"
    return pages


def main(folder: Path, openapi: str) -> None:
    for name in COPIED:
        source = ROOT / name
        target = folder / name
        target.parent.mkdir(parents=True, exist_ok=True)
        if source.is_dir():
            shutil.copytree(source, target)
        else:
            shutil.copy(source, target)
    generated = navigation_pages(read_roles()) | http_reference.pages(openapi)
    (folder / "http").mkdir()
    (folder / "http/openapi.json").write_text(openapi, "utf-8")
    for name, text in generated.items():
        (folder / f"{name}.md").write_text(text, "utf-8")


if __name__ == "__main__":
    main(Path(sys.argv[1]), sys.stdin.read())

"""Checks of the manual: links, named paths, generated tables, peer routes and dependencies."""

import json
import re
import tomllib
from pathlib import Path

import pytest

from docs.site import http_reference
from docs.site.sources import COPIED, read_roles
from server.http.openapi import document
from server.routes import ROUTES
from tests.support.doc_tables import generated_pages
from tests.support.manual import anchor_of

ROOT = Path(__file__).parents[2]
READMES = ("README.md", "README.vi.md", "web/README.md", "tests/README.md")
PAGES = sorted(
    [*ROOT.glob("docs/**/*.md"), *ROOT.glob("bench/*.md"), *(ROOT / name for name in READMES)]
)
# Built, or in an export.
NOT_IN_REPOSITORY = {
    "web/dist",
    "web/src/lib/api/schema.ts",
    "recording/manifest.jsonl",
    "recording/supplement.jsonl",
}
PATH = re.compile(r"`((?:server|signaling|recording|voting|web|tests|bench|docs)/[\w./-]+)`")
LINK = re.compile(r"\]\((?!https?:|mailto:)([^)#]*)(?:#([^)]*))?\)")
CODE_BLOCK = re.compile(r"^ *```.*?^ *```", re.M | re.S)

each_page = pytest.mark.parametrize("page", PAGES, ids=lambda page: str(page.relative_to(ROOT)))


@each_page
def test_files_and_pages_that_are_named_exist(page: Path) -> None:
    text = page.read_text("utf-8")
    paths = set(PATH.findall(text)) - NOT_IN_REPOSITORY
    roots = (ROOT, page.parent)  # web/README.md names paths inside web/
    missing = [path for path in paths if not any((root / path).exists() for root in roots)]
    missing += [path for path, _ in LINK.findall(text) if not (page.parent / path).exists()]
    assert not missing


@each_page
def test_no_merge_conflict_is_left(page: Path) -> None:
    assert not re.findall(r"^[<>]{7} .*", page.read_text("utf-8"), re.M)


@each_page
def test_links_lead_to_a_heading(page: Path) -> None:
    wrong = []
    for path, anchor in LINK.findall(page.read_text("utf-8")):
        target = page.parent / path if path else page
        if anchor and target.suffix == ".md" and anchor not in _anchors(target):
            wrong.append(f"{path}#{anchor}")
    assert not wrong


@each_page
def test_links_stay_within_what_the_site_copies(page: Path) -> None:
    targets = {(page.parent / path).resolve() for path, _ in LINK.findall(_without_code(page))}
    copied = [(ROOT / name).resolve() for name in COPIED]
    outside = [
        target
        for target in targets - {page.parent.resolve()}
        if not any(target.is_relative_to(folder) for folder in copied)
    ]
    assert not outside, "name a source file in backticks, without a link"


def test_each_page_has_one_place_in_the_navigation_of_the_site() -> None:
    listed = [page for role in read_roles() for page in role.pages if page != "http/index"]
    assert sorted(ROOT / f"{page}.md" for page in listed) == PAGES


def test_http_reference_has_every_route_and_every_model_that_it_links_to() -> None:
    openapi = json.dumps(document(ROUTES, "chibo", "1"))
    text = "\n".join(http_reference.pages(openapi).values())
    headings = re.findall(r"^## `(\w+) (/.*)`$", text, re.M)
    assert set(headings) == {(route.method, route.path) for route in ROUTES}
    linked = set(re.findall(r"\]\(#(model-[^)]+)\)", text))
    assert linked
    assert linked <= set(re.findall(r"^\((model-.+)\)=$", text, re.M))


def test_generated_tables_are_up_to_date() -> None:
    stale = [page for page, text in generated_pages() if page.read_text("utf-8") != text]
    assert not stale, "run: make docs"


def test_federation_spec_lists_exactly_the_peer_api_routes() -> None:
    page = (ROOT / "docs/specifications/federation.md").read_text("utf-8")
    assert set(re.findall(r"^\| `([A-Z]+) (/api/peer/[^`]+)` \|", page, re.M)) == {
        (method.upper(), path)
        for path, operations in document(ROUTES, "chibo", "1")["paths"].items()
        for method in operations
        if path.startswith("/api/peer/")
    }


def test_dependencies_page_lists_every_direct_dependency() -> None:
    pyproject = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))
    project = pyproject["project"]
    python = project["dependencies"] + project["optional-dependencies"]["dev"]
    python += pyproject["dependency-groups"]["site"]
    site = json.loads((ROOT / "docs/site/package.json").read_text("utf-8"))
    web = json.loads((ROOT / "web/package.json").read_text("utf-8"))
    names = {re.split(r"[^\w-]", requirement)[0] for requirement in python}
    names |= {*web["dependencies"], *web["devDependencies"], *site["dependencies"]}
    page = (ROOT / "docs/development/dependencies.md").read_text("utf-8")
    first_column = " ".join(re.findall(r"^\|([^|]+)", page, re.M))
    assert not names - set(re.findall(r"[\w@/-]+", first_column))


def _without_code(page: Path) -> str:
    return CODE_BLOCK.sub("", page.read_text("utf-8"))


def _anchors(page: Path) -> set[str]:
    headings = re.findall(r"^#+ (.+)$", _without_code(page), re.M)
    return {anchor_of(heading) for heading in headings}

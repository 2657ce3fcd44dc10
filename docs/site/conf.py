"""Sphinx's configuration, for the folder that sources.py gathers."""

from typing import Any

from docutils import nodes
from pygments.lexers.special import TextLexer
from sphinx.application import Sphinx

from docs.site.sources import read_roles

project = "chibo"
extensions = ["myst_parser"]
highlight_language = "none"
smartquotes = False
myst_heading_anchors = 6  # every heading keeps the anchor that it has in the repository
templates_path = ["templates"]

html_theme = "furo"
html_title = "chibo manual"
html_static_path = ["static"]
html_css_files = ["site.css"]
html_js_files = [("diagrams.js", {"type": "module"})]
html_copy_source = False
html_show_copyright = False
html_use_index = False

LANGUAGES = {page: role.language for role in read_roles() for page in (role.name, *role.pages)}


def identify_headings(app: Sphinx, document: nodes.document, page: str) -> None:
    """Gives each subheading an id besides its section's, because Pagefind links only to those."""
    for section in document.findall(nodes.section):
        if section.parent is not document:  # the page's title is a result already
            section[0]["ids"].append(f"{section['ids'][0]}-heading")


def describe_page(
    app: Sphinx, page: str, template: str, context: dict[str, Any], document: object
) -> None:
    """Tells the templates a page's language, its translation, and whether to search it."""
    context["language"] = LANGUAGES.get(page, "en")
    folder, _, name = page.rpartition("/")
    if folder == "docs/operating":
        context["translation"] = {"page": f"{folder}/vi/{name}", "label": "Tiếng Việt"}
    elif folder == "docs/operating/vi":
        context["translation"] = {"page": f"docs/operating/{name}", "label": "English"}
    # Pages at the top only list other pages, and the models' page would match nearly any query.
    context["searchable"] = page.startswith("README") or (folder != "" and page != "http/models")


def setup(app: Sphinx) -> None:
    app.add_lexer("mermaid", TextLexer)  # diagrams.js draws these blocks
    app.add_lexer("svelte", TextLexer)  # Pygments does not know it
    app.connect("doctree-resolved", identify_headings)
    app.connect("html-page-context", describe_page)

"""Rewrites text that was typed for the legacy fonts (.VnTime, VNI-Times) in Unicode."""

import re

from server.accounts.people.lists.legacy_fonts import Font, runs_to_unicode
from server.documents.papers.odf import PARAGRAPHS, Element, Styles, find, name, pieces

_SANS = re.compile("arial|helve|avant|avo", re.IGNORECASE)


def legacy_font(family: str) -> Font | None:
    family = family.strip("'\" ").lower()
    return "TCVN3" if family.startswith(".vn") else "VNI" if family.startswith("vni-") else None


def convert_fonts(root: Element) -> None:
    """Converts text typed in the legacy fonts (.VnTime, VNI-Times) to Unicode."""
    faces = {
        face.get(name("style:name")): face.get(name("svg:font-family"), "").strip("'\"")
        for face in find(root, "office:font-face-decls/style:font-face")
    }
    if not any(map(legacy_font, (*faces.values(), *find(root, "//@fo:font-family")))):
        return
    styles = Styles(root)
    default = styles.value("paragraph", None, "style:font-name")

    def family(element: Element) -> str:
        for node in (element, *element.iterancestors()):
            if face := faces.get(styles.of(node, "style:font-name")):
                return str(face)
            if face := styles.of(node, "fo:font-family"):
                return face.strip("'\"")
        return str(faces.get(default, ""))

    for paragraph in root.iter(*PARAGRAPHS):
        runs = [(node, place, family(owner)) for node, place, owner in pieces(paragraph)]
        for font in ("TCVN3", "VNI"):
            old = [run for run in runs if legacy_font(run[2]) == font]
            new = runs_to_unicode([getattr(node, place) for node, place, _ in old], font)
            for (node, place, face), text in zip(old, new, strict=True):
                # .VnTimeH and its like draw every letter as a capital.
                setattr(node, place, text.upper() if font == "TCVN3" and face[-1] == "H" else text)
    for attribute in ("svg:font-family", "fo:font-family"):
        for element in find(root, f"//*[@{attribute}]"):
            if legacy_font(face := element.get(name(attribute))):
                element.set(name(attribute), "Arial" if _SANS.search(face) else "Times New Roman")
                element.attrib.pop(name("style:font-charset"), None)

"""Prepares a page's picture at 300 dpi for Tesseract. Pure."""

import numpy as np
from PIL import Image

from server.documents.papers.pdf.ink import (
    SCALE,
    SEAL,
    Pixels,
    spots_of,
    upright_runs,
    widened,
    window,
)
from server.documents.papers.pdf.page_words import WIDTH

MARK_GAP = 4  # pixels between a tone mark and its letter
RULE_WIDTH = 8  # pixels
RULE_LENGTH = 150  # pixels


def for_ocr(page: Image.Image) -> Image.Image:
    grey = _without_upright_rules(np.asarray(_without_seals(page)))
    return Image.fromarray(_with_marks_joined(grey))


def _without_seals(page: Image.Image) -> Image.Image:
    """The page in grey. Red seals turn white, which uncovers the words below; red text stays."""
    grey = page.convert("L")
    zoom = min(page.size) / WIDTH
    small = page.resize((round(page.width * SCALE / zoom), round(page.height * SCALE / zoom)))
    colours = np.asarray(small, np.int16)
    red = colours[..., 0] - colours[..., 1] > 50
    for box in spots_of(red):
        if (
            70 < box.height < SEAL
            and box.width < 1.3 * box.height
            and red[window(box)].mean() < 0.6
        ):
            left, top, right, bottom = (round(edge * zoom) for edge in box.grown(3))
            seal = page.crop((left, top, right, bottom)).getchannel("R")
            paper = int(np.median(np.asarray(seal)))
            grey.paste(seal.point([min(paper, n * 3 // 2) for n in range(256)]), (left, top))
    return grey


def _without_upright_rules(grey: Pixels) -> Pixels:
    """Tesseract skips the rows of a table that has them."""
    paper = ~_closed(~grey.T, RULE_WIDTH).T
    rules = upright_runs(widened(paper.astype(np.int16) - grey > 40, 1), RULE_LENGTH)
    return np.where(widened(rules, 2), paper, grey)


def _with_marks_joined(grey: Pixels) -> Pixels:
    """Fills small vertical gaps with grey.

    Else Tesseract leaves a letter's upper mark out of its line, and reads "thuế" as "thuê".
    """
    return grey // 2 + _closed(grey, MARK_GAP) // 2


def _closed(grey: Pixels, gap: int) -> Pixels:
    """Darkens the light vertical runs of at most `gap` pixels."""
    closed = grey.copy()
    for _ in range(gap):
        closed[:-1] = np.minimum(closed[:-1], closed[1:])
    for _ in range(gap):
        closed[1:] = np.maximum(closed[1:], closed[:-1])
    return closed

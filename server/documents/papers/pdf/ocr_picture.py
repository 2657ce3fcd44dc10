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
RULE_CONTRAST = 40  # of 255: how much darker a rule is than the paper beside it
MIN_RED_EXCESS = 50  # of 255: a pixel is red if its red exceeds its green by more
MIN_SEAL_HEIGHT = 70  # points
MAX_SEAL_ASPECT = 1.3  # width to height
MAX_SEAL_DENSITY = 0.6  # the share of red pixels in a seal's box


def for_ocr(page: Image.Image) -> Image.Image:
    grey = _without_upright_rules(np.asarray(_without_seals(page)))
    return Image.fromarray(_with_marks_joined(grey))


def _without_seals(page: Image.Image) -> Image.Image:
    """The page in grey. Red seals turn white, which uncovers the words below; red text stays."""
    grey = page.convert("L")
    zoom = min(page.size) / WIDTH
    small_page = page.resize((round(page.width * SCALE / zoom), round(page.height * SCALE / zoom)))
    colours = np.asarray(small_page, np.int16)
    red_mask = colours[..., 0] - colours[..., 1] > MIN_RED_EXCESS
    for box in spots_of(red_mask):
        if (
            MIN_SEAL_HEIGHT < box.height < SEAL
            and box.width < MAX_SEAL_ASPECT * box.height
            and red_mask[window(box)].mean() < MAX_SEAL_DENSITY
        ):
            left, top, right, bottom = (round(edge * zoom) for edge in box.grown(3))
            seal = page.crop((left, top, right, bottom)).getchannel("R")
            paper = int(np.median(np.asarray(seal)))
            grey.paste(
                seal.point([min(paper, shade * 3 // 2) for shade in range(256)]), (left, top)
            )
    return grey


def _without_upright_rules(grey: Pixels) -> Pixels:
    """Paints over vertical rules, because Tesseract skips the rows of a table that has them."""
    paper = ~_close_gaps(~grey.T, RULE_WIDTH).T
    rules = upright_runs(widened(paper.astype(np.int16) - grey > RULE_CONTRAST, 1), RULE_LENGTH)
    return np.where(widened(rules, 2), paper, grey)


def _with_marks_joined(grey: Pixels) -> Pixels:
    """Fills small vertical gaps with grey.

    Otherwise Tesseract leaves a letter's upper mark out of its line, and reads "thuế" as
    "thuê".
    """
    return grey // 2 + _close_gaps(grey, MARK_GAP) // 2


def _close_gaps(grey: Pixels, gap: int) -> Pixels:
    """Darkens the light vertical runs of at most `gap` pixels."""
    result = grey.copy()
    for _ in range(gap):
        result[:-1] = np.minimum(result[:-1], result[1:])
    for _ in range(gap):
        result[1:] = np.maximum(result[1:], result[:-1])
    return result

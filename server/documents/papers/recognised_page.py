"""A page from Tesseract's table of words (TSV). Pure."""

from itertools import groupby
from statistics import mean, median

from server.documents.papers.page_words import Page, Word

WIDTH = 595.0  # points: every page is measured as if it were A4
SURE_LINE, SURE_PAGE = 45, 60  # mean confidence below which it is a stamp, a drawing or script


def recognised_page(number: int, table: str) -> Page:
    """Parses Tesseract's TSV into a page, marked unread if the confidence is low."""
    rows = [row for line in table.splitlines()[1:] if len(row := line.split("\t")) == 12]
    if not rows:
        return Page(number, WIDTH, WIDTH, unread=True)
    scale = WIDTH / int(rows[0][8])
    page = Page(number, WIDTH, int(rows[0][9]) * scale)
    words = [row for row in rows if row[0] == "5" and row[11].strip(" |_")]
    if not words or mean(float(row[10]) for row in words) < SURE_PAGE:
        page.unread = True
        return page
    # Heights vary with the tone marks, so only a line that differs much has a size of its own.
    usual = median(int(row[9]) for row in words)
    for _, group in groupby(words, lambda row: row[2:5]):
        line = list(group)
        if mean(float(row[10]) for row in line) < SURE_LINE:
            continue
        height = median(int(row[9]) for row in line)
        size = (height if height > 1.6 * usual else usual) * scale * 1.1
        baseline = median(int(row[7]) + int(row[9]) for row in line) * scale
        for row in line:
            left, width = int(row[6]) * scale, int(row[8]) * scale
            page.words.append(Word(row[11].strip(" |_"), left, left + width, baseline, size))
    return page

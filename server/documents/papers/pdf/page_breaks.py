"""Rejoins the paragraphs and table rows that a page break cuts in two. Pure."""

from server.documents.papers.pdf.paragraph_breaks import SENTENCE_ENDS, has_label
from server.documents.papers.structure import tidy
from server.documents.papers.text import TextBlock, TextCell, TextRun

MAX_SHORT_PARAGRAPH = 60  # characters; a paragraph up to this length may end without punctuation
MAX_HEADING_ROWS = 3  # the rows at the top of a table that the next page may repeat


def continues_paragraph(previous_block: TextBlock, block: TextBlock) -> bool:
    """Whether the first block of a page is the rest of the last block of the previous page."""
    if previous_block.kind not in ("paragraph", "item") or block.kind != "paragraph":
        return False
    if previous_block.aside or block.aside:
        return False
    previous_text = previous_block.text
    is_long = len(previous_text) > MAX_SHORT_PARAGRAPH
    is_unfinished = is_long and not previous_text.endswith(SENTENCE_ENDS)
    return is_unfinished or block.text[:1].islower()


def with_runs_appended(block: TextBlock, extra_runs: list[TextRun]) -> TextBlock:
    runs = [*block.runs, TextRun(text=" "), *extra_runs]
    return block.model_copy(update={"runs": tidy((run.text, run.bold) for run in runs)})


def rejoin_table_rows(blocks: list[TextBlock]) -> list[TextBlock]:
    """Moves the rest of a row that a page break cuts in mid-sentence to the row's first part."""
    result: list[TextBlock] = []
    for block in blocks:
        begins_page = bool(result) and result[-1].page < block.page
        rest_index = _index_of_row_rest(result[-1], block) if begins_page else None
        if rest_index is None:
            result.append(block)
            continue
        result[-1] = _with_last_row_completed(result[-1], block.rows[rest_index])
        other_rows = block.rows[:rest_index] + block.rows[rest_index + 1 :]
        if other_rows:
            result.append(block.model_copy(update={"rows": other_rows}))
    return result


def _index_of_row_rest(previous_block: TextBlock, block: TextBlock) -> int | None:
    """The index of the first row below repeated headings, if it continues the previous table."""
    if not previous_block.rows:
        return None
    heading_rows = previous_block.rows[:MAX_HEADING_ROWS]
    for index, row in enumerate(block.rows):
        if row not in heading_rows:
            return index if _continues_row(previous_block.rows[-1], row) else None
    return None


def _continues_row(previous_row: list[TextCell], row: list[TextCell]) -> bool:
    """Whether the row has the same columns, an empty first cell, and begins in mid-sentence."""
    has_same_columns = [cell.columns for cell in row] == [cell.columns for cell in previous_row]
    if not row or not has_same_columns or any(cell.rows != 1 for cell in row):
        return False
    texts = [cell.text for cell in row if cell.text]
    if row[0].text or not texts:
        return False
    all_have_letters = all(any(map(str.isalpha, text)) for text in texts)
    first_text = texts[0]
    return all_have_letters and first_text[0].islower() and not has_label(first_text)


def _with_last_row_completed(table: TextBlock, row_rest: list[TextCell]) -> TextBlock:
    *upper_rows, last_row = table.rows
    whole_row = [
        cell.model_copy(update={"text": f"{cell.text} {cell_rest.text}".strip()})
        for cell, cell_rest in zip(last_row, row_rest, strict=True)
    ]
    return table.model_copy(update={"rows": [*upper_rows, whole_row]})

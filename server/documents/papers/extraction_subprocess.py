"""The sandboxed subprocess that extracts text from a PDF or DOCX, or renders a page."""

import json
import math
import sys
from typing import Any

from server.base.confined.frames import unpack


def main() -> None:
    head, pdf, docx = unpack(sys.stdin.buffer.read())
    request = json.loads(head)
    if "page" in request:
        _draw(pdf, request)
    elif "text" in request:
        from server.documents.papers.pdf.pdf_text import located
        from server.documents.papers.printed_check import checked_in_print

        text = located(request["text"], pdf)
        text = checked_in_print(text, pdf) if request["original"] else text
        sys.stdout.write(text.model_dump_json(exclude_defaults=True))
    elif "by_colours" in request:
        from server.documents.papers.word.docx_reading import read_by_colours

        sys.stdout.write(read_by_colours(docx).model_dump_json(exclude_defaults=True))
    elif pdf:
        from server.documents.papers.pdf.pdf_text import pdf_text

        recognised = {int(page): table for page, table in request["recognised"].items()}
        sys.stdout.write(pdf_text(pdf, recognised).model_dump_json(exclude_defaults=True))
    else:
        from server.documents.papers.word.docx_reading import checked_text

        text = checked_text(docx, request["listing"])
        sys.stdout.write(text.model_dump_json(exclude_defaults=True))


def _draw(data: bytes, request: dict[str, Any]) -> None:
    from server.documents.papers.pdf.ocr_picture import for_ocr
    from server.documents.papers.pdf.page_pictures import as_pictured
    from server.documents.papers.pdf.pdf_pages import without_typed_text

    pdf = as_pictured(data)
    number = request["page"]
    page = without_typed_text(pdf, number) if "turn" in request else pdf[number - 1]
    scale = math.sqrt(request["pixels"] / math.prod(page.get_size()))
    drawn = page.render(scale=scale, rotation=request.get("turn", 0), rev_byteorder=True)
    image = drawn.to_pil().convert("RGB")
    (for_ocr(image) if "turn" in request else image).save(sys.stdout.buffer, request["format"])

"""Typesets an attachment's text as a PDF, for a server that cannot convert Word files."""

import json
import sys
from datetime import UTC, datetime

from server.base.confined.runner import Job, Limits, decode
from server.base.errors import BadInput
from server.documents.papers.text import PaperText
from server.documents.render.glyphs import printable
from server.documents.render.pdf import HERE, typeset_in_this_process


async def plain_pdf(text: PaperText) -> bytes:
    """Typesets the text as a PDF in the sandbox, as a table can exhaust time and memory."""
    pdf = await decode(Job([__name__], Limits(), text.model_dump_json().encode()))
    if not pdf:
        raise BadInput("office_broken")
    return pdf


def main() -> None:
    blocks = printable(json.load(sys.stdin.buffer)["blocks"])
    template = (HERE / "plain.typ").read_bytes()
    sys.stdout.buffer.write(typeset_in_this_process(template, blocks, datetime.now(UTC)))

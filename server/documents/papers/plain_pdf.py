"""Typesets a paper's text as a PDF, for a server that cannot convert the Word file itself."""

import json
import sys
from datetime import UTC, datetime

from server.base.errors import BadInput
from server.documents.papers.piped import run_piped
from server.documents.papers.piped_child import set_resource_limits
from server.documents.papers.text import PaperText
from server.documents.render.glyphs import printable
from server.documents.render.pdf import HERE, typeset

CPU = 60  # seconds
TIMEOUT = 480.0  # seconds of wall clock


async def plain_pdf(text: PaperText) -> bytes:
    """In a subprocess, because a table can cost any amount of time and memory."""
    pdf = await run_piped(__name__, text.model_dump_json().encode(), TIMEOUT)
    if not pdf:
        raise BadInput("office_broken")
    return pdf


def main() -> None:
    set_resource_limits(CPU)
    blocks = printable(json.load(sys.stdin.buffer)["blocks"])
    sys.stdout.buffer.write(typeset((HERE / "plain.typ").read_bytes(), blocks, datetime.now(UTC)))

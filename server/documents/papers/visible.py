"""The rule for every published file: what its pages do not show is left out.

A PDF is judged as it is, and an Office file by the PDF that it is converted to.
"""

from dataclasses import dataclass

from server.base.confined.frames import pack, unpack
from server.base.confined.runner import Job, Limits, decode
from server.base.errors import BadInput, TooLarge
from server.base.threads import in_thread_pool
from server.documents.papers.limits import MAX_PDF
from server.documents.papers.omissions import LeftOut, Omission
from server.documents.papers.text import PaperText

LIMITS = Limits(seconds=240, waiting=600)


@dataclass(frozen=True, slots=True)
class Visible:
    pdf: bytes  # the same bytes if nothing is left out
    omitted: list[Omission]
    text: PaperText | None


async def visible_part(pdf: bytes, converted_text: PaperText | None = None) -> Visible:
    """Returns what may be published of a PDF, and of the text of the file that it was made from.

    Raises BadInput if the file cannot be judged, TooLarge or Unavailable.
    """
    text = await in_thread_pool(converted_text.model_dump_json) if converted_text else ""
    job = Job(["server.documents.papers.visible_subprocess"], LIMITS, pack([pdf, text.encode()]))
    try:
        answer, copy = unpack(await decode(job))
        left_out = await in_thread_pool(LeftOut.model_validate_json, answer)
    except ValueError:
        raise BadInput("office_broken" if converted_text else "pdf_broken") from None
    if len(copy) > MAX_PDF:
        raise TooLarge(limit=f"{MAX_PDF >> 20} MB")
    return Visible(copy or pdf, left_out.omitted, left_out.text or converted_text)

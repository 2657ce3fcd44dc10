"""Reads the Party offices in a list's column “Chức vụ”. Pure.

A title that mentions a secretary is the cell's office, clearly another office, or unclear.
"""

import re
from functools import lru_cache
from typing import Literal

from server.base.names import fold_for_matching, normalized

Office = Literal["secretary", "deputy", "officer", "unclear", ""]
OfficeAnswer = Literal["secretary", "deputy", "none"]  # the importer's reading of an unclear title

# All patterns are for lower case without diacritics.
_LEADER = r"(?:q |quyen )?(pho |p ?)?(?:bi ?thu|bt)"  # the group marks a deputy
_VILLAGE = r"(thon|ban|ap|xom|khom|buon|lang|khu pho|to dan pho|tdp|tieu khu)"
_DETAIL = rf"(chi bo|cb|chi uy|phu trach|thuong truc|(truong )?{_VILLAGE})"
_OTHER_BODY = r"((chi |xa |lien chi )?doan|dtn|dang uy|dang bo|du)\b(?! vien| ket)"
_MENTION = re.compile(r"bi ?thu|\b[pq]?bt(cb|cd|du)?\b|^phu trach (chi bo|cb)")
_OF_CELL = re.compile(rf"{_LEADER}( ?{_DETAIL}( .*)?)?")
_NOT_OF_CELL = re.compile(rf"(nguyen|cuu) (la )?{_LEADER}.*|{_LEADER} ?{_OTHER_BODY}.*")
_MAY_HAVE_ENDED = re.compile(r"\b(cu$|da (nghi|thoi)|nghi huu|nhiem ky|nk|du kien|\d{4})\b")
_OFFICER = re.compile(r"can bo (theo doi|dang uy|cap uy|cap tren)( .*)?")
_SEPARATOR = re.compile(
    r"[,;/\n&+)]|\b(?:kiem|va)\b"
    # A dash or a bracket also begins a detail of the title before it.
    rf"|(?<!\b[pq])[-–—](?! *({_OTHER_BODY}|da |cu\b|nhiem ky))"
    r"|\((?= *((pho |p\W*|q\W*|quyen )?(bi ?thu|bt)|can bo|nguyen|cuu))"
)


@lru_cache(1024)
def offices_in(text: str) -> frozenset[Office]:
    """Parses Party offices: one in “Bí thư chi bộ, trưởng bản”, none in “Nguyên bí thư”."""
    folded_text = re.sub(
        r"[^\W\d_]+", lambda word: fold_for_matching(word[0]), normalized("NFC", text)
    )
    titles = map(fold_for_matching, _SEPARATOR.sub(";", folded_text).split(";"))
    return frozenset(office for title in titles if (office := _office(title)))


def _office(title: str) -> Office:
    if _OFFICER.fullmatch(title):
        return "officer"
    mentions = len(_MENTION.findall(title))
    if not mentions or (mentions == 1 and _NOT_OF_CELL.fullmatch(title)):
        return ""
    if (leader := _OF_CELL.fullmatch(title)) and not _MAY_HAVE_ENDED.search(title):
        return "deputy" if leader[1] else "secretary"
    return "unclear"

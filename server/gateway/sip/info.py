"""The bodies of INFO requests: key presses, and keyframe requests (RFC 5168)."""

import re

MEDIA_CONTROL = "application/media_control+xml"
KEYFRAME_REQUEST = (
    '<?xml version="1.0" encoding="utf-8" ?>\r\n<media_control><vc_primitive><to_encoder>'
    "<picture_fast_update/></to_encoder></vc_primitive></media_control>\r\n"
)
_KEY = {
    "application/dtmf-relay": re.compile(r"(?im)^signal *= *(1[01]|[0-9*#]) *\r?$"),
    "application/dtmf": re.compile(r"\A(1[01]|[0-9*#])\s*\Z"),
}


def pressed_key(content_type: str, text: str) -> str | None:
    match = _KEY[content_type].search(text) if content_type in _KEY else None
    return {"10": "*", "11": "#"}.get(match[1], match[1]) if match else None


def asks_for_keyframe(content_type: str, text: str) -> bool:
    return content_type == MEDIA_CONTROL and "picture_fast_update" in text

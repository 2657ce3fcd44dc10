"""Blob store keys of an attachment and of its page images."""


def attachment_folder(document_id: str) -> str:
    """Returns the blob folder of an attachment and all files derived from it."""
    return f"document/{document_id}"


def file_blob(document_id: str) -> str:
    return f"document/{document_id}/file.pdf"


def visible_blob(document_id: str) -> str:
    """Returns the blob name of the file's copy without unseen content.

    The blob is empty if nothing is left out, and missing until the file is checked.
    """
    return f"document/{document_id}/visible.pdf"


def page_blob(document_id: str, page: int) -> str:
    return f"document/{document_id}/{page}.webp"


def text_blob(document_id: str) -> str:
    return f"document/{document_id}/checked-text.json"


def unchecked_text_blobs(document_id: str) -> tuple[str, str]:
    """Returns the names under which earlier releases stored the text and the interim text."""
    return f"document/{document_id}/text.json", f"document/{document_id}/text-partial.json"


def partial_text_blob(document_id: str) -> str:
    """Returns the blob name of an attachment's interim text, while OCR is pending."""
    return f"document/{document_id}/checked-text-partial.json"


def speech_blob(document_id: str, digest: str) -> str:
    """Returns the blob name of a passage's speech audio. `digest` covers text and voice."""
    return f"document/{document_id}/speech-{digest}.mp3"

"""Where a paper and the pictures of its pages lie in the blob store."""


def file_blob(document_id: str) -> str:
    return f"document/{document_id}/file.pdf"


def page_blob(document_id: str, page: int) -> str:
    return f"document/{document_id}/{page}.webp"

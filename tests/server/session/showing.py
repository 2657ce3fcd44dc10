"""A sample attachment for tests in which the chair presents a document."""

from server.session.log.events import DocumentLine

REPORT = DocumentLine(
    id="d1", item_id="i1", name="Báo cáo", pages=3, size=9, sha256="0" * 64, uploaded_at=""
)

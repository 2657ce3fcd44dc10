"""Routes for a member's home page, the library, and the numbers of documents."""

from server.http.routing import Route, Who
from server.meeting.convening import attachments, reading_aloud
from server.notebook import catching_up, home, library, numbering, papers

ROUTES = [
    Route("GET", "/api/me/home", Who.SIGNED_IN, home.show_home),
    Route("GET", "/api/sessions/{session_id}/confirming", Who.PARTICIPANT, home.show_confirming),
    Route("GET", "/api/sessions/{session_id}/catch-up", Who.PARTICIPANT, catching_up.show_catch_up),
    Route("POST", "/api/sessions/{session_id}/catch-up", Who.PARTICIPANT, catching_up.mark_caught_up),
    Route("GET", "/api/sessions/{session_id}/absentees", Who.SESSION_LEADER, catching_up.list_absentees),
    Route("GET", "/api/me/documents", Who.SIGNED_IN, library.list_signed),
    Route("POST", "/api/cells/{cell_id}/library", Who.CELL_MEMBER, papers.list_papers),
    Route("GET", "/api/papers/{paper_id}", Who.PAPER_READER, papers.show_paper),
    Route("GET", "/api/papers/{paper_id}/pages/{page}", Who.PAPER_READER, attachments.page_response),
    Route("GET", "/api/papers/{paper_id}/text", Who.PAPER_READER, reading_aloud.show_text),
    Route("GET", "/api/papers/{paper_id}/speech", Who.PAPER_READER, reading_aloud.list_passages),
    Route("GET", "/api/papers/{paper_id}/speech/{number}", Who.PAPER_READER, reading_aloud.passage_sound),
    Route("GET", "/api/papers/{paper_id}/file", Who.PAPER_READER, attachments.file_response),
    Route("POST", "/api/papers/{paper_id}/read", Who.PAPER_READER, papers.mark_read),
    Route("GET", "/api/cells/{cell_id}/numbers", Who.CELL_LEADER, numbering.show_numbers),
    Route("POST", "/api/cells/{cell_id}/numbers", Who.CELL_LEADER, numbering.enter_numbers),
]  # fmt: skip

"""Converts refusals and unexpected exceptions into error responses, in one place."""

import structlog
from starlette.requests import HTTPConnection
from starlette.responses import JSONResponse

from server.base.errors import Refused, TooMany
from server.base.interface_text import translate_model
from server.base.model import Problem
from server.base.texts import UnknownText, say
from server.http.language import language_of

log = structlog.get_logger()


def problem_of(error: Exception) -> tuple[int, Problem]:
    """Converts an exception to a status and Problem; unexpected ones are logged and hidden."""
    if isinstance(error, Refused):
        try:
            message = error.message
        except UnknownText:
            log.error("text_missing", refusal=error.text)
            message = say("refused.without_text")
        return error.status, Problem(code=error.code, message=message, params=error.details)
    log.error("unexpected", exc_info=error)
    return 500, Problem(code="internal", message=say("refused.internal"))


def problem_response(error: Exception, reader: HTTPConnection) -> JSONResponse:
    status, problem = problem_of(error)
    headers = {"Cache-Control": "no-store"}
    if isinstance(error, TooMany):
        headers["Retry-After"] = str(error.retry_after)
    return JSONResponse(translate_model(problem, language_of(reader)).model_dump(), status, headers)

"""The language that a request's reader chose."""

from starlette.requests import HTTPConnection

from voting.translatable import Language

COOKIE = "chibo_language"


def language_of(connection: HTTPConnection) -> Language:
    """Ignores Accept-Language, because many members' phones are set to English.

    With `?language=vi`, an English page gets the sentences that it quotes in a message.
    """
    chosen = connection.cookies.get(COOKIE) == "en"
    return "en" if chosen and connection.query_params.get("language") != "vi" else "vi"

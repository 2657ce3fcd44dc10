"""SMS through an organisation's HTTP gateway, by a request template in the settings.

Number and text are escaped, so they stay inside the JSON string, form field or URL part
where the template puts them.
"""

import asyncio
import json
import ssl
from collections.abc import Callable, Mapping
from typing import Any
from urllib.parse import parse_qsl, quote, urlencode, urlsplit

from server.accounts.messages.failures import NotSent
from server.base.settings.messages import PLACEHOLDER, Gateway, is_json

SECONDS = 30.0  # for one message
MAX_RESPONSE_BYTES = 64 * 1024  # of the gateway's answer


def request(gateway: Gateway, number: str, text: str) -> tuple[str, dict[str, str], bytes | None]:
    """URL, headers and body for one message."""
    abroad = number.startswith("+")
    values = {"text": text, "number": number}
    values["number84"] = number[1:] if abroad else f"84{number.removeprefix('0')}"
    url = _fill_template(gateway.url, values, lambda value: quote(value, safe=""))
    if not gateway.body:
        return url, dict(gateway.headers), None
    if is_json(gateway.body):
        kind, body = (
            "application/json",
            json.dumps(_fill_json_template(json.loads(gateway.body), values)),
        )
    else:
        pairs = parse_qsl(gateway.body, keep_blank_values=True)
        kind = "application/x-www-form-urlencoded"
        body = urlencode([(name, _fill_template(value, values)) for name, value in pairs])
    return url, {"content-type": kind, **gateway.headers}, body.encode()


def _fill_template(
    template: str, values: Mapping[str, str], written: Callable[[str], str] = str
) -> str:
    """Substitute in one pass, so that a text which itself holds “{number}” stays as it is."""
    return PLACEHOLDER.sub(lambda found: written(values[found[1]]), template)


def _fill_json_template(template: Any, values: Mapping[str, str]) -> Any:
    match template:
        case str():
            return _fill_template(template, values)
        case list():
            return [_fill_json_template(one, values) for one in template]
        case dict():
            return {name: _fill_json_template(one, values) for name, one in template.items()}
        case _:
            return template


async def send(gateway: Gateway, number: str, text: str) -> None:
    """Returns once the gateway has taken it. Raises NotSent."""
    import httpx  # slow to import, and most processes send nothing

    url, headers, body = request(gateway, number, text)
    at, answer = urlsplit(url).hostname or "", bytearray()
    try:
        # Neither a proxy of the machine nor a redirect takes numbers anywhere else.
        async with (
            asyncio.timeout(SECONDS),
            httpx.AsyncClient(trust_env=False, verify=ssl.create_default_context()) as client,
            client.stream(
                "POST" if body else "GET", url, headers=headers, content=body
            ) as response,
        ):
            async for piece in response.aiter_bytes():
                answer += piece
                if len(answer) > MAX_RESPONSE_BYTES:
                    break
    except (TimeoutError, httpx.TimeoutException):
        raise NotSent("sms_slow", at=at) from None
    except (httpx.HTTPError, httpx.InvalidURL):  # their messages hold the URL with its secrets
        raise NotSent("sms_away", at=at) from None
    words = answer.decode("utf-8", "replace").split()
    if response.is_success and gateway.accepted in "".join(words):
        return
    reply = f"{response.status_code} {' '.join(words)}"[:200].strip()
    # Of a gateway that understood us it may be about this number alone; it is asked again later.
    personal = response.is_success or response.status_code in (400, 422)
    raise NotSent("sms_refused", personal=personal, said=reply)

"""The only HTTP client that sends audio or text to a model server.

It connects only to private addresses, without proxies or redirects.
"""

import asyncio
import json
import socket
from collections.abc import Sequence
from contextlib import suppress
from typing import Any

import httpx

from server.base.settings.transcription import ModelServer, ModelUnavailable, is_private_address
from signaling.shared.tls import client_context

MAX_RESPONSE_BYTES = 1024 * 1024


class RequestRejected(ModelUnavailable):
    """The server did not accept a request's fields."""


def pick_private_address(addresses: Sequence[str]) -> str:
    """Picks a host's address, IPv4 first. Raises ModelUnavailable unless all are private."""
    if not addresses or not all(map(is_private_address, addresses)):
        raise ModelUnavailable("the name leads outside the body's own network")
    return min(addresses, key=lambda address: ":" in address)


async def post_first_accepted(
    server: ModelServer, route: str, patience: float, requests: Sequence[dict[str, Any]]
) -> Any:
    """Tries variants of a request in turn, since servers reject options that they do not know."""
    for content in requests[:-1]:
        with suppress(RequestRejected):
            return await post_to_model_server(server, route, patience, **content)
    return await post_to_model_server(server, route, patience, **requests[-1])


async def post_to_model_server(
    server: ModelServer, route: str, patience: float, **content: Any
) -> Any:
    """Posts to a private model server and returns its JSON. Raises ModelUnavailable."""
    try:
        async with asyncio.timeout(patience):
            return json.loads(await _post(server, httpx.URL(f"{server.url}/{route}"), content))
    except (httpx.HTTPError, httpx.InvalidURL, OSError, ValueError, RecursionError) as error:
        raise ModelUnavailable(type(error).__name__) from None


async def _post(server: ModelServer, url: httpx.URL, content: dict[str, Any]) -> bytes:
    infos = await asyncio.get_running_loop().getaddrinfo(url.host, None, type=socket.SOCK_STREAM)
    # Connect to the address that was checked: a second DNS lookup might return another.
    to = url.copy_with(host=pick_private_address([str(info[4][0]) for info in infos]))
    headers = {"host": url.netloc.decode(), "accept-encoding": "identity"}
    if server.key:
        headers["authorization"] = f"Bearer {server.key}"
    data = bytearray()
    trusted = client_context() if url.scheme == "https" else False
    async with (
        httpx.AsyncClient(headers=headers, trust_env=False, verify=trusted, timeout=None) as http,
        http.stream("POST", to, extensions={"sni_hostname": url.host}, **content) as answer,
    ):
        if answer.status_code in (400, 422):
            raise RequestRejected(f"status {answer.status_code}")
        if answer.status_code != 200:
            raise ModelUnavailable(f"status {answer.status_code}")
        async for piece in answer.aiter_raw():
            data += piece
            if len(data) > MAX_RESPONSE_BYTES:
                raise ModelUnavailable("an answer without end")
    return bytes(data)

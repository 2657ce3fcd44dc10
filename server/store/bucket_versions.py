"""Deletes the old versions that a versioned S3 bucket keeps of deleted or overwritten objects.

obstore has no call for versions, so these two requests are signed here (AWS Signature Version 4).
"""

import base64
import hashlib
import hmac
import os
from collections.abc import Mapping, Sequence
from datetime import UTC, datetime, timedelta
from functools import cache
from itertools import batched
from typing import NamedTuple
from urllib.parse import quote, urlencode
from xml.etree import ElementTree
from xml.etree.ElementTree import Element, SubElement

import httpx
import obstore
from obstore.store import S3Store

from signaling.shared.tls import client_context

MAX_KEYS = 1000  # S3's limit for one listing and for one deletion
_ALGORITHM = "AWS4-HMAC-SHA256"
_NOT_OFFERED = (400, 403, 405, 501)
_tls_context = cache(client_context)


class VersionsKept(Exception):
    """The bucket did not delete the versions. The message is the reason."""


class VersionsUnlisted(VersionsKept):
    """The bucket refused to list versions, so it may have none."""


class _Version(NamedTuple):
    key: str
    id: str
    is_marker: bool  # it has no data, and makes the object look deleted


async def delete_old_versions(store: S3Store, name: str, timeout: float) -> None:
    """Deletes all versions of the object or folder `name`, except those of existing objects.

    Raises VersionsKept.
    """
    key = f"{store.prefix}/{name}" if store.prefix else name
    signed_url = httpx.URL(await obstore.sign_async(store, "GET", name, timedelta(minutes=1)))
    async with httpx.AsyncClient(verify=_tls_context(), timeout=timeout) as http:
        bucket = _Bucket(http, signed_url, key)
        versions = await bucket.list_old_versions(key)
        await bucket.delete([version for version in versions if not version.is_marker])
        # Last: without its marker, a version that the bucket refuses to delete would reappear.
        await bucket.delete([version for version in versions if version.is_marker])


class _Bucket:
    def __init__(self, http: httpx.AsyncClient, signed_url: httpx.URL, key: str) -> None:
        """Takes the address, region and key id from a URL that obstore has signed for `key`."""
        self._http = http
        self._url = signed_url.copy_with(path=signed_url.path.removesuffix(key), query=None)
        credential = signed_url.params["X-Amz-Credential"]
        self._key_id, _, self._region, _, _ = credential.rsplit("/", 4)
        self._token = signed_url.params.get("X-Amz-Security-Token")

    async def list_old_versions(self, key: str) -> list[_Version]:
        versions = []
        query = {"versions": "", "prefix": key, "max-keys": str(MAX_KEYS)}
        while True:
            page = await self._request("GET", query)
            for entry in page:
                is_marker = entry.tag.endswith("DeleteMarker")
                version = _Version(_text(entry, "Key"), _text(entry, "VersionId"), is_marker)
                is_old = is_marker or _text(entry, "IsLatest") == "false"
                if is_old and f"{version.key}/".startswith(f"{key}/"):
                    versions.append(version)
            if _text(page, "IsTruncated") != "true":
                return versions
            query["key-marker"] = _text(page, "NextKeyMarker")
            query["version-id-marker"] = _text(page, "NextVersionIdMarker")

    async def delete(self, versions: Sequence[_Version]) -> None:
        for batch in batched(versions, MAX_KEYS, strict=False):
            request = Element("Delete")
            for version in batch:
                entry = SubElement(request, "Object")
                SubElement(entry, "Key").text = version.key
                SubElement(entry, "VersionId").text = version.id
            answer = await self._request("POST", {"delete": ""}, ElementTree.tostring(request))
            if reason := answer.findtext("{*}Error/{*}Code"):
                raise VersionsKept(reason)

    async def _request(self, method: str, query: Mapping[str, str], body: bytes = b"") -> Element:
        url = self._url.copy_with(query=urlencode(sorted(query.items()), quote_via=quote).encode())
        headers = self._signed_headers(method, url, body)
        try:
            response = await self._http.request(method, url, headers=headers, content=body)
            if method == "GET" and response.status_code in _NOT_OFFERED:
                raise VersionsUnlisted(response.reason_phrase)
            response.raise_for_status()
            answer = ElementTree.fromstring(response.content)
        except (httpx.HTTPError, ElementTree.ParseError) as error:
            raise VersionsKept(type(error).__name__) from error
        if answer.tag.endswith("Error"):
            raise VersionsKept(_text(answer, "Code"))
        return answer

    def _signed_headers(self, method: str, url: httpx.URL, body: bytes) -> dict[str, str]:
        now = datetime.now(UTC)
        stamp = f"{now:%Y%m%dT%H%M%SZ}"
        body_hash = hashlib.sha256(body).hexdigest()
        body_md5 = hashlib.md5(body, usedforsecurity=False).digest()
        headers = {  # in alphabetical order, as the signature needs them
            "content-md5": base64.b64encode(body_md5).decode(),
            "host": url.netloc.decode(),
            "x-amz-content-sha256": body_hash,
            "x-amz-date": stamp,
        }
        if self._token:
            headers["x-amz-security-token"] = self._token
        names = ";".join(headers)
        lines = "".join(f"{name}:{value}\n" for name, value in headers.items())
        request = "\n".join((method, url.path, url.query.decode(), lines, names, body_hash))
        scope = f"{now:%Y%m%d}/{self._region}/s3/aws4_request"
        text = "\n".join((_ALGORITHM, stamp, scope, hashlib.sha256(request.encode()).hexdigest()))
        signature = f"AWS4{os.environ.get('AWS_SECRET_ACCESS_KEY', '')}".encode()
        for part in (*scope.split("/"), text):
            signature = hmac.digest(signature, part.encode(), "sha256")
        fields = f"Credential={self._key_id}/{scope}, SignedHeaders={names}"
        return headers | {"authorization": f"{_ALGORITHM} {fields}, Signature={signature.hex()}"}


def _text(element: Element, child: str) -> str:
    return element.findtext(f"{{*}}{child}", "")

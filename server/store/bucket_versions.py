"""Deletes the old versions that a versioned S3 bucket keeps of deleted or overwritten objects.

obstore has no call for versions, so botocore signs these two requests. Its S3 client is not used:
it would choose the address and the trusted certificates by other rules than the blob store.
"""

import asyncio
import base64
import hashlib
import os
from collections.abc import Mapping, Sequence
from datetime import timedelta
from functools import cache
from itertools import batched
from typing import TYPE_CHECKING, NamedTuple
from urllib.parse import quote, urlencode
from xml.etree import ElementTree
from xml.etree.ElementTree import Element, SubElement

import httpx
import obstore
from obstore.store import S3Store

from signaling.shared.tls import client_context

if TYPE_CHECKING:
    from botocore.auth import S3SigV4Auth

MAX_KEYS = 1000  # S3's limit for one listing and for one deletion
# obstore reads no profiles, so botocore must not find other credentials in one.
_WITHOUT_PROFILES = {
    "profile": (None, None, None, None),
    "config_file": (None, None, os.devnull, None),
    "credentials_file": (None, None, os.devnull, None),
}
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
    # The address and the region are those that obstore has chosen.
    bucket_url = signed_url.copy_with(path=signed_url.path.removesuffix(key), query=None)
    _, _, region, _, _ = signed_url.params["X-Amz-Credential"].rsplit("/", 4)
    signer = await asyncio.to_thread(_signer, region)
    async with httpx.AsyncClient(verify=_tls_context(), timeout=timeout) as http:
        bucket = _Bucket(http, bucket_url, signer)
        versions = await bucket.list_old_versions(key)
        await bucket.delete([version for version in versions if not version.is_marker])
        # Last: without its marker, a version that the bucket refuses to delete would reappear.
        await bucket.delete([version for version in versions if version.is_marker])


def _signer(region: str) -> S3SigV4Auth:
    """Signs with the keys in the environment, or else as the machine's or container's role."""
    from botocore.auth import S3SigV4Auth
    from botocore.exceptions import BotoCoreError, ClientError, NoCredentialsError
    from botocore.session import Session

    try:
        credentials = Session(_WITHOUT_PROFILES).get_credentials()
        if credentials is None:
            raise NoCredentialsError
        return S3SigV4Auth(credentials.get_frozen_credentials(), "s3", region)
    except (BotoCoreError, ClientError) as error:
        raise VersionsKept(type(error).__name__) from error


class _Bucket:
    def __init__(self, http: httpx.AsyncClient, url: httpx.URL, signer: S3SigV4Auth) -> None:
        self._http = http
        self._url = url
        self._signer = signer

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
        from botocore.awsrequest import AWSRequest

        body_md5 = hashlib.md5(body, usedforsecurity=False).digest()
        headers = {"Content-MD5": base64.b64encode(body_md5).decode()}
        request = AWSRequest(method, str(url), headers, body)
        self._signer.add_auth(request)
        return dict(request.headers)


def _text(element: Element, child: str) -> str:
    return element.findtext(f"{{*}}{child}", "")

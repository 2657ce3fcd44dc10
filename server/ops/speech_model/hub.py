"""A client for the Hugging Face Hub: lists a model's files and downloads them.

It does not use `huggingface_hub`, which discards an interrupted download and does not compare a
file with its hash.
"""

import hashlib
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import Annotated, Any
from urllib.parse import quote

import httpx
from pydantic import BaseModel, Field, TypeAdapter, ValidationError

from server.base.connection_failures import connection_failure
from server.base.texts import say
from signaling.shared.tls import client_context

ENDPOINT = "https://huggingface.co"
TIMEOUT = 60.0  # seconds without a byte


class FetchFailed(Exception):
    """A model could not be downloaded or run. The message gives the cause and the remedy."""


class _LargeFile(BaseModel):
    oid: str  # SHA-256


class HubFile(BaseModel):
    path: str
    size: int = 0
    oid: str  # Git's SHA-1
    lfs: _LargeFile | None = None

    @property
    def name(self) -> str:
        return self.path.rpartition("/")[2]

    def matches(self, file: Path) -> bool:
        """Whether `file` has the size and the hash that the hub lists."""
        if file.stat().st_size != self.size:
            return False
        start = hashlib.sha256() if self.lfs else hashlib.sha1(b"blob %d\0" % self.size)
        with file.open("rb") as data:
            return hashlib.file_digest(data, lambda: start).hexdigest() == (self.lfs or self).oid


class HubModel(BaseModel):
    sha: Annotated[str, Field(pattern=r"^[0-9a-f]{40,64}$")]  # the revision; it names a folder
    card: Annotated[dict[str, Any] | None, Field(alias="cardData")] = None

    @property
    def licence(self) -> str:
        """The licence named in the model card, or an empty string."""
        card = self.card or {}
        names = card.get("license_name") or card.get("license") or ""
        return ", ".join(map(str, names)) if isinstance(names, list) else str(names)


class Hub:
    """A Hugging Face Hub client for one model. Its methods raise FetchFailed."""

    def __init__(
        self, name: str, environ: Mapping[str, str], setting: str = "CHIBO_SCRIBE_DIR"
    ) -> None:
        """Creates the client. Error messages suggest `setting` for using a local folder."""
        self.name = name
        self._setting = setting
        self._endpoint = (environ.get("HF_ENDPOINT") or ENDPOINT).rstrip("/")
        self._headers = {"accept-encoding": "identity"}
        if token := environ.get("HF_TOKEN"):
            self._headers["authorization"] = f"Bearer {token}"  # not sent on to another host
        self.page = f"{self._endpoint}/{name}"

    def describe(self, folder: str = "") -> tuple[HubModel, dict[str, HubFile]]:
        """Returns the model's newest revision, and the files directly in `folder` by name."""
        api = f"{self._endpoint}/api/models/{self.name}"
        try:
            with self._get(api) as answer:
                model = HubModel.model_validate_json(answer.read())
            with self._get(f"{api}/tree/{model.sha}/{folder}".rstrip("/"), folder=folder) as answer:
                files = TypeAdapter(list[HubFile]).validate_json(answer.read())
        except ValidationError:
            raise FetchFailed(say("model.no_hub", url=self._endpoint)) from None
        return model, {row.name: row for row in files if row.path.rpartition("/")[0] == folder}

    def download(
        self, revision: str, file: HubFile, folder: Path, progress: Callable[[int], None]
    ) -> None:
        """Downloads a file, resuming a partial one, and deletes it if its hash is wrong."""
        target = folder / file.name
        with target.open("ab") as out:
            if out.tell() < file.size:
                url = f"{self.page}/resolve/{revision}/{quote(file.path)}"
                with self._get(url, out.tell()) as answer:
                    if answer.status_code != httpx.codes.PARTIAL_CONTENT:
                        out.truncate(out.seek(0))  # this server sends the whole file again
                    for piece in answer.iter_bytes():
                        out.write(piece)
                        if out.tell() > file.size:
                            break
                        progress(out.tell())
        if not file.matches(target):
            target.unlink()
            raise FetchFailed(say("model.damaged", file=file.path))

    @contextmanager
    def _get(self, url: str, start: int = 0, folder: str = "") -> Iterator[httpx.Response]:
        headers = self._headers | ({"range": f"bytes={start}-"} if start else {})
        trusted = client_context()
        try:
            with httpx.stream(
                "GET", url, headers=headers, follow_redirects=True, timeout=TIMEOUT, verify=trusted
            ) as answer:
                if answer.status_code in (401, 403, 404):
                    params = {"status": answer.status_code, "setting": self._setting}
                    page = f"{self.page}/tree/main/{folder}" if folder else self.page
                    raise FetchFailed(say("model.refused", page=page, **params))
                if not answer.is_success:
                    raise FetchFailed(self._interrupted(f"HTTP {answer.status_code}"))
                yield answer
        except (httpx.HTTPError, httpx.InvalidURL) as error:
            if connection_failure(error) == "unknown_issuer":
                raise FetchFailed(say("model.unknown_issuer", url=self._endpoint)) from None
            raise FetchFailed(self._interrupted(str(error) or type(error).__name__)) from None

    def _interrupted(self, reason: str) -> str:
        return say("model.interrupted", url=self._endpoint, reason=reason)

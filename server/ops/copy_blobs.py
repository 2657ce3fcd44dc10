"""`chibo copy-blobs`: copies another blob store into this installation's."""

from collections.abc import Iterator
from contextlib import contextmanager
from urllib.parse import urlsplit

from server.base.errors import Unavailable
from server.base.texts import say
from server.config import Config, ConfigError
from server.store.blobs import PROBE, open_blobs


class CopyFailed(Exception):
    """Copying the blob store failed. The message gives the cause and the remedy."""


async def copy_blobs(config: Config, source_url: str) -> str:
    """Copies every file, reads it back, and returns a summary. It can be repeated.

    It deletes and overwrites nothing. Raises ConfigError or CopyFailed.
    """
    if urlsplit(source_url).scheme not in ("file", "s3") or source_url == config.blob_url:
        raise ConfigError([say("copy_blobs.bad_source", target=config.blob_url)])
    source = open_blobs(source_url)
    target = open_blobs(config.blob_url)
    with _using(source_url):
        names = [name for name in await source.list_folder("") if name != PROBE]
    if not names:
        raise CopyFailed(say("copy_blobs.empty", source=source_url))
    different = []
    for name in names:
        with _using(source_url):
            data = await source.get(name)
        with _using(config.blob_url):
            await target.put_if_absent(name, data)
            if await target.get(name) != data:
                different.append(name)
    if different:
        raise CopyFailed(say("copy_blobs.different", count=len(different), name=different[0]))
    return say("copy_blobs.done", count=len(names), target=config.blob_url)


@contextmanager
def _using(url: str) -> Iterator[None]:
    """Converts a blob store's error into a CopyFailed that tells the operator which store."""
    try:
        yield
    except Unavailable as error:
        code = "full" if error.code == "disk_full" else urlsplit(url).scheme
        raise CopyFailed(say(f"copy_blobs.failed_{code}", store=url)) from None

"""Loads what the application and the worker share, once, before the supervisor forks them.

Importing must start no thread, open no file or connection, and draw no secret: every forked
process would inherit it.
"""

import gc
import os
from contextlib import closing
from importlib import import_module

from server.config import settings_reader, web_folder
from server.ops.forking import Forker, Main

# The libraries are those that uvicorn and httpx import at their first use.
MODULES = ("server.app_process", "server.worker", "uvloop", "httpcore", "anyio._backends._asyncio")


def preloaded(main: Main) -> closing[Forker]:
    """Loads the code and the pages, and starts a fork server whose processes run `main`."""
    gc.disable()  # freed objects would leave holes, and filling one copies a shared page
    for name in MODULES:
        import_module(name)
    from server.documents.render.glyphs import printable_characters
    from server.http.web_bundle import Bundle
    from server.store import schema

    # Both are kept, so that they still match the loaded code if its files are replaced.
    Bundle.preload(web_folder(settings_reader(os.environ)))
    schema.head()
    printable_characters()  # each process would otherwise parse the fonts, into 5 MB of its own
    gc.freeze()  # the collector would write to the shared pages
    gc.enable()
    return closing(Forker(main))

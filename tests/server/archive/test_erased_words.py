"""The words of a destroyed document are gone from SQLite's files, not only from its tables."""

from pathlib import Path

from server.base.search_terms import Passage
from server.documents.issuing.kinds import title_of
from server.documents.issuing.search_passages import drop_from_index
from server.documents.search import queries as search_index
from signaling.shared.files import children
from tests.support.site import Site


async def test_search_index_keeps_no_word_of_a_destroyed_document(tmp_path: Path):
    site = Site(tmp_path)
    async with site.running():
        database = site.services.database

        async def is_on_disk() -> bool:
            await database.clear_journal()
            return any(b"qzxwvkjh" in file.read_bytes() for file in children(tmp_path, "chibo.db*"))

        passage = Passage("document", "qzxwvkjh", site.clock(), title_of("notice"))
        await database.write(search_index.put_documents, "s", [passage])
        assert await is_on_disk()
        await database.write(drop_from_index, "s", ["notice"])
        assert not await is_on_disk()

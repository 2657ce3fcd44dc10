"""A PDF or Word file says in its name that it lacks signatures, on every route that serves it."""

import httpx
import pytest

from server.http.files import download_name
from tests.server.documents.issuing.office import ISSUED, people_after_report, tended
from tests.support.installations import SESSION, Pair, ok


def name_of(response: httpx.Response) -> str:
    return response.raise_for_status().headers["content-disposition"].split('"')[1]


@pytest.mark.parametrize(
    ("form", "signatures", "name"),
    [
        ("pdf", "all", "bao-cao.pdf"),
        ("pdf", "some", "bao-cao-chua-du-chu-ky.pdf"),
        ("pdf", "none", "bao-cao-chua-ky.pdf"),
        ("docx", "all", "bao-cao-chua-ky.docx"),
        ("xlsx", "none", "bao-cao.xlsx"),
    ],
)
def test_name_states_missing_signatures(form, signatures, name):
    assert download_name("Báo cáo", form, signatures) == name


async def test_only_the_fully_signed_pdf_has_a_plain_name(pair: Pair):
    chair, _, scribe, _ = await people_after_report(pair)
    sealed_url = f"/api/sessions/{SESSION}/reports/minutes.pdf"
    sealed = (await chair("GET", sealed_url)).content

    async def minutes(form: str) -> str:
        return name_of(await chair("GET", f"{ISSUED}/minutes/1.{form}"))

    assert await minutes("pdf") == "bien-ban-1-v1-chua-ky.pdf"
    ok(await scribe.sign("minutes"))
    assert await minutes("pdf") == "bien-ban-1-v1-chua-du-chu-ky.pdf"
    ok(await chair.sign("minutes"))
    assert await minutes("pdf") == "bien-ban-1-v1.pdf"
    assert await minutes("docx") == "bien-ban-1-v1-chua-ky.docx"

    for site in pair:
        await tended(site.services)
    dossier = f"/api/officer/sessions/{SESSION}"
    async with await pair[1].officer() as officer:
        assert name_of(await officer.get(f"{dossier}/issued/minutes/1.pdf")) == "bien-ban-1-v1.pdf"
        copies = (
            await officer.get(f"{dossier}/documents/minutes.pdf"),
            await chair("GET", sealed_url),
        )
    for copy in copies:
        assert name_of(copy).endswith("-chua-ky.pdf")
        assert copy.content == sealed

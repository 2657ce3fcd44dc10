"""A member's list of sessions names the last resolution once she can read it."""

from tests.server.documents.issuing.office import reported
from tests.support.installations import SESSION, ok


async def test_it_is_named_only_when_it_is_signed(pair):
    chair, _, scribe, member = await reported(pair[0])
    ok(await scribe.issue("resolution"))
    assert ok(await member("GET", "/api/sessions"))["latest_resolution"] is None
    ok(await chair.sign("resolution"))
    assert ok(await member("GET", "/api/sessions"))["latest_resolution"] == SESSION


async def test_the_home_page_has_the_signature_then_the_resolution(pair):
    chair, _, scribe, member = await reported(pair[0])
    ok(await scribe.issue("resolution"))
    (waiting,) = ok(await chair("GET", "/api/me/home"))["signatures"]
    assert "Nghị quyết" in waiting["documents"]
    home = ok(await member("GET", "/api/me/home"))
    assert (home["signatures"], home["resolutions"]) == ([], [])
    assert [one["url"] for one in home["confirmations"]] == [f"{pair[1].url}/xac-nhan"]
    ok(await chair.sign("resolution"))
    assert [one["id"] for one in ok(await member("GET", "/api/me/home"))["resolutions"]] == [
        SESSION
    ]

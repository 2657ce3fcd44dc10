"""Members see the latest resolution in their lists once it is signed."""

from tests.server.documents.issuing.office import people_after_report
from tests.support.installations import SESSION, ok


async def test_lists_show_pending_signature_then_signed_resolution(pair):
    chair, _, scribe, member = await people_after_report(pair)
    ok(await scribe.issue("resolution"))
    (waiting,) = ok(await chair("GET", "/api/me/home"))["signatures"]
    assert "Nghị quyết" in waiting["documents"]
    home = ok(await member("GET", "/api/me/home"))
    assert (home["signatures"], home["resolutions"]) == ([], [])
    assert [link["url"] for link in home["confirmations"]] == [f"{pair[1].url}/xac-nhan"]
    page = ok(await member("GET", f"/api/sessions/{SESSION}/confirming"))["page"]
    assert page["url"] == home["confirmations"][0]["url"]
    assert ok(await member("GET", "/api/sessions"))["latest_resolution"] is None
    ok(await chair.sign("resolution"))
    assert ok(await member("GET", "/api/sessions"))["latest_resolution"] == SESSION
    assert [row["id"] for row in ok(await member("GET", "/api/me/home"))["resolutions"]] == [
        SESSION
    ]

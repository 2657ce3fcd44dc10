import gzip
from collections.abc import AsyncIterator
from pathlib import Path

import pytest
from starlette.requests import Request
from starlette.responses import Response

from server.http.openapi import document
from server.http.web_bundle import Bundle
from server.routes import ROUTES
from tests.support.site import Browser, Site

SCRIPT = "console.log('chào');" * 200


@pytest.fixture
async def site(tmp_path: Path) -> AsyncIterator[Site]:
    dist = tmp_path / "dist"
    (dist / "assets").mkdir(parents=True)
    (dist / "index.html").write_text("<!doctype html><title>Họp chi bộ</title>")
    (dist / "icon.svg").write_text("<svg/>")
    (dist / "manifest.webmanifest").write_text("{}")
    (dist / "assets" / "room-a1b2c3.js").write_text(SCRIPT)
    (dist / "assets" / "stage-a1b2c3.js").write_text(SCRIPT)
    (dist / "assets" / "stage-a1b2c3.js.br").write_bytes(b"the build's copy")
    (dist / "assets" / "worker-a1b2c3.js").write_text(SCRIPT)
    (dist / "assets" / "drawing-a1b2c3.svg").write_text("<svg/>")
    (dist / "assets" / "segmenter.worker-a1b2c3.js").write_text(SCRIPT)
    site = Site(tmp_path)
    async with site.running():
        yield site


@pytest.fixture
def browser(site: Site) -> Browser:
    return site.browser()


async def test_spa_paths_serve_index_html_and_304_for_matching_etag(browser: Browser) -> None:
    for path in ("/", "/buoi-hop/abc", "/mot-lan"):
        answer = await browser("GET", path)
        assert answer.status_code == 200
        assert "Họp chi bộ" in answer.text
        assert answer.headers["cache-control"] == "no-cache"
        etag = answer.headers["etag"]
        for known in (etag, f"W/{etag}", f'"old", W/{etag}'):  # gzip proxies weaken it
            again = await browser("GET", path, headers={"If-None-Match": known})
            assert (again.status_code, again.text) == (304, "")
        assert (await browser("GET", path, headers={"If-None-Match": '"old"'})).text


async def test_hashed_assets_are_immutable_and_gzipped(browser: Browser) -> None:
    answer = await browser("GET", "/assets/room-a1b2c3.js")
    assert answer.text == SCRIPT
    assert answer.headers["content-encoding"] == "gzip"
    assert int(answer.headers["content-length"]) < len(SCRIPT) / 10
    assert "immutable" in answer.headers["cache-control"]
    plain = await browser("GET", "/assets/room-a1b2c3.js", headers={"Accept-Encoding": "identity"})
    assert "content-encoding" not in plain.headers
    assert plain.text == SCRIPT


@pytest.mark.parametrize("path", ["/icon.svg", "/manifest.webmanifest"])
async def test_icons_and_the_manifest_are_cached_for_a_week(browser: Browser, path: str) -> None:
    answer = await browser("GET", path)
    assert answer.headers["cache-control"] == "public, max-age=604800"


async def test_brotli_copy_goes_only_to_a_browser_that_accepts_it(site: Site) -> None:
    bundle = Bundle.load(site.config.web_dist)

    async def fetch(accepted: bytes) -> Response:
        scope = {"type": "http", "method": "GET", "path": "/assets/stage-a1b2c3.js"}
        return await bundle.respond(Request(scope | {"headers": [(b"accept-encoding", accepted)]}))

    for accepted in (b"gzip, deflate, br, zstd", b"br;q=1.0, gzip;q=0.8"):
        answer = await fetch(accepted)
        assert (answer.headers["content-encoding"], answer.body) == ("br", b"the build's copy")
    assert (await fetch(b"gzip;q=0.0, identity")).body.decode() == SCRIPT
    for accepted in (b"gzip, deflate", b"gzip, br;q=0"):
        assert gzip.decompress((await fetch(accepted)).body).decode() == SCRIPT


async def test_hash_of_the_bundle_covers_the_brotli_copies(site: Site) -> None:
    dist = site.config.web_dist
    honest_hash = Bundle.load(dist).hash
    (dist / "assets" / "stage-a1b2c3.js.br").write_bytes(b"another script")
    assert Bundle.load(dist).hash != honest_hash


@pytest.mark.parametrize("path", ["/assets/gone.js", "/api/nothing", "/x.php"])
async def test_missing_file_returns_404_not_index_html(browser: Browser, path: str) -> None:
    answer = await browser("GET", path)
    assert answer.status_code == 404
    assert answer.json()["code"] == "not_found"


async def test_content_security_policy_allows_only_own_scripts(browser: Browser) -> None:
    policy = (await browser("GET", "/")).headers["content-security-policy"]
    assert "script-src 'self';" in policy
    assert "connect-src 'self' ws://localhost:7880 http://localhost:7880" in policy
    assert " ws://localhost:8000;" in policy
    assert "frame-ancestors 'self'" in policy


async def test_only_background_blur_worker_may_compile_webassembly(browser: Browser) -> None:
    async def policy(path: str) -> str:
        return (await browser("GET", path)).headers["content-security-policy"]

    assert await policy("/assets/segmenter.worker-a1b2c3.js") == (
        "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; connect-src 'self'; "
        "frame-ancestors 'none'"
    )
    for path in ("/", "/assets/room-a1b2c3.js", "/assets/segmenter.worker/page"):
        assert "eval" not in await policy(path)


async def test_every_response_has_security_headers(browser: Browser) -> None:
    for path in ("/", "/api/installation", "/api/nothing", "/healthz"):
        headers = (await browser("GET", path)).headers
        assert headers["x-content-type-options"] == "nosniff"
        assert "frame-ancestors 'self'" in headers["content-security-policy"]
        assert headers["referrer-policy"] == "same-origin"
        assert "camera=(self), microphone=(self)" in headers["permissions-policy"]
        assert "strict-transport-security" not in headers
    assert (await browser("GET", "/api/installation")).headers["cache-control"] == "no-store"


async def test_only_files_that_a_page_loads_go_without_the_headers_of_documents(
    browser: Browser,
) -> None:
    script = (await browser("GET", "/assets/room-a1b2c3.js")).headers
    assert "permissions-policy" not in script
    assert script["content-security-policy"] == "default-src 'none'; frame-ancestors 'none'"
    assert script["x-content-type-options"] == "nosniff"
    assert script["cross-origin-resource-policy"] == "same-origin"
    page = (await browser("GET", "/")).headers
    kept = ("content-security-policy", "permissions-policy", "cross-origin-opener-policy")
    for path in ("/assets/worker-a1b2c3.js", "/assets/drawing-a1b2c3.svg", "/assets/no-such-page"):
        answer = await browser("GET", path)
        assert answer.status_code == 200
        for name in (*kept, "x-frame-options"):
            assert answer.headers[name] == page[name]


async def test_https_enables_secure_host_prefixed_cookie_and_hsts(tmp_path: Path):
    url = "https://hop.muongtha.example"
    site = Site(tmp_path, CHIBO_PUBLIC_URL=url, LIVEKIT_URL="wss://media.example")
    async with site.running():
        await site.person("0900000101", "Lò Văn Chung")
        browser, body = site.browser(), {"phone": "0900000101", "password": "mat khau de thu 1"}
        answer = await browser("POST", "/api/sign-in/password", body, headers={"Origin": url})
    cookie = answer.headers["set-cookie"]
    assert cookie.startswith("__Host-chibo=")
    for word in ("Secure", "HttpOnly", "SameSite=lax", "Path=/"):
        assert word in cookie
    assert "Domain" not in cookie
    assert answer.headers["strict-transport-security"] == "max-age=31536000"


async def test_missing_web_bundle_returns_build_instructions(tmp_path: Path) -> None:
    site = Site(tmp_path, CHIBO_WEB_DIST=str(tmp_path / "nothing"))
    async with site.running():
        answer = await site.browser()("GET", "/")
    assert answer.status_code == 503
    assert "make run" in answer.text


def test_web_bundle_hash_changes_with_any_file(tmp_path: Path) -> None:
    (tmp_path / "index.html").write_text("a")
    before = Bundle.load(tmp_path).hash
    assert before == Bundle.load(tmp_path).hash
    (tmp_path / "other.js").write_text("b")
    assert Bundle.load(tmp_path).hash != before


def test_preloaded_bundle_is_kept_when_its_files_are_replaced(tmp_path: Path) -> None:
    (tmp_path / "index.html").write_text("loaded")
    Bundle.preload(tmp_path)
    (tmp_path / "index.html").write_text("replaced")
    assert Bundle.load(tmp_path).assets["index.html"].body == b"loaded"


async def test_openapi_document_lists_every_route(browser: Browser) -> None:
    served = await browser.ok("GET", "/api/openapi.json")
    assert served == document(ROUTES, "chibo", "1")
    assert served["openapi"].startswith("3.1")
    methods = {(r.path, "get" if r.method == "WS" else r.method.lower()) for r in ROUTES}
    assert methods == {(path, m) for path, row in served["paths"].items() for m in row}
    names = set(served["components"]["schemas"])
    references = set(find_references(served))
    assert references <= names


def find_references(value: object) -> list[str]:
    match value:
        case {"$ref": str(reference)}:
            return [reference.rpartition("/")[2]]
        case dict():
            return [name for inner in value.values() for name in find_references(inner)]
        case list():
            return [name for inner in value for name in find_references(inner)]
    return []


async def test_internal_error_response_leaks_no_details(
    site: Site, browser: Browser, monkeypatch: pytest.MonkeyPatch
) -> None:
    def broken(*_: object, **__: object) -> None:
        raise RuntimeError("secret detail")

    monkeypatch.setattr("server.accounts.identity.api.describe_installation", broken)
    answer = await browser("GET", "/api/installation")
    assert (answer.status_code, answer.json()["code"]) == (500, "internal")
    assert "secret detail" not in answer.text

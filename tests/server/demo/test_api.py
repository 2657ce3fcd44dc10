"""One-click sign-in and tour requests work only in the demo."""

from pathlib import Path

import pytest

from server.demo import tours
from server.demo.people import CHAIR
from server.routes import ROUTES
from tests.support.site import Site

BODIES = {"/api/demo/sign-in": {"phone": CHAIR.phone}, "/api/demo/tour": {"role": "chair"}}


async def test_demo_routes_return_404_outside_demo_mode(tmp_path: Path) -> None:
    async with Site(tmp_path).running() as site:
        await site.person(CHAIR.phone, CHAIR.name, "administrator")
        browser = site.browser()
        dossier = tours.dossier_file(site.services.config)
        dossier.parent.mkdir()
        dossier.touch()
        routes = [route for route in ROUTES if route.path.startswith("/api/demo/")]
        assert BODIES.keys() <= {route.path for route in routes}
        for route in routes:
            body = BODIES[route.path] if route.method == "POST" else None
            path = route.path.format(kind="original")
            assert (await browser(route.method, path, body)).status_code == 404, route.path
        assert (await browser("GET", "/api/me")).status_code == 401


@pytest.mark.logs("demo.sign_in_as")
async def test_demo_sign_in_accepts_only_fictional_people(tmp_path: Path) -> None:
    async with Site(tmp_path, CHIBO_DEMO="1").running() as site:
        await site.person(CHAIR.phone, CHAIR.name, "administrator")
        await site.person("0912345678", "Quản trị viên", "administrator")
        browser = site.browser()
        refused = await browser("POST", "/api/demo/sign-in", {"phone": "0912345678"})
        assert refused.status_code == 404
        await browser.ok("POST", "/api/demo/sign-in", {"phone": CHAIR.phone})
        assert (await browser.ok("GET", "/api/me"))["name"] == CHAIR.name


async def test_late_update_of_replaced_demo_tour_leaves_new_tour_unchanged(tmp_path: Path) -> None:
    async with Site(tmp_path, CHIBO_DEMO="1").running() as site:
        browser = site.browser()
        old = await browser.ok("POST", "/api/demo/tour", {"role": "chair"})
        new = await browser.ok("POST", "/api/demo/tour", {"role": "member"})
        await site.services.database.write(tours.update, old["id"], state="ready")
        assert await browser.ok("GET", "/api/demo/tour") == new

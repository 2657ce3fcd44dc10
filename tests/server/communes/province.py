"""Builds the model's initial state on real installations once, to copy for each example."""

import shutil
from contextlib import closing
from copy import deepcopy
from datetime import timedelta
from pathlib import Path

from server.accounts.identity import codes
from server.accounts.identity.sign_in import add_factor
from server.base.keys import new_id
from server.store.accounts import accounts, people
from server.store.database import Connection
from tests.server.communes.browser import Login
from tests.server.communes.driver import PHONES, Driver, Records, cell_code, member_body
from tests.server.communes.model import CELLS, COMMUNES, FIRST_CELL, OLD_SESSIONS, SIDES, Model
from tests.server.communes.servers import Server
from tests.support.installations import Installation, ok
from tests.support.meeting import START
from tests.support.people import add_role
from tests.support.site import HASHED, PASSWORD

NAME = "Tỉnh ủy Thử"
RETENTION = {
    "recording.kept_for_term": "false",
    "archive.papers_permanent": "false",
    "archive.papers_years": "1",
}


class Province:
    def __init__(self, folder: Path) -> None:
        self.live, self.prepared, self.records = folder / "live", folder / "prepared", Records()
        self.sites = {
            "cells": Installation.prepare(self.live / "cells", "cell", NAME, "installation1"),
            "committee": Installation.prepare(self.live / "committee", "committee", NAME),
        }
        with closing(Driver(self.sites, self.records, START)) as driver:
            _set_up(driver)
        self.now = driver.clock()
        shutil.copytree(self.live, self.prepared)

    def start(self) -> Driver:
        shutil.rmtree(self.live)
        shutil.copytree(self.prepared, self.live)
        return Driver(self.sites, deepcopy(self.records), self.now)


def _set_up(driver: Driver) -> None:
    bodies = {side: _create_communes(driver, side) for side in SIDES}
    driver.records.ids |= bodies["committee"]
    for cell in CELLS:
        _create_cell(driver, cell, bodies["cells"][cell[0]])
    _pair(driver)
    for person, cell in FIRST_CELL.items():
        driver.enter(person, cell, "secretary")
    driver.wait_until_idle()
    for session in OLD_SESSIONS:
        driver.report(session)
    driver.wait_until_idle()
    for session in OLD_SESSIONS:
        driver.accept(session)
    driver.wait_until_idle()
    driver.clock.now += timedelta(days=800)
    model, secrets = Model(), driver.records.secrets
    for person in FIRST_CELL:
        [password], [cookie] = model.valid(person, "password"), model.valid(person, "cookie")
        secrets[password] = _create_login(driver.servers["cells"], PHONES[person])
        secrets[cookie] = driver.browser_with(password).cookie
    for cell in CELLS:
        _permit_online_sessions(driver, cell)
    driver.wait_until_idle()
    for backups in driver.backups.values():
        backups.make_first()


def _create_login(server: Server, phone: str, role: str = "", **where: str) -> Login:
    secret, now, keys = codes.new_secret(), server.clock(), server.services.keys

    def write(conn: Connection) -> None:
        if not people.account_by_phone(conn, phone):
            people.create_account(conn, new_id(), phone, "Cán bộ", now)
        account_id = people.account_by_phone(conn, phone).id
        accounts.set_password(conn, account_id, HASHED)
        add_factor(conn, keys, account_id, new_id(), "totp", secret, now, confirmed=True)
        if role:
            add_role(conn, account_id, role, now, **where)

    server.services.database.write_blocking(write)
    return Login(phone, PASSWORD, secret)


def _appoint(driver: Driver, side: str, role: str, of: str, phone: str = "", **where: str) -> None:
    officials = driver.records.officials
    phone = phone or f"09130000{len(officials):02}"
    login = _create_login(driver.servers[side], phone, role, **where)
    officials[f"{role.removeprefix('body_')} {of}"] = side, login


def _create_communes(driver: Driver, side: str) -> dict[str, str]:
    _appoint(driver, side, "administrator", side)
    administrator, ids = driver.official("administrator", side), {}
    root = f"/admin/bodies/{administrator.get('/admin/bodies')['root']}"
    ok(administrator.send("PUT", root, {"level": "province", "name": NAME}))
    for commune in COMMUNES:
        body = {"level": "commune", "name": f"Đảng ủy xã {commune}"}
        ids[commune] = administrator.post(f"{root}/bodies", body)["id"]
        role = "body_administrator" if side == "cells" else "officer"
        _appoint(driver, side, role, commune, body_id=ids[commune])
        if role == "officer":
            _appoint(driver, side, role, f"{commune} second", body_id=ids[commune])
    ruling = {"issuer": NAME, "number": "12-QĐ/TU", "date": driver.today}
    settings = [{"key": key, "value": value} for key, value in RETENTION.items()]
    administrator.post(
        "/admin/rulings", ruling | {"settings": settings, "effective_from": driver.today}
    )
    return ids


def _create_cell(driver: Driver, cell: str, body_id: str) -> None:
    """Creates a cell with a secretary and three other members who never leave."""
    administrator = driver.official("administrator", "cells")
    body = {"name": f"Chi bộ {cell}", "code": cell_code(cell), "body_id": body_id}
    cell_id = driver.records.ids[cell] = administrator.post("/cells", body)["id"]
    phones = [f"09140000{CELLS.index(cell)}{n}" for n in range(4)]
    for name, phone in zip("ABCD", phones, strict=True):
        administrator.post(f"/cells/{cell_id}/members", member_body(name, phone))
    _appoint(driver, "cells", "secretary", cell, phones[0], cell_id=cell_id)
    _permit_online_sessions(driver, cell)


def _permit_online_sessions(driver: Driver, cell: str) -> None:
    until = f"{driver.clock() + timedelta(days=90):%Y-%m-%d}"
    permit = {"issuer": NAME, "number": "12-CV/TU", "date": driver.today, "valid_until": until}
    path = f"/cells/{driver.records.ids[cell]}/authorisations"
    driver.official("secretary", cell).post(path, permit)


def _pair(driver: Driver) -> None:
    below, above = (driver.official("administrator", side) for side in SIDES)
    code = above.post("/admin/peers/code")["code"]
    below.post("/admin/peers", {"url": above.server.site.url, "code": code})
    for administrator in (above, below):
        [peer] = administrator.get("/admin/peers")["peers"]
        administrator.post(
            f"/admin/peers/{peer['id']}/confirm", {"fingerprint": peer["fingerprint"]}
        )
    root = below.get("/admin/bodies")["root"]
    ok(below.send("PUT", f"/admin/bodies/{root}/committee", {"committee_id": peer["id"]}))

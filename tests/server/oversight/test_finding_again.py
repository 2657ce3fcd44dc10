"""The sort order of officers' lists of cells, and the names of downloaded files."""

from server.base.times import VIETNAM
from server.store.database import Connection
from server.store.tables.oversight import followed
from tests.support.delivery import closed
from tests.support.installations import AN_HOUR_AGO, SESSION, Installation, ok, report_delivered
from tests.support.peers import cell_side, committee, pair

__all__ = ["cell_side", "committee", "pair"]

IN_ORDER = ["Chi bộ Ánh", "Chi bộ Đông", "Chi bộ thôn 2", "Chi bộ thôn 10", "Chi bộ Yên"]


def add_cells(conn: Connection) -> None:
    row = conn.execute(followed.select()).one()._asdict()
    for n, name in enumerate(reversed(IN_ORDER)):
        other = {"session_id": f"other{n}", "cell_id": f"other{n}", "cell_name": name}
        conn.execute(followed.insert().values(**row | other))


async def test_download_names_hold_cell_and_date_and_lists_use_vietnamese_order(
    pair: tuple[Installation, Installation],
) -> None:
    cell, upper = pair
    await cell.hold(closed(cell))
    await report_delivered(cell)
    await upper.services.database.write(add_cells)
    session = f"chi-bo-ban-thu-{AN_HOUR_AGO.astimezone(VIETNAM):%Y-%m-%d}"
    dossier = f"/api/officer/sessions/{SESSION}"
    names = {
        f"{dossier}/documents/minutes.pdf": f"bien-ban-{session}-chua-ky.pdf",
        f"{dossier}/documents/report.pdf": f"bao-cao-{session}-chua-ky.pdf",
        f"{dossier}/export": f"chung-cu-{session}.zip",
        "/api/officer/cells/installation1/cell1/figures.csv": "so-lieu-chi-bo-ban-thu.csv",
    }
    officer, administrator = await upper.officer(), await upper.officer("administrator")
    async with officer, administrator:
        headers = {path: (await officer.get(path)).headers["content-disposition"] for path in names}
        lists = [
            ok(await officer.get("/api/officer/board"))["tiles"],
            ok(await officer.get("/api/officer/calendars"))["cells"],
            ok(await administrator.get("/api/admin/followers"))["cells"],
        ]
    assert {path: header.split('"')[1] for path, header in headers.items()} == names
    for listed in lists:
        assert [row["name"] for row in listed if row["name"] in IN_ORDER] == IN_ORDER

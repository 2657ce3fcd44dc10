"""Helpers to send the committee's dispatches to a cell and list an officer's tasks."""

from typing import Any

import httpx

from tests.support.correspondence import DOSSIER
from tests.support.installations import ok

OURS, REMARKS = "/api/cells/cell1/dispatches", f"{DOSSIER}/dispatches"


async def send(officer: httpx.AsyncClient, kind: str, title: str, **more: Any) -> httpx.Response:
    cells = [{"peer_id": "installation1", "cell_id": "cell1"}]
    body = {"kind": kind, "title": title, "cells": cells, **more}
    return await officer.post("/api/officer/dispatches", json=body)


async def tasks(officer: httpx.AsyncClient) -> list[str]:
    return [task["kind"] for task in ok(await officer.get("/api/officer/tasks"))["tasks"]]

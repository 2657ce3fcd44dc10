"""Stores why the report folder is behind, for the alarm `report_folder_failing`."""

from collections.abc import Mapping

import structlog

from server.base.texts import say
from server.store import key_values
from server.store.core import CoreServices
from server.store.database import Connection

PROBLEM_KEY = "report_folder_problem"
log = structlog.get_logger()


async def record_problem(services: CoreServices, problem: Mapping[str, str] | None) -> None:
    """Stores a problem's `code` with the parameters of its sentence, or that there is none."""
    database = services.database
    if problem == await database.read(_stored_problem):
        return
    if problem is None:
        log.info("report_folder_recovered")
        await database.write(key_values.forget, PROBLEM_KEY)
    else:
        log.warning("report_folder_failing", reason=problem.get("cause", problem["code"]))
        await database.write(key_values.put, PROBLEM_KEY, problem, services.clock())


def describe_problem(conn: Connection) -> str:
    """Returns the cause and the next step, or an empty string if there is no problem."""
    params = dict(_stored_problem(conn) or {})
    if not params:
        return ""
    code = params.pop("code")
    return say(f"archive.report_folder.{code}", **params)


def _stored_problem(conn: Connection) -> Mapping[str, str] | None:
    problem, _ = key_values.get(conn, PROBLEM_KEY) or (None, None)
    return problem

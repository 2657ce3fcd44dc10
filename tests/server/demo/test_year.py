"""The demo's seeded year of past sessions, tasks, dues and replies."""

from collections import Counter
from datetime import datetime
from pathlib import Path

from server.base.times import VIETNAM
from server.demo.people import PEOPLE
from server.demo.run import make_plans
from server.demo.seed import CELL
from server.demo.year import ELDEST, store_replies, store_year
from server.meeting.followup.open_tasks import open_tasks
from server.notebook.dues import queries as dues_queries
from server.ops.launch import prepare_database
from server.store.accounts import people
from server.store.composition import build_core
from server.store.database import Connection
from server.store.meeting import convening, sessions
from tests.support.databases import with_schema

NOW = datetime(2027, 2, 10, tzinfo=VIETNAM)


def enter_roster(conn: Connection) -> None:
    people.create_cell(conn, {**CELL, "id": "cell", "created_at": NOW})
    for person in (person for person in PEOPLE if person.kind != "outside"):
        people.create_account(conn, person.slug, person.phone, person.name, NOW)
        row = {"id": person.slug, "name": person.name, "phone": person.phone, "kind": person.kind}
        of_cell = {"account_id": person.slug, "cell_id": "cell"}
        people.create_member(conn, {**row, **of_cell, "created_at": NOW})
        for role in person.roles:
            people.grant_role(conn, {"id": role, "role": role, **of_cell, "granted_at": NOW})


def test_seeded_past_sessions_are_closed_with_tasks_dues_and_replies(tmp_path: Path) -> None:
    config = make_plans(tmp_path, {}, None)[0].config
    with_schema(config.database_url)
    prepare_database(config)
    services = build_core(config)
    run = services.database.write_blocking
    try:
        run(enter_roster)
        past = run(store_year, services.keys, "cell", NOW, "0" * 64, 2)
        assert [run(sessions.stage, id_) for id_ in past] == ["closed", "closed"]
        tasks = [task.line for task in run(open_tasks, "cell")]
        assert {task.given_on for task in tasks} == {"2027-01-03"}
        assert ELDEST in {task.name for task in tasks}
        assert {"2026-12", "2027-01"} <= set(run(dues_queries.paid_months, "sen"))
        run(store_replies, past[-1], NOW)
        replies = {summons.name: summons.reply for summons in run(convening.summonses, past[-1])}
        assert Counter(replies.values()) == {"coming": 16, "absent": 1, "none": 5}
        assert (replies[ELDEST], replies["Lò Văn Chung"]) == ("none", "coming")
    finally:
        services.database.close()

"""`chibo demo` with a larger cell.

Run as a program by the benchmarks; everybody in it is as fictional as in the demo.
"""

import asyncio
import os
import sys
from collections.abc import Mapping
from pathlib import Path
from string import ascii_lowercase, ascii_uppercase

from server.demo import seed
from server.demo.people import PEOPLE, FictionalPerson
from server.demo.run import make_plans, show_addresses
from server.ops.launch import Plan, prepare_database, run_until_stopped


def people_of(size: int) -> tuple[FictionalPerson, ...]:
    """Returns the demo's people plus enough extra members to make `size` official ones."""
    members = sum(person.kind == "official" for person in PEOPLE)
    more = (
        FictionalPerson(
            slug=f"them{n}",
            name=f"Hư Cấu {ascii_uppercase[n // 26]}{ascii_lowercase[n % 26]}",
            phone=f"0900001{n:03}",
            title="member",
            kind="official",
            circumstance="work_far_from_home",
        )
        for n in range(members + 1, size + 1)
    )
    return (*PEOPLE, *more)


def plans_from(env: Mapping[str, str]) -> list[Plan]:
    """Returns the launch plans of the cell and the committee, in that order."""
    return make_plans(Path(env["CHIBO_DATA"]), env, None)


async def main() -> int:
    vars(seed)["PEOPLE"] = people_of(int(os.environ["BENCH_MEMBERS"]))
    plans = plans_from(os.environ)
    for plan in plans:
        prepare_database(plan.config)
        seed.seed_accounts(plan.config)

    async def when_healthy() -> None:
        await seed.seed_over_http(plans[0].config, plans[1].config)
        show_addresses(plans, None)

    return await run_until_stopped(plans, None, when_healthy)


if __name__ == "__main__":
    sys.exit(asyncio.run(main()))

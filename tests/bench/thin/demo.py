"""A script that runs `chibo demo --lan` of whichever version its interpreter imports.

Its argument is the server's address, which a namespace without a default route cannot find.
`--lan` always takes chibo's own engine; here LIVEKIT_URL names another, as it does without `--lan`.
"""

import os
import sys
from dataclasses import replace
from pathlib import Path
from typing import Any
from unittest.mock import patch

from server import cli
from server.demo import lan, run

make_plans = run.make_plans


def plans_with_given_engine(*arguments: Any) -> list[Any]:
    plans = make_plans(*arguments)
    given = {name: value for name, value in os.environ.items() if name.startswith("LIVEKIT_")}
    if not given:
        return plans
    return [replace(plan, env={**plan.env, **given}, media=False) for plan in plans]


if __name__ == "__main__":
    os.chdir(Path(cli.__file__).parents[1])
    with (
        patch.object(lan, "local_address", return_value=sys.argv[1]),
        patch.object(run, "make_plans", plans_with_given_engine),
        patch.object(sys, "argv", ["chibo", "demo", "--lan"]),
    ):
        sys.exit(cli.main())

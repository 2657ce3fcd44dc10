"""The Python implementation of Belenios for belenios.test.ts: one JSON call per line."""

import json
import random
import sys
from typing import Any

from voting import belenios
from voting.errors import BoxInvalid
from voting.paper import Slip

CHANCE = random.Random(1).randbytes


def argument(value: Any) -> Any:
    match value:
        case "random":
            return CHANCE
        case {"form": form, "names": names, "seats": seats}:
            return Slip(form, tuple(names), seats)
        case {"box": parts}:
            return belenios.read_box(*map(argument, parts))
        case {"shares": shares}:
            return dict(shares)
    return value


for line in sys.stdin:
    name, *arguments = json.loads(line)
    try:
        answer = {"result": getattr(belenios, name)(*map(argument, arguments))}
    except BoxInvalid as refusal:
        answer = {"refused": refusal.reason}
    print(json.dumps(answer), flush=True)

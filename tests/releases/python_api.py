"""Lists the public names of the modules that programs may import, with their arguments.

`python -m tests.releases.python_api > tests/releases/VERSION/python.json` records a release.
"""

import enum
import importlib
import inspect
import json
import pkgutil
from collections.abc import Iterator
from typing import NamedTuple

import voting

MODULES = (
    *(module.name for module in pkgutil.iter_modules(voting.__path__, "voting.")),
    "server.app",
    "server.config",
    "server.demo.headless",
    "server.headless",
    "server.verify.command",
    "signaling.client.client",
    "signaling.client.errors",
    "signaling.client.interface",
)


class Argument(NamedTuple):
    name: str
    kind: str
    required: bool


def arguments_of(thing: object) -> list[Argument] | None:
    """Returns a callable's arguments except variadic ones, or None if it has no signature."""
    if isinstance(thing, enum.EnumType):  # its signature is Python's own, and changed in 3.12
        return None
    try:
        parameters = inspect.signature(thing).parameters.values()
    except TypeError, ValueError:
        return None
    return [
        Argument(param.name, param.kind.name, param.default is param.empty)
        for param in parameters
        if param.kind not in (param.VAR_POSITIONAL, param.VAR_KEYWORD)
    ]


def public_names() -> Iterator[tuple[str, object]]:
    for module in MODULES:
        for name, thing in vars(importlib.import_module(module)).items():
            own = getattr(thing, "__module__", None) == module and not name.startswith("_")
            if own and (inspect.isclass(thing) or inspect.isfunction(thing)):
                yield f"{module}:{name}", thing
                for member, value in vars(thing).items():
                    method = inspect.isfunction(value) or isinstance(value, property)
                    if method and not member.startswith("_"):
                        yield f"{module}:{name}.{member}", value


if __name__ == "__main__":
    rows = (f'"{name}": {json.dumps(arguments_of(thing))}' for name, thing in public_names())
    print("{\n" + ",\n".join(sorted(rows)) + "\n}")

"""Turns the OpenAPI document into Markdown, so that the site's search finds each route."""

import json
from collections import defaultdict
from typing import Any

Json = dict[str, Any]

# A route's page, by the first part of its path after /api.
GROUPS = {
    "sign-in": "Signing in",
    "me": "The caller's account",
    "cells": "Cells",
    "members": "Members",
    "sessions": "Sessions",
    "officer": "Officers",
    "admin": "Administration",
    "peer": "Peers",
    "other": "Other routes",
}
LIMITS = (
    "format",
    "pattern",
    "minLength",
    "maxLength",
    "minimum",
    "exclusiveMinimum",
    "maximum",
    "exclusiveMaximum",
    "minItems",
    "maxItems",
    "maxProperties",
)
INTRODUCTION = """# HTTP reference

These pages list every route and model of the [OpenAPI document](openapi.json).
[HTTP API](../docs/specifications/http-api.md) explains signing in, errors and rate limits.
Every refusal is a [Problem](#model-Problem).
"""


def pages(openapi: str) -> dict[str, str]:
    """Returns the Markdown of each page, by name."""
    document = json.loads(openapi)
    routes = defaultdict(list)
    for path, operations in sorted(document["paths"].items()):
        first_part = path.removeprefix("/api").split("/")[1]
        group = first_part if first_part in GROUPS else "other"
        for method, operation in operations.items():
            routes[group].append(_route(method, path, operation))
    models = [_model(name, schema) for name, schema in document["components"]["schemas"].items()]
    contents = "\n".join(["```{toctree}", ":maxdepth: 1", *GROUPS, "models", "```"])
    return {
        "http/index": f"{INTRODUCTION}\n{contents}\n",
        "http/models": "\n\n".join(["# HTTP: Models", *models]),
        **{
            f"http/{group}": "\n\n".join([f"# HTTP: {title}", *routes[group]])
            for group, title in GROUPS.items()
        },
    }


def _route(method: str, path: str, operation: Json) -> str:
    verb = "WS" if operation.get("x-websocket") else method.upper()
    summary = operation["summary"]
    credentials = [name for scheme in operation["security"] for name in scheme]
    facts = [f"- Permission: `{operation['x-who']}`"]
    if role := operation.get("x-role"):
        facts.append(f"- Role: `{role}`")
    facts.append(f"- Credential: {', '.join(credentials) or 'none'}")
    bodies = {
        "Request": operation.get("requestBody", {}),
        "Response": operation["responses"]["200"],
    }
    for label, body in bodies.items():
        if "content" in body:
            facts.append(f"- {label}: {_type(body['content']['application/json']['schema'])}")
    return "\n".join([f"## `{verb} {path}`", "", summary[0].upper() + summary[1:], "", *facts])


def _model(name: str, schema: Json) -> str:
    lines = [f"(model-{name})=", f"## {name}", "", schema.get("description", ""), ""]
    if "properties" not in schema:
        return "\n".join([*lines, _type(schema)])
    for field, field_schema in schema["properties"].items():
        text = f"- `{field}`: {_type(field_schema)}"
        if field in schema.get("required", ()):
            text += "; required"
        if "default" in field_schema:
            text += f"; default {_literal(field_schema['default'])}"
        lines.append(text)
    return "\n".join(lines)


def _type(schema: Json) -> str:
    """Describes a schema in a few words, with its limits."""
    limits = [f"{limit} {_literal(schema[limit])}" for limit in LIMITS if limit in schema]
    return f"{_shape(schema)} ({', '.join(limits)})" if limits else _shape(schema)


def _shape(schema: Json) -> str:
    match schema:
        case {"$ref": reference}:
            name = reference.rpartition("/")[2]
            return f"[`{name}`](#model-{name})"
        case {"const": value}:
            return _literal(value)
        case {"enum": values}:
            return " or ".join(map(_literal, values))
        case {"anyOf": choices} | {"oneOf": choices}:
            return " or ".join(map(_type, choices))
        case {"prefixItems": items}:
            return f"array of {', then '.join(map(_type, items))}"
        case {"items": item}:
            return f"array of {_type(item)}"
        case {"additionalProperties": dict(value)}:
            return f"map to {_type(value)}"
        case {"patternProperties": patterns}:
            return " or ".join(
                f"map from {_literal(key)} to {_type(value)}" for key, value in patterns.items()
            )
    return str(schema.get("type", "any"))


def _literal(value: object) -> str:
    return f"`{json.dumps(value, ensure_ascii=False)}`"

"""Lists the chair's corrections. They are lawful, so they raise no doubt."""

from collections.abc import Iterator

from server.verify.answers import Ground, ground
from server.verify.log.history import History
from server.verify.log.laws import under_law


def correction_grounds(history: History) -> Iterator[Ground]:
    numbers = {item["id"]: item["number"] for item in history.terms["items"]}
    for entry in history.corrections:
        data = entry.data or {}
        key = f"session.{entry.type.replace('-', '_')}"
        match entry.type:
            case "readmitted" | "hand-lowered":
                yield ground(key, entry.seq, name=history.names([data["person"]]))
            case "item-added" if under_law(history.terms, 4):  # its number is not its label
                numbers[data["item"]] = f"“{data['title']}”"
                yield ground(key, entry.seq, item=numbers[data["item"]])
            case "item-added":
                numbers[data["item"]] = data["number"]
                yield ground(key, entry.seq, item=f"{data['number']} “{data['title']}”")
            case _:
                yield ground(key, entry.seq, item=numbers.get(data["item"], "?"))

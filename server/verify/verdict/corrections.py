"""Lists the chair's corrections. They are lawful, so they raise no doubt."""

from collections.abc import Iterator

from server.verify.answers import Ground
from server.verify.log.vote_history import History


def correction_grounds(history: History) -> Iterator[Ground]:
    numbers = {item["id"]: item["number"] for item in history.terms["items"]}
    for entry in history.corrections:
        data = entry.data or {}
        match entry.type:
            case "readmitted":
                what = f"mời đồng chí {history.names([data['person']])} vào họp lại"
            case "hand-lowered":
                what = f"hạ tay xin phát biểu của đồng chí {history.names([data['person']])}"
            case "item-added" if history.terms.get("law", 0) >= 4:  # its number is not its label
                numbers[data["item"]] = f"“{data['title']}”"
                what = f"bổ sung mục “{data['title']}”, ghi là chi bộ nhất trí"
            case "item-added":
                numbers[data["item"]] = data["number"]
                what = f"bổ sung mục {data['number']} “{data['title']}”, ghi là chi bộ nhất trí"
            case _:
                what = f"quay lại mục {numbers.get(data['item'], '?')}"
        yield Ground("info", "step_corrected", f"Chủ trì {what}.", entry.seq)

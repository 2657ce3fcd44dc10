"""The data that a projector window and the paired hall device receive."""

import json
from pathlib import Path

import pytest
import typst

from server.config import Config
from tests.support.live_session import SESSION, Person, heard, inhabited, recorder
from tests.support.settings import settings

PRIVATE = ("Đi chữa bệnh", "Ghi chú của thư ký", "Lời nhắn riêng", "Hồ sơ khác")


async def upload(leader: Person, name: str, words: str) -> str:
    answer = await leader.http.post(
        f"http://{leader.address}/api/sessions/{SESSION}/documents",
        files={"file": (f"{name}.pdf", typst.compile(words.encode()), "application/pdf")},
        data={"late_reason": "Mới nhận được"},
        headers=leader.headers,
        timeout=60,
    )
    assert answer.is_success, answer.text
    return answer.json()["id"]


@pytest.mark.logs("live.join_as_room", "live.pair_room")
async def test_projector_can_read_only_presented_attachment_and_no_private_data(tmp_path: Path):
    async with inhabited(Config.load(settings(tmp_path))) as (town, services):
        chair, base = town["p01"], f"http://{town['p01'].address}"

        async def device(path: str, **body):
            url = f"{base}/api/room-device{path}"
            return await chair.http.post(url, json=body, headers={"Origin": base})

        shown = await upload(chair, "Báo cáo", "Da sua xong muong")
        other = await upload(chair, "Hồ sơ khác", "Khong chieu")
        with recorder(services):
            async with chair.live(), town["p03"].live() as secretary:
                await heard(secretary, "snapshot")
                await chair.give("open")
                await chair.give("name-secretary", person="p03")
                await chair.give("start-roll-call")
                for person in ("p01", "p02", "p03", "p04"):
                    await chair.give("mark-in-room", person=person)
                await chair.give("mark-absent", person="p05", with_reason=True, reason=PRIVATE[0])
                await chair.give("finish-roll-call")
                await chair.give("approve-agenda")
                await chair.give("start-item", item="i1")
                await chair.give("note", item="i1", text=PRIVATE[1])
                await chair.give("allow-chat", allowed=True)
                await chair.give("say", text=PRIVATE[2])
                await chair.give("show-paper", document=shown)
                code = (await chair.post("room-pairing", {})).json()["code"]
                key = (await device("", code=code)).json()["key"]

                own = json.dumps(await chair.view(), ensure_ascii=False)
                assert all(words in own for words in PRIVATE)
                url = f"{base}/api/sessions/{SESSION}/projection"
                window = await chair.http.get(url, headers=chair.headers)
                for projection in (window.json(), (await device("/projection", key=key)).json()):
                    payload = json.dumps(projection, ensure_ascii=False)
                    assert [words for words in PRIVATE if words in payload] == []
                    assert projection["view"]["shown"]["document"] == shown
                    assert (projection["view"]["room_code"], projection["view"]["may"]) == (
                        None,
                        [],
                    )
                again = (await device("/projection", key=key, known=projection["seq"])).json()
                assert again["view"] is None or again["seq"] > projection["seq"]

                text = await device("/paper/text", key=key, document=shown)
                assert "Da sua xong muong" in text.text
                page = await device("/paper/page", key=key, document=shown)
                assert page.json()["url"].startswith("data:image/webp;base64,UklGR")
                for path in ("/paper/text", "/paper/page"):
                    assert (await device(path, key=key, document=other)).status_code == 404
                    assert (await device(path, key=key + "0", document=shown)).status_code == 409
                await chair.give("put-paper-away")
                assert (await device("/paper/text", key=key, document=shown)).status_code == 404

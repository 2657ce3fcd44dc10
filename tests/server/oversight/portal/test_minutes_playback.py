"""Officers get the minutes with the recording, and a point for an opinion without speech."""

from tests.support.handover import OFFICER
from tests.support.installations import Pair, ok
from tests.support.recorded_report import recorded
from tests.support.reported import delivered, get_verdict


async def test_only_the_opinion_that_was_never_spoken_is_a_neutral_point(pair: Pair):
    await pair[0].hold(await delivered(pair, recorded(pair[0], quoted=("p04", "p05"))))
    points = (await get_verdict(pair[1]))["answers"]["points"]
    (point,) = (point for point in points if point["code"] == "opinion_unheard")
    assert "ý kiến của Đảng viên 05 ở mục 1, nhưng" in point["sentence"]
    assert (point["tone"], point["affects"]) == ("info", "")

    async with await pair[1].officer() as officer:
        lines = ok(await officer.get(f"{OFFICER}/recording"))["minutes"]
    assert [(line["name"], line["kind"], line["is_unheard"]) for line in lines[:3]] == [
        ("Đảng viên 04", "opinion", False),
        ("Đảng viên 05", "opinion", True),
        ("Đảng viên 01", "conclusion", False),
    ]

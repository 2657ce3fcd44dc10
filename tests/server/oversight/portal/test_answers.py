"""The committee's online verdict and `chibo verify` agree about one session."""

from pathlib import Path

from server.session.law.replay import replay_findings
from server.verify.command import verify
from tests.support.installations import SESSION, Pair
from tests.support.recorded_report import recorded
from tests.support.reported import delivered, get_verdict


async def test_portal_verdict_and_offline_verifier_agree_on_presence_and_ballots(
    pair: Pair, tmp_path: Path
):
    cell_side, committee = pair
    await delivered(pair, recorded(cell_side))
    online = (await get_verdict(committee))["answers"]
    async with await committee.officer() as officer:
        listed = await officer.get(f"/api/officer/sessions/{SESSION}/chapters")
        export = await officer.get(f"/api/officer/sessions/{SESSION}/export?recording=1")
    (tmp_path / "export.zip").write_bytes(export.content)
    offline = verify(tmp_path / "export.zip", replay_findings).answers
    assert offline

    # Only the committee knows the minimum length that it has set.
    assert [row["code"] for row in online["points"] if "short" in row["code"]] == ["far_too_short"]
    assert offline.witnesses.headline == "Chưa xác nhận"
    presence = "1/6 người có hình, 2/6 có tiếng; mọi khóa máy chỉ do chi bộ chứng nhận."
    assert presence in [ground["sentence"] for ground in online["witnesses"]["grounds"]]
    assert presence in [ground.sentence for ground in offline.witnesses.grounds]
    (vote,) = online["votes"]
    assert vote["motion"] in [chapter["motion"] for chapter in listed.json()["chapters"]]
    assert (vote["signed"], vote["unseen"]) == (offline.votes[0].signed, offline.votes[0].unseen)
    assert (vote["signed"], vote["unseen"], vote["stands_without_doubtful"]) == (3, 2, False)
    assert online["intact"]["headline"] == "Nguyên vẹn"

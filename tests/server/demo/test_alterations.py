"""The verifier names each of the demo's alterations from the bytes alone."""

import asyncio

from server.demo.alterations import alterations_of
from server.demo.verification import verdict_on
from tests.server.archive.kept import SESSION, held
from tests.support.installations import Pair
from tests.support.peers import cell_side, committee, pair

__all__ = ["cell_side", "committee", "pair"]


async def test_verifier_names_each_alteration_of_a_dossier(pair: Pair) -> None:
    _, (chair, *_) = await held(pair[0])
    path = f"/api/sessions/{SESSION}/dossier"
    dossier = (await chair("GET", f"{path}?recording=1")).raise_for_status().content
    assert (await asyncio.to_thread(verdict_on, dossier)).tone != "bad"
    possible = alterations_of(dossier)
    for kind, part, words in (
        ("ballot", "log", "Đảng viên 04's ballot"),
        ("speech", "recording", "sound of Đảng viên 01"),
        ("minutes", "documents", "Minutes"),
    ):
        verdict = verdict_on(possible[kind].applied_to(dossier))
        assert (verdict.tone, verdict.altered) == ("bad", part)
        assert words in verdict.sentence.en
    assert "speech" not in alterations_of((await chair("GET", path)).content)

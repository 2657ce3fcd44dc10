"""An officer signs a conclusion with a passkey, which both installations verify."""

import json

from server.store.federation import dispatch_envelopes, dispatches
from tests.support.correspondence import DOSSIER, exchange, of_cell
from tests.support.installations import Pair, ok
from tests.support.meeting import Meeting
from tests.support.phone import Phone

QUESTION, REMARKS = f"{DOSSIER}/signing-question", f"{DOSSIER}/dispatches"
CONCLUSION = {"kind": "conclusion", "text": "Đạt  yêu cầu. "}


async def test_conclusion_carries_officers_passkey_signature(pair: Pair, reported: Meeting) -> None:
    phone = Phone(pair[1].url)
    async with await pair[1].officer() as officer, await of_cell(pair[0], "secretary") as leader:
        assert ok(await officer.post(QUESTION, json=CONCLUSION))["options"] is None
        passkey = phone.make(ok(await officer.post("/api/sign-in/new-passkey/question"))["options"])
        answer = await officer.post("/api/sign-in/new-passkey", json={"credential": passkey})
        officer.headers["X-CSRF"] = ok(answer)["csrf"]
        officer.headers["Cookie"] = answer.headers["set-cookie"].partition(";")[0]
        options = ok(await officer.post(QUESTION, json=CONCLUSION))["options"]
        other = {"kind": "conclusion", "text": "Không đạt.", "credential": phone.unlock(options)}
        assert (await officer.post(REMARKS, json=other)).json()["code"] == "personal_signature"
        for _ in range(2):  # the first answer was lost
            signed = CONCLUSION | {"credential": phone.unlock(options)}
            (sent,) = ok(await officer.post(REMARKS, json=signed))["threads"]
        await exchange(pair[0])
        (received,) = ok(await leader.get("/api/cells/cell1/dispatches"))["threads"]
    assert received["dispatch"] == sent["dispatch"]
    assert len(received["dispatch"]["personal_key_id"]) == 16

    # Whoever has the server's key can sign other words, but not in the officer's name.
    above = pair[1].services
    (envelope,) = await above.database.read(dispatches.find, kind="conclusion")
    data = json.loads(envelope.body) | {"text": "Không đạt."}
    data = {name: value for name, value in data.items() if name not in {"id", "sender", "at"}}
    forged = dispatch_envelopes.sign_dispatch(above.keys, above.clock(), **data)
    (shown,) = dispatch_envelopes.build_threads([forged])
    assert (shown.dispatch.intact, shown.dispatch.personal_key_id) == (True, "")

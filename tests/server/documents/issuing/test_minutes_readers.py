"""Who reads the sealed minutes and report of a session whose chair is no leader of the cell."""

from server.store.tables.people import role
from tests.server.archive.kept import held
from tests.server.archive.paths import OURS


async def test_chair_and_session_secretary_read_what_they_sign_and_no_more(pair):
    meeting, people = await held(pair[0])
    await pair[0].services.database.write(lambda conn: conn.execute(role.delete()).rowcount)
    pair[0].services.rate_limiter.enforced = False
    signers = {meeting.state.chair, meeting.state.secretary}
    assert len(signers) == 2
    assert signers < {person.id for person in people}
    for person in people:
        for file in ("minutes.html", "minutes.pdf", "report.html", "report.pdf"):
            answer = await person("GET", f"{OURS}/reports/{file}")
            assert answer.status_code == (200 if person.id in signers else 403), (person.id, file)
        for path in ("reports/minutes.json", "export", "archive", "recording"):
            assert (await person("GET", f"{OURS}/{path}")).status_code == 403, (person.id, path)

"""Belenios's own tool verifies our elections, and we verify one of its own."""

import json
from collections.abc import Sequence
from pathlib import Path

import pytest

from tests.support import belenios_tool
from tests.support.belenios_tool import Archive, Refused, run
from tests.support.boxes import DESCRIPTION, QUESTION, SURPLUS, VOTES, keyed, slip_name
from tests.voting.bad_ballots import BAD_BALLOTS, honest
from voting import belenios
from voting.belenios import counting, public_data
from voting.belenios.encoding import write
from voting.belenios.group import G, multiply
from voting.paper import Slip

pytestmark = pytest.mark.needs("belenios-tool")

TIME = 1_700_000_000
HELD = keyed(SURPLUS)
BALLOTS = HELD.ballots(VOTES[SURPLUS][0])


def packed(ballots: Sequence[str], added: Sequence[str], **overrides: object) -> bytes:
    """Returns an archive that lists `ballots` but whose tally counts only `added`."""
    tally = belenios.add_up(HELD.box, added)
    shares = HELD.shares(tally)
    correct = {"shares": shares, "result": belenios.result(HELD.box, tally, shares, len(added))}
    return public_data.pack(HELD.box, ballots, tally, timestamp=TIME, **correct | overrides)


@pytest.mark.parametrize(
    ("slip", "board", "owners"),
    [*((slip, 3, (1, 2, 3, 5)) for slip in VOTES), (QUESTION, 2, ()), (QUESTION, 5, range(1, 8))],
    ids=[*map(slip_name, VOTES), "board of two", "all of five"],
)
def test_belenios_tool_accepts_our_election(slip, board, owners):
    election, (votes, sheet) = keyed(slip, board), VOTES[slip]
    ballots = election.ballots(votes)
    shares = election.shares(belenios.add_up(election.box, ballots), owners)
    sums = belenios_tool.check(belenios.archive(election.box, ballots, shares, TIME))
    assert belenios.sheet(slip, write({"result": sums}), 5, 4) == sheet


def test_belenios_tool_accepts_unaltered_control_ballot():
    ballots = [*BALLOTS, honest()]
    assert belenios_tool.check(packed(ballots, ballots)) == [[1, 4, 1, 1, 1]]


@pytest.mark.parametrize("make", BAD_BALLOTS)
def test_belenios_tool_refuses_dishonest_ballot(make):
    with pytest.raises(Refused, match=r"^verify-ballot"):
        belenios_tool.check(packed([*BALLOTS, make()], BALLOTS))


def test_belenios_tool_refuses_tally_that_omits_ballot():
    with pytest.raises(Refused, match=r"^(sum|verify):"):
        belenios_tool.check(packed(BALLOTS, BALLOTS[1:]))


def test_belenios_tool_refuses_wrong_number_of_tallied_ballots(monkeypatch):
    def miscounting(value: object) -> str:
        return write(value).replace('"num_tallied":4', '"num_tallied":5')

    monkeypatch.setattr(public_data, "write", miscounting)
    with pytest.raises(Refused, match=r"^(sum|verify):"):
        belenios_tool.check(packed(BALLOTS, BALLOTS))


def test_belenios_tool_check_refuses_archive_without_result():
    with Archive(packed(BALLOTS, BALLOTS)).folder(until="PartialDecryption") as folder:
        cut = next(folder.iterdir()).read_bytes()
    with pytest.raises(Refused, match=r"^result:"):
        belenios_tool.check(cut)


def test_belenios_tool_refuses_false_result():
    with pytest.raises(Refused, match=r"^verify:"):
        belenios_tool.check(packed(BALLOTS, BALLOTS, result='{"result":[[1,2,2,0,1]]}'))


def test_belenios_tool_refuses_altered_decryption_share():
    tally = belenios.add_up(HELD.box, BALLOTS)
    shares = HELD.shares(tally)
    factor = json.loads(shares[2])["decryption_factors"][0][1]
    shares[2] = shares[2].replace(factor, multiply([factor, G]))
    moved = '{"result":[[1,2,1,0,1]]}'
    with pytest.raises(Refused, match=r"^verify:"):
        belenios_tool.check(packed(BALLOTS, BALLOTS, shares=shares, result=moved))


class ToolElection:
    """An election run entirely by belenios-tool, with the same key structure as ours."""

    UUID = "MadeByThePeer12"
    GROUP = ("--group", "Ed25519")

    def __init__(self, folder: Path) -> None:
        self.folder = folder

    def run(self, *arguments: object, given: str = "") -> str:
        return run(self.folder, *arguments, given=given)

    def file(self, name: str, text: str) -> str:
        (self.folder / name).write_text(text)
        return name

    def read(self, pattern: str) -> list[str]:
        return [file.read_text() for file in sorted(self.folder.glob(pattern))]

    def step(self, number: int, *arguments: object, given: str = "") -> str:
        command = ("setup", "generate-trustee-key-threshold", *self.GROUP, "--step", number)
        return self.run(*command, *arguments, given=given)

    def make_key(self) -> None:
        for _ in range(2):
            self.run("setup", "generate-trustee-key", *self.GROUP)
        self.file("public_keys.jsons", "".join(self.read("*.pubkey")))
        self.board = [self.step(1, "--threshold-context", f"{n}/2/3").strip() for n in (1, 2, 3)]
        certs = "".join(self.read(f"{trustee}.cert")[0] for trustee in self.board)
        certs_option = ("--certs", self.file("certs", certs))
        sent = "".join(
            self.step(3, *certs_option, "--key", f"{trustee}.key") for trustee in self.board
        )
        polynomials = ("--polynomials", self.file("polynomials", sent))
        self.step(4, *certs_option, *polynomials)
        outputs = "".join(
            self.step(
                5, *certs_option, "--key", f"{trustee}.key", given=self.read(f"{trustee}.vinput")[0]
            )
            for trustee in self.board
        )
        self.file("threshold.json", self.step(6, *certs_option, *polynomials, given=outputs))
        self.run("setup", "make-trustees")

    def vote(self, questions: object, choices: Sequence[object]) -> None:
        options = (*self.GROUP, "--uuid", self.UUID)
        self.run("setup", "generate-credentials", *options, "--count", len(choices))
        public = sorted(
            credential_line.partition(",")[0]
            for credential_line in json.loads(self.read("*.pubcreds")[0])
        )
        self.file("public_creds.json", write(public))
        template = write({"description": DESCRIPTION, "name": "chibo", "questions": questions})
        self.run("setup", "make-election", *options, "--template", self.file("template", template))
        self.run("archive", "init")
        credentials = json.loads(self.read("*.privcreds")[0]).values()
        for credential, choice in zip(credentials, choices, strict=True):
            voter = ("--privcred", self.file("credential", credential))
            marked = ("--choice", self.file("choice", write(choice)))
            self.add("Ballot", "generate-ballot", *voter, *marked)
        self.run("archive", "add-event", "--type", "EndBallots")

    def count(self) -> Archive:
        self.add("EncryptedTally", "compute-encrypted-tally")
        for owner, file in enumerate(sorted(self.folder.glob("*.privkey")), 1):
            self.add("PartialDecryption", "decrypt", "--privkey", file, "--trustee-id", owner)
        for owner, trustee in enumerate(self.board[1:], 4):
            keys = ("--key", f"{trustee}.key", "--decryption-key", f"{trustee}.dkey")
            self.add("PartialDecryption", "decrypt-threshold", *keys, "--trustee-id", owner)
        self.add("Result", "compute-result")
        return Archive((self.folder / f"{self.UUID}.bel").read_bytes())

    def add(self, kind: str, *command: object) -> None:
        payloads = self.run("election", *command, "--dir", ".")
        self.run("archive", "add-event", "--type", kind, given=payloads)


def as_the_tool_takes_it(slip: Slip, marks: belenios.Marks) -> list[list[int]]:
    if slip == SURPLUS:
        return [[int(0 not in marks), *(int(mark == 0) for mark in marks)]]
    return [[int(mark == column) for column in range(len(slip.columns))] for mark in marks]


@pytest.mark.parametrize("slip", VOTES, ids=slip_name)
def test_election_made_by_belenios_tool_passes_our_verification(slip, tmp_path):
    (votes, sheet), election = VOTES[slip], ToolElection(tmp_path)
    election.make_key()
    questions = json.loads(keyed(slip).box.election)["questions"]
    election.vote(questions, [as_the_tool_takes_it(slip, marks) for marks in votes])
    archive = election.count()

    setup, ballots = archive.setup, archive.payloads("Ballot")
    box = belenios.read_box(archive.uuid, DESCRIPTION, slip, setup["election"], setup["trustees"])
    credentials = [belenios.check_ballot(box, ballot) for ballot in ballots]
    assert sorted(credentials) == json.loads(setup["credentials"])
    tally = belenios.add_up(box, ballots)
    assert belenios.digest(tally) == archive.objects("EncryptedTally")[0]["encrypted_tally"]
    decryptions = archive.objects("PartialDecryption")
    shares = {
        decryption["owner"]: archive.data[decryption["payload"]] for decryption in decryptions
    }
    result = counting.decrypt(box, tally, shares, len(ballots), bound=False)
    assert [result] == archive.payloads("Result")
    assert belenios.sheet(slip, result, 5, 4) == sheet
    started = int(json.loads(archive.data["BELENIOS"])["timestamp"])
    repacked = public_data.pack(box, ballots, tally, shares, result, started)
    assert Archive(repacked).events == archive.events

"""The child processes that run typst: their PDFs, their failures and their end."""

import os
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from server.base.confined.runner import MachineFault
from server.documents.render import typesetter, typesetter_processes
from server.documents.render.pdf import typeset, typeset_in_this_process
from server.verify.malformed import DATA_ERRORS
from tests.support.desk import NOW
from tests.support.stack import GONE, children

TEMPLATE = b"#sys.inputs.document"


def running_typesetters() -> set[int]:
    pids = set()
    for pid in children(os.getpid()):
        try:
            command_line = Path(f"/proc/{pid}/cmdline").read_text()
        except GONE:
            continue
        if typesetter.__file__ in command_line:
            pids.add(pid)
    return pids


def wait_until_none_runs() -> None:
    deadline = time.monotonic() + 30
    while running_typesetters():
        assert time.monotonic() < deadline
        time.sleep(0.05)


def test_concurrent_documents_have_same_bytes_as_in_this_process() -> None:
    numbers = range(6)
    with ThreadPoolExecutor(3) as threads:
        pdfs = list(threads.map(lambda number: typeset(TEMPLATE, number, NOW), numbers))
    assert pdfs == [typeset_in_this_process(TEMPLATE, number, NOW) for number in numbers]


def test_refused_template_raises_error_of_typst_and_next_document_succeeds() -> None:
    with pytest.raises(RuntimeError, match="unknown variable"):
        typeset(b"#missing", {}, NOW)
    assert typeset(TEMPLATE, {}, NOW).startswith(b"%PDF")


@pytest.mark.slow
def test_process_is_reused_and_ends_when_idle() -> None:
    wait_until_none_runs()
    typeset(TEMPLATE, 1, NOW)
    (first_pid,) = running_typesetters()
    typeset(TEMPLATE, 2, NOW)
    assert running_typesetters() == {first_pid}
    wait_until_none_runs()
    assert first_pid not in children(os.getpid())


@pytest.mark.parametrize("command", [(sys.executable, "-c", "exit(1)"), ("/nonexistent",)])
def test_failing_process_is_not_blamed_on_document(
    command: tuple[str, ...], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(typesetter_processes, "_idle_processes", {})
    monkeypatch.setattr(typesetter_processes, "COMMAND", command)
    with pytest.raises(MachineFault) as raised:
        typeset(TEMPLATE, {}, NOW)
    assert not isinstance(raised.value, DATA_ERRORS)

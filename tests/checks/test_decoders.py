"""Only the listed modules may import a decoder or start a process.

A decoder that runs outside the confined runner also needs a row in the threat model.
"""

import re
from functools import cache
from pathlib import Path

ROOT = Path(__file__).parents[2]
DECODERS = "av|PIL|pillow_heif|pypdfium2|pyhanko|python_calamine|olefile|lxml|xml|docx|pickle"
STARTS_A_PROCESS = (
    r"^\s*(import|from) (subprocess|multiprocessing)\b|subprocess_(exec|shell)|ProcessPool"
    r"|\bos\.(fork|exec|system|popen|spawn|posix_spawn)|\bffmpeg\.(run|probe)|\.run_async\("
)


def names(package: str, modules: str) -> set[str]:
    return {f"{package}.{module}" for module in modules.split()}


IN_THE_RUNNER = {
    *names("recording", "audio mp3 thumbnail video"),
    *names("server.accounts.people.lists", "web_page workbook"),
    *names("server.documents.papers", "equations extraction_subprocess office_formats"),
    *names("server.documents.papers", "office_subprocess plain_equations printed_check"),
    *names("server.documents.papers", "joining_subprocess pictures render_subprocess"),
    *names("server.documents.papers", "visible_subprocess word.docx_covers word.docx_reading"),
    *names("server.documents.papers.word", "docx docx_drawings docx_fields docx_listing"),
    *names("server.documents.papers.word", "docx_colours docx_numbering docx_runs docx_tables"),
    *names("server.documents.papers.opendocument", "odf_listing odf_shapes odf_sheets odf_text"),
    *names("server.documents.papers.pdf", "ocr_picture page_pictures pdf_pages pdf_text"),
    *names("server.documents.papers.pdf", "cropping flat_pages visibility visible_copy"),
    *names("server.documents.signatures", "modifications placement revocation_data signing"),
    *names("server.documents.signatures", "subprocess_main validation visible_text"),
    "server.gateway.screen",
    *names("server.gateway.media", "codecs pictures process room sound"),
    *names("server.recordings", "decoding_subprocess presence.child"),
}
# What other modules may take from those, beside constants. Only `Decoder` sees outside bytes.
SHARED = {"Decoder", "Findings", "Kind", "RevocationData", "is_office", "may_be_docx"}
SHARED |= {"wav", "__name__"}
OUTSIDE = {
    *names("recording", "synthetic webm"),
    *names("server", "accounts.messages.sms base.settings.messages store.bucket_versions"),
    *names("server", "recordings.films.cards session.law.paper_ballots"),
    *names("server.documents.render", "docx pdf"),
    *names("server.documents.signatures", "isolation keys timestamps token_subprocess"),
}
START_PROCESSES = {
    *names("server.base.confined", "confinement runner servers"),
    # chibo's own commands, and tools that get no outside bytes
    *names("server.ops", "backup.dumps backup.schedule launch onboarding.jobs setup.command"),
    *names("server", "base.child_processes ops.forking ops.gateway ops.supervisor"),
    *names("server", "base.machine documents.render.typesetter_processes"),
    *names("server.demo", "once portraits seed"),
    *names("server.packaging", "audit install_libraries wheel"),
    *names("signaling", "native.build workers.fork_server"),
    *("recording.synthetic", "server.recordings.recogniser.transducer"),
    "server.recordings.recogniser.service",  # replaces itself
    *names("server", "gateway.sip.proxy ops.media_engine"),  # confined servers
}


@cache
def sources() -> dict[str, str]:
    return {
        ".".join(path.relative_to(ROOT).with_suffix("").parts): path.read_text()
        for package in ("server", "recording", "signaling", "voting")
        for path in (ROOT / package).rglob("*.py")
    }


def matching(pattern: str) -> set[str]:
    return {name for name, text in sources().items() if re.search(pattern, text, re.M)}


def test_file_decoding_libraries_are_imported_only_by_allowlisted_modules() -> None:
    assert matching(rf"^ *(import|from) ({DECODERS})\b") - IN_THE_RUNNER == OUTSIDE
    assert sources().keys() >= IN_THE_RUNNER


def test_opus_is_decoded_only_by_opus_decoder() -> None:
    """`container.decode` would choose FFmpeg's own decoder. Its three users read only WAV."""
    wav_readers = {*names("recording", "mp3 synthetic"), "server.gateway.media.codecs"}
    assert matching(r"\.decode\((audio=|\w+\.streams\.audio)") == wav_readers
    assert matching(r'create\("(lib)?opus", "r"') == {"recording.audio"}
    assert not matching(r'create\("opus"')


def test_subprocesses_are_started_only_by_allowlisted_modules() -> None:
    assert matching(STARTS_A_PROCESS) == START_PROCESSES


def test_no_subprocess_runs_python_between_fork_and_exec() -> None:
    assert not matching("preexec_fn="), "it can deadlock: use child_command"


def test_only_signature_subprocesses_unpickle() -> None:
    children = names("server.documents.signatures", "subprocess_main token_subprocess")
    assert matching(r"pickle\.(load|Unpickler)|from pickle") == children


def test_unsandboxed_code_uses_no_function_of_sandboxed_decoder_modules() -> None:
    used_names = set()
    for name in sources().keys() - IN_THE_RUNNER:
        text = sources()[name]
        for module, listed in re.findall(r"^ *from (\S+) import (\([^)]*|[^#\n]*)", text, re.M):
            for imported, alias in re.findall(r"(\w+)(?: as (\w+))?", listed):
                if module in IN_THE_RUNNER:
                    used_names.add((name, imported))
                elif f"{module}.{imported}" in IN_THE_RUNNER:
                    used = re.findall(rf"\b{alias or imported}\.(\w+)", text)
                    used_names |= {(name, attribute) for attribute in used}
    assert not {
        (name, what) for name, what in used_names if not what.isupper() and what not in SHARED
    }

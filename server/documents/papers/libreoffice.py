"""Finds LibreOffice and runs a file conversion with it in a sandbox."""

import json
import shutil
from pathlib import Path

from server.base.confined.runner import Job, Limits, run
from server.documents.papers.office_formats import Kind
from signaling.shared.files import exists, is_file

_MODULES: dict[Kind, str] = {"text": "writer", "sheets": "calc", "slides": "impress"}
# Distributions link these into its folder.
_SHARED = tuple(Path(root, "libreoffice") for root in ("/etc", "/var/lib", "/var/spool"))
_RESTART = 81  # its exit status after it has made a new profile
_ENVIRONMENT = {"SAL_USE_VCLPLUGIN": "svp", "MAX_CONCURRENCY": "1", "TZ": "Asia/Ho_Chi_Minh"}
_SETTINGS: dict[str, dict[str, object]] = {
    "Office.Common/Security/Scripting": {
        "DisableMacrosExecution": True,
        "MacroSecurityLevel": 3,
        "DisableActiveContent": True,
        "BlockUntrustedRefererLinks": True,
    },
    "Office.Common/Misc": {"UseLocking": False, "UseOpenCL": False},
    "Office.Writer/Content/Update": {"Link": 2},  # never
    "Office.Calc/Content/Update": {"Link": 1},  # never
    "Office.Calc/Formula/Load": {"OOXMLRecalcMode": 1, "ODFRecalcMode": 1},  # never
    "Setup/L10N": {"ooSetupSystemLocale": "vi-VN"},  # 1.234,5 and 31/12/2026
}


def find_program(kind: Kind = "text") -> Path | None:
    """Returns the path of `soffice.bin`, not its launcher, if it can read this kind of file."""
    script = shutil.which("soffice") or shutil.which("libreoffice")
    if script is None:
        return None
    folder = Path(script).resolve().parent
    complete = all(
        is_file(folder / file)
        for file in ("soffice.bin", f"../share/registry/{_MODULES[kind]}.xcd")
    )
    return folder / "soffice.bin" if complete else None


def has_math() -> bool:
    """Whether LibreOffice Math is installed. Without it, equations vanish from the pages."""
    program = find_program()
    return program is not None and is_file(program.parents[1] / "share/registry/math.xcd")


async def convert_file(
    program: Path, source: Path, reader: str, target: str, limits: Limits
) -> Path | None:
    """Converts `source` to `target` (suffix[:filter]). Returns the new file, or None."""
    folder = source.parent
    settings = folder / "profile/user/registrymodifications.xcu"
    if not exists(settings):
        settings.parent.mkdir(parents=True)
        settings.write_text(_registry(), "utf-8")
    command = [
        str(program),
        f"-env:UserInstallation={(folder / 'profile').as_uri()}",
        "-env:OSL_SOCKET_PATH=.",
        *("--headless", "--norestore", "--nolockcheck", f"--infilter={reader}"),
        *("--convert-to", target, source.name),
    ]
    readable = (program.parents[1], *_SHARED)
    job = Job(command, limits, b"", folder, readable, env=_ENVIRONMENT, isolation="required")
    for _ in range(2):
        status = (await run(job)).status
        if status != _RESTART:
            break
    output = source.with_suffix("." + target.partition(":")[0])
    return output if status == 0 and is_file(output) else None


def pdf_target(kind: Kind, pages: int) -> str:
    """Returns LibreOffice's PDF export filter: a page limit, no forms, bookmarks or notes."""
    off = ("ExportFormFields", "ExportBookmarks", "ExportNotes", "ExportHiddenSlides")
    options = {name: {"type": "boolean", "value": "false"} for name in off}
    options["IsSkipEmptyPages"] = {"type": "boolean", "value": "true"}
    options["PageRange"] = {"type": "string", "value": f"1-{pages}"}
    return f"pdf:{_MODULES[kind]}_pdf_Export:{json.dumps(options)}"


def _registry() -> str:
    items = "".join(
        f'<item oor:path="/org.openoffice.{path}"><prop oor:name="{name}" oor:op="fuse">'
        f"<value>{str(value).lower() if isinstance(value, bool) else value}</value></prop></item>"
        for path, values in _SETTINGS.items()
        for name, value in values.items()
    )
    return f'<oor:items xmlns:oor="http://openoffice.org/2001/registry">{items}</oor:items>'

"""HTTP responses for documents and ZIP files."""

from pathlib import Path

from starlette.background import BackgroundTask
from starlette.responses import FileResponse, Response

TYPES = {
    "json": "application/json",
    "html": "text/html; charset=utf-8",
    "pdf": "application/pdf",
    "jsonl": "application/x-ndjson",
    "txt": "text/plain; charset=utf-8",
}


def zip_response(path: Path, session_id: str) -> Response:
    """An export, whose file is removed once it has gone out."""
    return FileResponse(
        path,
        media_type="application/zip",
        filename=f"{session_id}.zip",
        headers={"Cache-Control": "no-store"},
        background=BackgroundTask(path.unlink, missing_ok=True),
    )


def file_response(name: str, data: bytes) -> Response:
    """One of our documents, shown in the browser; nothing in it may run or load anything."""
    form = name.rpartition(".")[2]
    headers = {"Content-Disposition": f'inline; filename="{name}"', "Cache-Control": "no-store"}
    return Response(data, headers=headers, media_type=TYPES[form])

"""The status of the background jobs, for the administrator's page and for Prometheus."""

from collections.abc import Sequence
from datetime import datetime

from server.base.texts import catalogue, say
from server.ops.models import BackgroundJob
from server.store.tables.ops import JobStatus

_ERROR_TEXTS = {"AppUnavailable": "app", "BlobMissing": "file"}  # else the code is the text's key


def describe_job(status: JobStatus) -> BackgroundJob:
    return BackgroundJob(
        name=status.name,
        title=catalogue().get(f"jobs.{status.name}", status.name),  # a job of another release
        due_at=status.due_at,
        last_success_at=status.last_success_at,
        last_error_at=status.last_error_at,
        last_error=_describe_error(status.last_error) if status.last_error else "",
        failures=status.failures,
    )


def _describe_error(code: str) -> str:
    known = catalogue().get(f"job_error.{_ERROR_TEXTS.get(code, code)}")
    return known or say("job_error.other", code=code)


def job_gauges(statuses: Sequence[JobStatus]) -> dict[str, tuple[str, dict[str, float]]]:
    """Returns the jobs' Prometheus gauges as help text and value by job. A missing time is 0."""
    return {
        "job_due_timestamp_seconds": (
            "When the job runs next, unless a change wakes it earlier.",
            {job.name: _seconds(job.due_at) for job in statuses},
        ),
        "job_last_success_timestamp_seconds": (
            "When the job last ran without an error.",
            {job.name: _seconds(job.last_success_at) for job in statuses},
        ),
        "job_last_error_timestamp_seconds": (
            "When the job last failed.",
            {job.name: _seconds(job.last_error_at) for job in statuses},
        ),
        "job_failures": (
            "Failures of the job since its last success.",
            {job.name: job.failures for job in statuses},
        ),
    }


def _seconds(time: datetime | None) -> float:
    return time.timestamp() if time else 0

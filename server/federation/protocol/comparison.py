"""Request and response with which two installations find the records that either lacks."""

from typing import Annotated

from pydantic import Field

from server.base.model import Model

PATH = "/api/peer/comparisons"
PAGE = 200  # subjects that one side adds to a comparison

Subject = Annotated[str, Field(pattern=r"^[A-Za-z0-9_-]{1,64}$")]
Item = Annotated[str, Field(max_length=200)]
Number = Annotated[int, Field(ge=0, lt=2**53)]


class ComparisonRequest(Model):
    sequence: Number  # from the last answer; 0 begins a comparison of everything
    subjects: list[Subject] = Field(max_length=2 * PAGE)
    compared: dict[Subject, Number] = Field(max_length=PAGE)  # `changed` of the last answer
    archive: bool = False  # the committee also takes its next page of the subjects that it creates


class ComparisonAnswer(Model):
    sequence: Number  # 0: the request's was not the expected one, so one side was restored
    changed: dict[Subject, Number] = Field(default={}, max_length=PAGE)  # each with its stamp
    page: list[Subject] = Field(default=[], max_length=PAGE)  # for `archive`
    # By replica and subject: the items of these subjects and of the requested ones.
    held: dict[str, dict[Subject, list[Item]]] = Field(default={})

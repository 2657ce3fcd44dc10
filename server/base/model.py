"""The pydantic base class of every request and response model."""

from typing import Self

from pydantic import BaseModel, ConfigDict

from server.base.interface_text import InterfaceText


class Model(BaseModel):
    """The base of API models: immutable, and rejects unknown fields."""

    model_config = ConfigDict(
        frozen=True, extra="forbid", hide_input_in_errors=True, populate_by_name=True
    )

    @classmethod
    def from_row(cls, row: object, /, **others: object) -> Self:
        """Builds the model from a row's attributes; `others` add or override fields."""
        values = {name: getattr(row, name) for name in cls.model_fields if hasattr(row, name)}
        return cls.model_validate(values | others)


class Done(Model):
    """The answer of an act that has nothing to return."""

    done: bool = True


class Problem(Model):
    """Every refusal and error: a stable code, and a sentence for the reader."""

    code: str
    message: InterfaceText
    params: dict[str, InterfaceText | int | None] = {}

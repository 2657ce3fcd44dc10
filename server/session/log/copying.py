"""A faster `dataclasses.replace`, for the large dataclasses that the fold copies at every entry."""

import dataclasses
from typing import TYPE_CHECKING

if TYPE_CHECKING:  # the type checker knows the fields only through the original
    from dataclasses import replace as replace
else:

    def replace(instance, /, **changes):
        """Copies a dataclass without slots directly, so its `__init__` must only assign."""
        values = getattr(instance, "__dict__", None)
        if values is None or not changes.keys() <= values.keys():
            return dataclasses.replace(instance, **changes)
        copy = object.__new__(type(instance))
        object.__setattr__(copy, "__dict__", values | changes)
        return copy

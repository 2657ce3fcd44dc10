"""An installation with an administrator, a cell, its secretary and two members."""

from tests.support.village import village

__all__ = ["village"]

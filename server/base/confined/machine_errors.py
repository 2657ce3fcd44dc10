"""Tells a decoder's errors that the machine caused from those that its input caused."""

import errno

from server.base.error_causes import causes

_ERRNOS = {
    *(errno.EACCES, errno.EPERM, errno.ENOENT, errno.EIO, errno.EROFS, errno.ENOSYS),
    *(errno.ENOSPC, errno.EDQUOT, errno.ENFILE),
}


def machine_error(error: BaseException | None) -> BaseException | None:
    """Returns the machine's error among an exception's causes, if there is one."""
    return next(filter(_is_of_machine, reversed(causes(error))), None)


def _is_of_machine(error: BaseException) -> bool:
    kind = type(error)
    if isinstance(error, OSError):  # PyAV reports damaged media with its own subclasses
        return kind.__module__ == "builtins" and error.errno in _ERRNOS
    return isinstance(error, ImportError) or kind.__name__ == "ZoneInfoNotFoundError"

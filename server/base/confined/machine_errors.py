"""Tells a decoder's errors that the machine caused from those that its input caused."""

import errno

_ERRNOS = {
    *(errno.EACCES, errno.EPERM, errno.ENOENT, errno.EIO, errno.EROFS, errno.ENOSYS),
    *(errno.ENOSPC, errno.EDQUOT, errno.ENFILE),
}


def machine_error(error: BaseException | None) -> BaseException | None:
    """Returns the machine's error among an exception's causes, if there is one."""
    seen: list[BaseException] = []
    while error is not None and error not in seen:
        kind = type(error)
        # PyAV reports damaged media with its own subclasses of OSError.
        if isinstance(error, OSError) and kind.__module__ == "builtins" and error.errno in _ERRNOS:
            return error
        if isinstance(error, ImportError) or kind.__name__ == "ZoneInfoNotFoundError":
            return error
        seen.append(error)
        error = error.__cause__ or error.__context__
    return None

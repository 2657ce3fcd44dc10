"""Lists the causes of an exception. Confined processes use it too, so it imports nothing."""


def causes(error: BaseException | None) -> list[BaseException]:
    """Returns an exception's chain of causes, the deepest first."""
    chain: list[BaseException] = []
    while error is not None and error not in chain:
        chain.insert(0, error)
        if isinstance(error, BaseExceptionGroup):  # one for each address of a name
            error = error.exceptions[0]
        else:
            error = error.__cause__ or error.__context__
    return chain


def error_text(error: BaseException) -> str:
    """Returns the same words as `str(error)`, but keeps a catalogue's sentence translatable."""
    words = str(error)
    return next((arg for arg in error.args if isinstance(arg, str) and arg == words), words)

"""Builds installations, people and sessions for tests. It imports nothing else from `tests`."""

import sys

# Benchmarks and child processes use this package without pytest, and should not import it.
if pytest := sys.modules.get("pytest"):
    import pkgutil

    pytest.register_assert_rewrite(
        *(m.name for m in pkgutil.iter_modules(__path__, f"{__name__}."))
    )

"""Each module is a fuzz target with two functions.

`seeds()` returns valid inputs, written by our own code. `run(data)` returns whether the input was
accepted, and raises only if the code under test has a fault.
"""

import pkgutil

NAMES = [module.name for module in pkgutil.iter_modules(__path__)]

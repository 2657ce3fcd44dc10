"""A pytest plugin that tries each mutant in a forked process, on the tests that reach it."""

import ast
import builtins
import multiprocessing
import os
import resource
import sys
import time
from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from importlib.machinery import SourceFileLoader
from importlib.util import spec_from_file_location
from itertools import zip_longest
from multiprocessing.connection import wait
from pathlib import Path

import pytest
from _pytest.runner import runtestprotocol

from tests.mutants.mutations import SWITCH, with_switches

PROCESSES = len(os.sched_getaffinity(0))
MEMORY = 8 * 1024**3  # bytes: a mutant may loop and allocate for ever


class Trials:
    """`outcomes` gives each mutant as "caught", "survived" or "not reached"."""

    def __init__(self, names: Sequence[str], seconds: float, folder: Path) -> None:
        self.outcomes = dict.fromkeys(names, "not reached")
        self._seconds, self._folder = seconds, folder
        self._files = {name.partition(" ")[0] for name in names}
        self._active, self._reached = "", set()
        setattr(builtins, SWITCH, self._is_on)
        sys.meta_path.insert(0, self)

    def _is_on(self, name: str) -> bool:
        self._reached.add(name)
        return name == self._active

    def find_spec(self, module: str, *_):
        """Imports the mutated modules with their switches. No file is changed."""
        file = Path(module.replace(".", "/") + ".py")
        if str(file) not in self._files:
            return None
        tree = with_switches(str(file), ast.parse(file.read_bytes()), self.outcomes)
        loader = SourceFileLoader(module, str(file.resolve()))
        loader.get_code = lambda _: compile(tree, loader.path, "exec")
        return spec_from_file_location(module, loader.path, loader=loader)

    def pytest_runtestloop(self, session: pytest.Session) -> bool:
        if session.testsfailed:
            pytest.exit("the tests cannot be collected", 2)
        self._items = {item.nodeid: item for item in session.items}
        files = sorted({item.path for item in session.items})
        shares = [files[start::PROCESSES] for start in range(PROCESSES)]
        # Seconds and test, by mutant and test file.
        self._tests = defaultdict(lambda: defaultdict(list))
        for _, results in self._forked(session, self._unmutated, shares):
            for test, passed, seconds, reached in results:
                if not passed:
                    pytest.exit(f"{test} fails without a mutant", 2)
                for name in reached:
                    self._tests[name][self._items[test].path].append((seconds, test))
        for name, survived in self._forked(session, self._survives, list(self._tests)):
            self.outcomes[name] = "survived" if survived else "caught"
            print("S" if survived else ".", end="", flush=True)
        return True

    def _unmutated(self, files: list[Path]) -> list[tuple]:
        return list(self._run([item for item in self._items.values() if item.path in files]))

    def _survives(self, name: str) -> bool:
        """Runs the module's own tests, then the cheapest files, until one fails or time is up."""
        self._active = name
        resource.setrlimit(resource.RLIMIT_DATA, (MEMORY, MEMORY))
        resource.setrlimit(resource.RLIMIT_CPU, (int(self._seconds) + 120,) * 2)
        own, tests = "test_" + Path(name.partition(" ")[0]).name, self._tests[name]
        files = sorted(tests, key=lambda file: (file.name != own, sum(s for s, _ in tests[file])))
        items = [self._items[test] for file in files for _, test in tests[file]]
        for _, passed, _, _ in self._run(items):
            if not passed or time.process_time() > self._seconds:
                return passed
        return True

    def _run(self, items: list[pytest.Item]) -> Iterator[tuple]:
        for item, following in zip_longest(items, items[1:]):
            self._reached, began = set(), time.monotonic()
            passed = not any(report.failed for report in runtestprotocol(item, False, following))
            yield item.nodeid, passed, time.monotonic() - began, self._reached

    def _forked(self, session: pytest.Session, work: Callable, arguments: list) -> Iterator[tuple]:
        """Yields each argument with the result of its own process, or None if that died."""

        def child(argument, sender) -> None:
            session.config._tmp_path_factory._given_basetemp = self._folder / str(os.getpid())
            sender.send(work(argument))

        context, running = multiprocessing.get_context("fork"), {}
        while arguments or running:
            while arguments and len(running) < PROCESSES:
                argument, (receiver, sender) = arguments.pop(), context.Pipe(duplex=False)
                process = context.Process(target=child, args=(argument, sender), daemon=True)
                with sender:
                    process.start()
                running[receiver] = argument, process
            for receiver in wait(running):
                argument, process = running.pop(receiver)
                try:
                    result = receiver.recv()
                except EOFError:
                    result = None
                process.kill()  # its fixtures may have left threads
                yield argument, result

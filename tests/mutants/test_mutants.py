"""The mutation runner, on a module whose gaps are known."""

import json
import os
import subprocess
import sys

LAW = "def adopted(votes, needed): return votes >= needed and needed\ndef unused(): return True"
TEST = "import law\ndef test(): assert law.adopted(3, 2) and not law.adopted(1, 2)"
RUN = """
import ast, json, pathlib, pytest
from tests.mutants import mutations, plugin

names = [m.name for m in mutations.mutants_of("law.py", ast.parse(open("law.py").read()))]
pytest.main(["-qq"], [trials := plugin.Trials(names, 60, pathlib.Path())])
pathlib.Path("outcomes").write_text(json.dumps(trials.outcomes))
"""


def test_mutants_are_caught_survive_or_are_not_reached(tmp_path):
    (tmp_path / "law.py").write_text(LAW)
    (tmp_path / "test_law.py").write_text(TEST)
    env = os.environ | {"PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    subprocess.run([sys.executable, "-c", RUN], cwd=tmp_path, env=env, check=True)
    assert json.loads((tmp_path / "outcomes").read_text()) == {
        "law.py adopted: votes >= needed and needed -> needed": "caught",
        "law.py adopted: votes >= needed and needed -> votes >= needed": "survived",
        "law.py adopted: votes >= needed -> votes > needed": "survived",
        "law.py unused: True -> False": "not reached",
    }
    assert (tmp_path / "law.py").read_text() == LAW

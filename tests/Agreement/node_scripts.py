"""Starts the scripts in the folder `node`, which use the vendors' client libraries."""

import json
import subprocess
from pathlib import Path
from typing import IO

NODE_FOLDER = Path(__file__).resolve().parent / "node"


def start_script(script: str, script_input: object, folder: Path) -> IO[str]:
    """Starts a script in a working folder, and returns its output. The last line is its outcome as JSON."""
    command = ["node", str(NODE_FOLDER / script), json.dumps(script_input)]
    process = subprocess.Popen(command, cwd=folder, stdout=subprocess.PIPE, text=True)
    assert process.stdout is not None
    return process.stdout


def read_line(output: IO[str]) -> str:
    line = output.readline()
    if not line:
        raise RuntimeError("the Node.js script ended early: see its error above")
    return line

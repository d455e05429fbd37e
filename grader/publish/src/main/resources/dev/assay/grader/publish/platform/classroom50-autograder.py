"""Practice for @lab.id@: runs the public tests.

Classroom 50 runs this in the student's repository, with the checkout as the working directory. Students can read this
folder, so it contains no hidden tests. The real grade is computed by the instructor.
"""

import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
GRADED, NOT_GRADABLE = 0, 3

with tempfile.TemporaryDirectory() as out:
    command = ["sh", str(HERE / "assay" / "assay"), "grade", "--public", "@lab.id@", "."]
    command += ["--formats", "classroom50", "--out", out]
    status = subprocess.run(command, env={**os.environ, "ASSAY_ONCE": "yes"}, check=False).returncode
    if status not in (GRADED, NOT_GRADABLE):
        sys.exit(f"assay: internal error (exit code {status}); this submission was not graded")
    shutil.copyfile(Path(out) / "classroom50-result.json", "result.json")

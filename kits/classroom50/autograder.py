"""Classroom 50 runs this file, which calls clusterwright to do the grading.

If the submission was graded, pass or fail, this writes result.json to the
current folder and exits with 0. Otherwise it exits with 1 and writes no result,
which Classroom 50 treats as the grader's fault rather than the learner's.
"""
import os
import shutil
import subprocess
import sys
import tempfile

# The argument for `npm install`: the URL of the grader's .tgz or repository.
PACKAGE = os.environ.get("CLUSTERWRIGHT", "")
# The assignment's exercises, such as "first-loop,node-taint". If empty, every
# submitted exercise is graded.
EXERCISES = ""


def runner(folder):
    """Installs the grader where the learner's files cannot affect it."""
    found = shutil.which("clusterwright")
    if found is None:
        if not PACKAGE:
            sys.exit("autograder.py: PACKAGE has to say where the grader is")
        subprocess.run(
            ["npm", "install", "--prefix", folder, "--no-audit", "--no-fund",
             "--allow-git=all", "--allow-remote=all", PACKAGE],
            cwd=folder, check=True,
        )
        found = os.path.join(folder, "node_modules", ".bin", "clusterwright")
    return found


def main():
    with tempfile.TemporaryDirectory() as folder:
        graded = os.path.join(folder, "graded")
        command = [
            runner(folder), "grade", ".", "--here",
            "--reporter", "list,classroom50", "--out", graded,
        ]
        if EXERCISES:
            command += ["--exercise", EXERCISES]
        code = subprocess.run(command, check=False).returncode
        result = os.path.join(graded, "result.json")
        if code > 1 or not os.path.exists(result):
            return 1
        shutil.copyfile(result, "result.json.new")
        os.replace("result.json.new", "result.json")
        return 0


if __name__ == "__main__":
    sys.exit(main())

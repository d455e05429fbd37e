#!/bin/sh
# PrairieLearn runs this in a fresh container for every submission. Which lab it is stands in tests/lab.
# GRADE_ROOT is where the platform's folders lie; only a trial elsewhere sets it.
root=${GRADE_ROOT:-/grade}
program=$root/serverFilesCourse/assay
results=$root/results/results.json

scratch=$(mktemp -d) || exit 1
trap 'rm -rf "$scratch"' EXIT
mkdir -p "$root/results"

# Stays if there is no verdict: the submission is then not gradable, which costs no attempt.
cp "$program/unfinished.json" "$results"

set -- grade "$(cat "$root/tests/lab")" "$root/student/submission.zip" --formats prairielearn --out "$scratch"@options@
if [ -f "$root/tests/overrides.json" ]; then
    set -- "$@" --overrides "$root/tests/overrides.json"
fi
if [ -f "$program/course.key" ]; then
    # Everybody in this container can read it there; Assay takes a key only from a file that is ours alone.
    (umask 077 && cat "$program/course.key" > "$scratch/course.key")
    set -- "$@" --course-key "$scratch/course.key"
fi
chmod +x "$program/assay"
ASSAY_ONCE=yes "$program/assay" "$@"
status=$?

case $status in
    0 | 3) cp "$scratch/prairielearn-results.json" "$results.new" && mv "$results.new" "$results" ;;
    *) echo "assay: internal error (exit code $status); this submission was not graded" >&2 ;;
esac

#!/bin/sh
# Gradescope runs this once, as root, when it builds the image that all submissions are graded in. Nothing is installed and
# nothing is fetched. The untouched skeleton is graded, which makes what every later start needs; if that fails, the image
# does not build, and the log says why.
set -eu
source=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd -P)
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

# Student code runs as a user of its own, who has to reach Java and the jars, and nothing else of ours.
chmod -R go+rX "$source/assay"
if [ -f "$source/assay/course.key" ]; then chmod 600 "$source/assay/course.key"; fi
set --
if @single.use@; then
    # Without Landlock, only file permissions protect the hidden tests and the program.
    chmod -R go-w "$source"
    find "$source/assay/labs" -type f ! -name libraries.jar ! -name checkstyle.jar -exec chmod go-rwx {} +
    set -- --single-use-container
fi

# Without this archive Java starts slower, and no worse.
"$source/assay/jdk/bin/java" -Xshare:dump > "$scratch/shared.log" 2>&1 || cat "$scratch/shared.log"
ASSAY_CACHES=wait "$source/assay/assay" grade @lab.id@ "$source/skeleton" --formats gradescope --out "$scratch" "$@"
test -s "$scratch/gradescope-results.json"
echo "@lab.id@: this image can grade."

#!/bin/sh
# Copies the grade database between class.db and the branch "database" of this repository.
#   ./database pull    replaces class.db with the saved one
#   ./database push    saves class.db, unless another copy has been saved since the last pull
# Run it only while no Assay command is using class.db.
set -eu
cd "$(dirname "$0")"
branch=refs/heads/database
pulled=refs/assay/database
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

remote() { git -c credential.helper= -c 'credential.helper=!gh auth git-credential' "$@"; }

# Prints the id of a tree with the database in parts, because GitHub refuses files over 100 MB.
# After a crash, the latest changes are in class.db-wal.
snapshot() {
    for file in class.db class.db-wal; do
        if [ -s "$file" ]; then split -b 40m "$file" "$work/$file."; fi
    done
    for part in "$work"/class.db*; do
        id=$(git hash-object -w --no-filters "$part")
        printf '100644 blob %s\t%s\n' "$id" "${part##*/}"
    done > "$work/tree"
    git mktree < "$work/tree"
}

last=$(git rev-parse -q --verify "$pulled" || true)
case ${1-} in
    pull)
        # A failed request stops the script, so it is never mistaken for a missing branch.
        found=$(remote ls-remote origin "$branch")
        [ -n "$found" ] || exit 0
        remote fetch -q --no-tags origin "$branch"
        for part in $(git ls-tree --name-only FETCH_HEAD); do
            git cat-file blob "FETCH_HEAD:$part" >> "$work/${part%.*}"
        done
        for file in class.db class.db-wal class.db-shm; do
            rm -f "previous-$file"
            if [ -f "$file" ]; then mv "$file" "previous-$file"; fi
        done
        mv "$work"/class.db* .
        git update-ref "$pulled" FETCH_HEAD
        ;;
    push)
        # There is no file if the grades are in PostgreSQL.
        [ -s class.db ] || exit 0
        tree=$(snapshot)
        if [ -n "$last" ] && [ "$tree" = "$(git rev-parse "$last^{tree}")" ]; then exit 0; fi
        # Without a parent, so that the repository does not grow with every run.
        commit=$(git -c user.name=Assay -c user.email=assay@example.invalid commit-tree -m 'Save the grade database' "$tree")
        remote push -q "--force-with-lease=$branch:$last" origin "$commit:$branch" || {
            echo "class.db was not saved. If another copy was saved first, run ./database pull and repeat your changes." >&2
            exit 1
        }
        git update-ref "$pulled" "$commit"
        ;;
    *)
        echo "usage: ./database pull|push" >&2
        exit 2
        ;;
esac

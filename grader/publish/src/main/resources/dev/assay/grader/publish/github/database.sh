#!/bin/sh
# Copies the grade database between class.db and the branch "database" of this repository.
#   ./database pull          replaces class.db with the saved one
#   ./database push          saves class.db, unless another copy has been saved since the last pull
#   ./database restore FILE  replaces the saved database with a backup
# Run it only while no Assay command is using class.db.
set -eu
case ${2-} in /* | '') backup=${2-} ;; *) backup=$PWD/$2 ;; esac
cd "$(dirname "$0")"
branch=refs/heads/database
# This tag tells a lost database from one that does not exist yet.
marker=refs/tags/grading-started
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

commit() { git -c user.name=Assay -c user.email=assay@example.invalid commit-tree -m "$1" "$2"; }
check() { sh assay/bin/assay class check "$@" > /dev/null; }
fail() { echo "$*" >&2; exit 1; }

# A failed request stops the script, so it is never mistaken for a missing branch.
look() {
    refs=$(remote ls-remote origin "$branch" "$marker")
    saved=$(echo "$refs" | awk -v ref="$branch" '$2 == ref { print $1 }')
    started=$(echo "$refs" | awk -v ref="$marker" '$2 == ref { print $1 }')
    last=$(git rev-parse -q --verify "$pulled" || true)
}

lost() {
    fail "The grade database is missing: the branch \"database\" is gone, or ASSAY_STORE is no longer set." \
        "Restore it with ./database restore FILE, where FILE is a backup, or class.db from a clone that has pulled it." \
        "To start again instead, run: git push origin :$marker"
}

# Makes the files in a folder the database, and keeps the old one as previous-class.db.
install() {
    for file in class.db class.db-wal class.db-shm; do
        rm -f "previous-$file"
        if [ -f "$file" ]; then mv "$file" "previous-$file"; fi
    done
    mv "$1"/class.db* .
    # The saved database is the course's, even if this clone has used another.
    rm -f .assay-databases
}

load() {
    remote fetch -q --no-tags origin "$branch"
    mkdir "$work/saved"
    for part in $(git ls-tree --name-only FETCH_HEAD); do
        git cat-file blob "FETCH_HEAD:$part" >> "$work/saved/${part%.*}"
    done
    if [ -s "$work/saved/class.db" ]; then install "$work/saved"; elif [ -z "$backup" ]; then lost; fi
    git update-ref "$pulled" FETCH_HEAD
}

# Saves class.db if the branch is at this commit, or is missing and the argument is empty.
save() {
    tree=$(snapshot)
    if [ -n "$1" ] && [ "$tree" = "$(git rev-parse "$1^{tree}")" ]; then return; fi
    # Without a parent, so that the repository does not grow with every run.
    new=$(commit 'Save the grade database' "$tree")
    remote push -q "--force-with-lease=$branch:$1" origin "$new:$branch" ||
        fail "class.db was not saved. If another copy was saved first, run ./database pull and repeat your changes."
    git update-ref "$pulled" "$new"
}

mark() {
    [ -z "$started" ] || return 0
    empty=$(commit 'Grading has started' "$(git mktree < /dev/null)")
    remote push -q origin "$empty:$marker"
}

case ${1-}:$# in
    pull:1)
        look
        if [ -n "$saved" ]; then
            load
        elif [ -n "$started$last" ] && [ -z "${ASSAY_STORE-}" ]; then
            lost
        fi
        if [ -n "$started" ] && [ -n "${ASSAY_STORE-}" ]; then
            check || fail "The database in ASSAY_STORE cannot be used. If it is lost, restore it on its server." \
                "To start again instead, run: git push origin :$marker"
        fi
        ;;
    push:1)
        # There is no file if the grades are in PostgreSQL.
        [ -s class.db ] || [ -n "${ASSAY_STORE-}" ] || exit 0
        look
        if [ -s class.db ]; then
            # A file that was never pulled is probably a new, empty database.
            if [ -z "$saved$last" ] && [ -n "$started" ]; then lost; fi
            check --store class.db || fail "class.db did not pass the check, so it was not saved."
            save "${saved:+$last}"
        elif [ -z "$started" ]; then
            check
        fi
        mark
        ;;
    restore:2)
        [ -f "$backup" ] || fail "$2 is not a file, so nothing was restored."
        mkdir "$work/backup"
        cp "$backup" "$work/backup/class.db"
        if [ -s "$backup-wal" ]; then cp "$backup-wal" "$work/backup/class.db-wal"; fi
        if ! finding=$(check --store "$work/backup/class.db" 2>&1); then
            echo "${finding%% Restore it *}" >&2
            fail "$2 is damaged, incomplete or not a grade database, or could not be checked, so nothing was restored."
        fi
        look
        if [ -n "$saved" ]; then load; fi
        install "$work/backup"
        if [ -f previous-class.db ]; then
            kept=previous-class.db.$(date +%Y%m%d-%H%M%S)
            mv previous-class.db "$kept"
            if [ -f previous-class.db-wal ]; then mv previous-class.db-wal "$kept-wal"; fi
            echo "The replaced database is in $kept."
        fi
        save "$saved"
        mark
        echo "Restored the grade database from $2. The next run reads the newer pushes again."
        ;;
    *)
        echo "usage: ./database pull | push | restore FILE" >&2
        exit 2
        ;;
esac

-- What a class store holds. Read by SQLite and by PostgreSQL. Times are milliseconds since 1970, -1 where nobody knows.
-- Every statement must be repeatable, because the conversion of an older database runs this file to add what is missing.
-- PostgreSQL limits a key to 2,704 bytes, so no key may contain text of unbounded length. See Identifier.bounded.

create table if not exists assay_store (version integer not null);

-- Sources as they were graded, so that a grade can be made again when the student's folder is long gone.
create table if not exists submission (
    digest text primary key,
    sources bytea not null);

-- Grades by what they depend on. Two rows that differ in score_digest alone should not exist; if they do, both are kept.
create table if not exists grade (
    submission text not null,
    lab_digest text not null,
    grader text not null,
    jdk text not null,
    score_digest text not null,
    score_json bytea not null,
    millis bigint not null,
    fuel bigint not null,
    primary key (submission, lab_digest, grader, jdk, score_digest));

-- How failures came about, in a few words, so that those of a class can be put side by side.
create table if not exists failure (
    submission text not null,
    lab_digest text not null,
    grader text not null,
    jdk text not null,
    test text not null,
    chain text not null,
    primary key (submission, lab_digest, grader, jdk, test));

-- Recordings of failures that students may see, a zip with a trace file for each test, as their reports show them.
create table if not exists recordings (
    submission text not null,
    lab_digest text not null,
    grader text not null,
    jdk text not null,
    traces bytea not null,
    primary key (submission, lab_digest, grader, jdk));

create table if not exists student (
    id text primary key,
    name text not null,
    email text not null);

-- Who has handed in what and when, and the grade that counts for it now.
create table if not exists handin (
    lab text not null,
    student text not null,
    submission text not null,
    submitted_at bigint not null,
    lab_digest text not null,
    grader text not null,
    jdk text not null,
    score_digest text not null,
    primary key (lab, student, submission, submitted_at));

-- What of a student's submissions for a lab came last, where nobody knows times.
create table if not exists latest (
    lab text not null,
    student text not null,
    submission text not null,
    primary key (lab, student));

-- What instructors have decided about points, in hundredths: of a test, or of all where test is empty; -1 where the
-- computed ones count again. The conversion copies these rows into the table action, and nothing else reads them.
create table if not exists correction (
    lab text not null,
    student text not null,
    submission text not null,
    test text not null,
    points integer not null,
    reason text not null,
    corrected_at bigint not null,
    primary key (lab, student, corrected_at));

-- Which submissions for a lab look alike, as the last comparison found; a record Similarity as JSON.
create table if not exists similarity (
    lab text primary key,
    result text not null);

-- In handin, latest and correction, "student" is the key of an account. The table student has the accounts that were
-- stored without a run.

-- One reading of a download, roster or class list. The lab of a class list is empty.
create table if not exists run (
    id bigint primary key,
    lab text not null,
    source text not null,
    zone text not null,
    started_at bigint not null,
    finished integer not null);

-- What a run says about an account; see Fact. A run may inherit facts and deliveries from an earlier
-- one; see RunContents. Three further kinds say how, and being here, the checksum and erasure cover them:
--   BASE     the number of that run
--   DROPPED  a kind of fact that this account does not inherit
--   COPIED   a range of inherited deliveries: the first and last ordinal, and how far ordinals and lines have moved
create table if not exists fact (
    run bigint not null,
    account text not null,
    kind text not null,
    value text not null);
create index if not exists fact_by_run on fact (run);

-- The submissions of a run. replaced_by is the later run that corrected the row, or 0.
create table if not exists delivery (
    run bigint not null,
    account text not null,
    submission text not null,
    submitted_at bigint not null,
    origin text not null,
    sequence bigint not null,
    replaced_by bigint not null,
    primary key (run, account, submission, submitted_at));
create index if not exists delivery_by_correction on delivery (replaced_by) where replaced_by > 0;

-- Staff's decisions and marks, and students' regrade requests, append-only; see DecisionColumns.
create table if not exists action (
    id bigint primary key,
    recorded_at bigint not null,
    kind text not null,
    lab text not null,
    account text not null,
    subject text not null,
    submitted_at bigint not null,
    value text not null,
    reason text not null);

-- Settings that later commands must agree with. The lab of a setting of the whole course is empty.
create table if not exists setting (
    lab text not null,
    name text not null,
    value text not null,
    primary key (lab, name));

-- The versions of the course file and of the files in its fields; see Revision.
create table if not exists revision (
    id bigint primary key,
    lab text not null,
    role text not null,
    digest text not null,
    recorded_at bigint not null,
    is_old_copy integer not null,
    content text not null);

-- More columns of run and of delivery; see Source and Reading.
create table if not exists run_source (
    run bigint primary key,
    role text not null,
    revision bigint not null,
    files text not null,
    worksheet text not null,
    options text not null);

create table if not exists delivery_place (
    run bigint not null,
    account text not null,
    submission text not null,
    submitted_at bigint not null,
    ordinal integer not null,
    line bigint not null,
    primary key (run, account, submission, submitted_at));

-- The final grades that the last update printed, as JSON; see GradeChanges. No grade is computed from them.
create table if not exists reported_grade (
    lab text not null,
    student text not null,
    grade text not null);

-- The students' repositories on GitHub and the pushes to them; see Pushes.
create table if not exists github_repository (
    lab text not null,
    id bigint not null,
    account text not null,
    read_version text not null,
    failure text not null,
    primary key (lab, id));

create table if not exists github_push (
    lab text not null,
    repository bigint not null,
    account text not null,
    commit_id text not null,
    pushed_at bigint not null,
    sequence integer not null,
    submission text not null,
    posted text not null,
    is_recorded integer not null,
    primary key (lab, repository, commit_id, pushed_at));

-- Who made a push, and the other branches of a repository.
create table if not exists github_pusher (
    lab text not null,
    repository bigint not null,
    account text not null,
    commit_id text not null,
    pushed_at bigint not null,
    pusher text not null,
    primary key (lab, repository, commit_id, pushed_at));

create table if not exists github_branch (
    lab text not null,
    repository bigint not null,
    account text not null,
    name text not null,
    commit_id text not null,
    submission text not null,
    pushed_at bigint not null,
    is_deleted integer not null,
    is_posted integer not null,
    primary key (lab, repository, name));

-- A zip of the uploaded files that were not graded, but may have the student's work.
create table if not exists left_out (
    account text not null,
    digest text not null,
    files bytea not null,
    primary key (account, digest));

-- The scores that a regrade has replaced with one that has lost points, numbered from 1 for each submission.
create table if not exists lowered_score (
    lab text not null,
    submission text not null,
    number integer not null,
    score_digest text not null,
    primary key (lab, submission, number));

-- Whose score each row of lowered_score was. A score without a row here concerns everyone with those sources.
create table if not exists lowered_account (
    lab text not null,
    submission text not null,
    number integer not null,
    account text not null,
    primary key (lab, submission, number));

-- Each changed grade that was released, as the JSON of a Release.
create table if not exists released_grade (
    lab text not null,
    account text not null,
    number integer not null,
    grade text not null,
    primary key (lab, account, number));

-- The user account that appended actions, a revision or a run. The id is the first of the rows.
create table if not exists author (
    appended_to text not null,
    id bigint not null,
    name text not null,
    primary key (appended_to, id));

-- The SHA-256 of each secret that gives access to the course's server. The kind is a Credential.Kind, expires_at is -1 for
-- never, and spent_by is the digest of the session that a link which works once has opened.
create table if not exists credential (
    digest text primary key,
    kind text not null,
    account text not null,
    label text not null,
    created_at bigint not null,
    expires_at bigint not null,
    spent_by text not null);

create index if not exists credential_by_account on credential (account);

-- The account of each user of an OpenID Connect provider. The issuer and the subject are stored as their SHA-256.
create table if not exists identity (
    issuer text not null,
    subject text not null,
    account text not null,
    primary key (issuer, subject),
    unique (issuer, account));

-- The sources whose encoding may have been guessed. See EarlierTexts.
create table if not exists earlier_submission (
    digest text primary key);

-- What the course's server has accepted; see ServerUpload. The number orders uploads with the same time. staff, reason
-- and stored_at describe an upload that an instructor made for a student. run is 0 until the upload is filed.
create table if not exists upload (
    id text primary key,
    number bigint not null,
    lab text not null,
    account text not null,
    received_at bigint not null,
    sha256 text not null,
    source_digest text not null,
    design_digest text not null,
    files text not null,
    idempotency_key text,
    staff text not null,
    reason text not null,
    stored_at bigint not null,
    is_trial integer not null,
    run bigint not null,
    submission text not null);
create unique index if not exists upload_by_account on upload (account, lab, idempotency_key);
create index if not exists upload_by_number on upload (number);
create index if not exists upload_by_run on upload (run);

-- The bytes of each upload. They have their own table, so that filing an upload does not write them again.
create table if not exists upload_archive (
    id text primary key,
    archive bytea not null);

-- The files of each design answer as a zip, and as JSON those that could not be read.
create table if not exists design_answer (
    digest text primary key,
    files bytea not null,
    omitted text not null);

-- Which design answer an upload or a commit has; see DesignVersion. The ordinal orders the commits of a clone.
create table if not exists design_version (
    lab text not null,
    account text not null,
    origin text not null,
    committed_at bigint not null,
    ordinal integer not null,
    digest text not null,
    primary key (lab, account, origin, committed_at));

-- When the server last worked, in at most one row, and the gaps between those times.
create table if not exists heartbeat (
    id integer primary key,
    beat_at bigint not null,
    is_running integer not null);

create table if not exists outage (
    began_at bigint primary key,
    ended_at bigint not null);

-- How often the database has changed; see ChangeCount.
create table if not exists change_count (
    name text primary key,
    changes bigint not null);

-- One row for each committed append, so that a retry adds nothing twice.
create table if not exists append_token (
    token text primary key,
    id bigint not null);

-- What waits for a worker. db-scheduler's table, with its names.
create table if not exists scheduled_tasks (
    task_name text not null,
    task_instance text not null,
    task_data bytea,
    execution_time timestamp with time zone not null,
    picked boolean not null,
    picked_by text,
    last_success timestamp with time zone,
    last_failure timestamp with time zone,
    consecutive_failures integer,
    last_heartbeat timestamp with time zone,
    version bigint not null,
    priority smallint,
    primary key (task_name, task_instance));

create index if not exists scheduled_tasks_by_time on scheduled_tasks (execution_time);

-- Brings the rows of an older database into today's tables. It runs while assay_store still has the old version.

-- The submissions in a store from before version 4 become one run for each lab.
insert into run
select row_number() over (order by lab), lab, '', '', -1, 1 from (select distinct lab from handin) labs
where not exists (select 1 from run);

insert into delivery
select r.id, h.student, h.submission, h.submitted_at, '', 0, 0 from handin h join run r on r.lab = h.lab
where r.started_at = -1 and not exists (select 1 from delivery);

-- The corrections in a store from before version 5 get numbers after the other decisions.
insert into action
select (select coalesce(max(id), 0) from action) + row_number() over (order by corrected_at, lab, student), corrected_at,
    'CORRECT', lab, student, submission, -1, points || ':-1:' || test, reason
from correction where not exists (select 1 from action where kind = 'CORRECT');

-- Version 6 stored neither pushers nor branches, so its repositories are read once more.
update github_repository set read_version = '' where (select max(version) from assay_store) < 7;

-- Version 9 records the labs that a regrade has replaced; see LabVersions. Before that, only their scores show them.
insert into setting
select distinct h.lab, 'replaced lab ' || g.lab_digest, '0' from handin h join grade g on g.submission = h.submission
where (select max(version) from assay_store) < 9
    and (g.submission, g.lab_digest) not in (select submission, lab_digest from handin)
on conflict do nothing;

insert into setting
select f.lab, 'lab built from ' || f.value, d.value from setting f join setting d on d.lab = f.lab
where f.name = 'the lab''s files' and d.name = 'lab digest'
on conflict do nothing;

-- Releases since schema 10 have marked the rows from before each schema. The conversion turns these marks into waivers.
insert into setting
select '', 'last run of schema 9', cast(id as text) from run
where id = (select max(id) from run) and (select max(version) from assay_store) < 10
on conflict do nothing;

insert into setting
select '', 'last run of schema 10', cast(id as text) from run
where id = (select max(id) from run) and (select max(version) from assay_store) < 11
on conflict do nothing;

insert into setting
select '', 'last action of schema 10', cast(id as text) from action
where id = (select max(id) from action) and (select max(version) from assay_store) < 11
on conflict do nothing;

insert into setting
select '', 'inherits releases', 'true' where exists (select 1 from handin) and (select max(version) from assay_store) < 12
on conflict do nothing;

insert into setting
select '', 'last run of schema 11', cast(id as text) from run
where id = (select max(id) from run) and (select max(version) from assay_store) < 12
on conflict do nothing;

-- Before version 12, Assay guessed the encodings of source files.
insert into earlier_submission
select digest from submission where (select max(version) from assay_store) < 12
on conflict do nothing;

-- Version 12 refused long comments, so a rubric that has one is read once more.
update revision set digest = 'unread ' || id where role = 'RUBRIC' and content like '%the reason has more than 1000 characters%';

-- A release of version 12 says whether version 0.11.0 made it. See Sparing for the number.
update released_grade set grade = replace(replace(grade, '"isInherited":true', '"checklist":1'), '"isInherited":false', '"checklist":0');

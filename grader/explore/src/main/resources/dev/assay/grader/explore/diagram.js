// The space-time diagram: a lane for each participant, a row for each event, and time running down. The words of a row
// stand to the right of all lanes, so no arrow can cross them.
import {arrowhead, button, cross, emOf, fill, html, millis, overflows, svg} from './elements.js';
import {isCluster, namesInFailure, pill, roleClass, stepNumber} from './parties.js';
import {salience} from './values.js';
import {foldInWords, LIMITS, moveInWords, rowInWords} from './words.js';

// Lengths are in em, so the drawing grows with the type.
const GUTTER = 4.6;
const LECTURE_GUTTER = 2;
const WIDEST_GAP = 3.6;
const NARROWEST_GAP = 1.1;
const TIER = 1.65;
const DOT = 0.33;
const FIRST_LINE = 0.9;

const MAX_LANE_SHARE = 0.3;
const MAX_TIERS = 4;
const ROWS_A_PAGE = 100;
const EARLIER_ROWS_IN_LECTURE = 14;
const MAX_PENDING_CALLS = 3;
const IMPORTANCE = ['IDLE', 'MINOR', 'NORMAL', 'CHANGE', 'KEY'];

// ------------------------------------------------------------------------------------------------------------- rows

const pageRow = (step, kind, fields) => ({
  step, kind, event: -1, importance: 'KEY', lane: -1, peer: -1, cause: -1, subject: '', detail: '', result: '',
  outcome: 'OK', actions: [], changes: [], output: [], laneStates: null, ...fields,
});

/** The run's rows, and rows for what is not an event: moves that run no code, waiting calls, and a failed check. */
function allRows(state) {
  const {view, turns, rows: wanted} = state;
  const now = stepNumber(view);
  if (wanted.filter || wanted.back > 0) return view.rows;
  const rows = [...view.rows];
  const stepsWithRows = new Set(rows.map(row => row.step));
  for (let step = Math.max(1, view.earlierRows > 0 ? rows[0].step : 1); step <= now; step++) {
    const {move} = turns[step - 1];
    if (!stepsWithRows.has(step) && (step === now || !/^(follow|next)/.test(move))) {
      const subject = view.steps[step].refusal ? `Skipped: ${move}` : moveInWords(state, move);
      rows.push(pageRow(step, 'MOVE', {subject, importance: /^(check|run|until)/.test(move) ? 'MINOR' : 'NORMAL'}));
    }
  }
  rows.sort((one, other) => one.step - other.step);
  if (view.run.rule) {
    const subject = '✗ The result is checked here, and violates a rule.';
    return view.run.failedAt < 0 ? [...rows, pageRow(now, 'VERDICT', {subject})] : rows;
  }
  const lane = name => view.run.lanes.findIndex(one => one.name === name);
  const calls = view.waiting.filter(one => one.kind === 'call').toSorted((one, other) => other.isHeld - one.isHeld);
  return [...rows, ...calls.slice(0, MAX_PENDING_CALLS).map(call => pageRow(now, 'CALL', {
    lane: lane(call.from), peer: lane(call.to), subject: call.subject, outcome: call.isHeld ? 'HELD' : 'PENDING',
  }))];
}

/** If a test found the failure later, the last row that wrote to something that its message names. */
function suspect(view, rows) {
  const names = view.run.rule && view.run.failedAt < 0 ? namesInFailure(view) : [];
  return rows.findLast(row => row.changes.some(change => names.some(name => change.name.split(/[/.]/).includes(name))));
}

function item(view, row, {limits, isSuspect}) {
  const isFailing = row.kind === 'VERDICT' || (row.kind !== 'FOLD' && row.event >= 0 && row.event === view.run.failedAt);
  const classes = ['event', row.kind.toLowerCase(), row.step === stepNumber(view) && 'present',
    isFailing && 'failing', isSuspect && 'suspect'];
  const click = row.kind === 'FOLD' && row.step === stepNumber(view)
    ? {'data-action': 'unfold', 'data-number': 1, title: 'Show all events'}
    : {'data-action': 'go', 'data-number': row.step, title: `Go to step ${row.step}`};
  return html('li', {class: classes.filter(Boolean).join(' '), ...click},
    html('span', {class: 'when'}, html('b', {class: 'step'}), row.event >= 0 && row.kind !== 'FOLD'
      && html('span', {class: 'time'}, millis(row.timeNanos))),
    html('div', {class: 'words'},
      isFailing && row.kind !== 'VERDICT' && html('strong', {class: 'failed'}, '✗ '),
      isSuspect && [html('span', {class: 'badge bad'}, 'last write to what the failure names'), ' '],
      rowInWords(view, row, limits)));
}

/** A lecture cannot scroll. Returns the rows in the order in which they give up their room. */
function expendable(rows, now, isCheck) {
  const rank = row => IMPORTANCE.indexOf(row.importance);
  const earlier = rows.filter(row => row.step < now);
  const present = rows.filter(row => row.step === now && row.kind !== 'FOLD');
  const namesStatus = row => Math.max(salience(row.result), ...row.changes.map(change => salience(change.text))) === 3;
  const isRecovering = row => present.some(other => other.kind === 'BOOT' && other.lane === row.lane);
  // A check ends with questions of its own; the system recovers at its beginning.
  const earliness = row => (1 - present.indexOf(row) / present.length) * (isCheck ? 1.5 : 0.3);
  const score = row => rank(row) + (namesStatus(row) ? 1.1 : 0) + (isRecovering(row) ? 0.8 : 0) + earliness(row)
    - (isCheck && row.kind === 'END' ? 1 : 0);
  const ordered = present.toSorted((one, other) => score(one) - score(other)).slice(0, -1);
  const isMinor = row => rank(row) < IMPORTANCE.indexOf('NORMAL');
  return [...new Set([...earlier.filter(isMinor), ...present.length > 4 ? ordered.filter(isMinor) : [],
    ...earlier, ...ordered])];
}

// ------------------------------------------------------------------------------------------------------------ lanes

/** Places the lanes' names. If they need too much width side by side, they alternate between several heights. */
function placeLanes(box, view, rows, gutter) {
  const em = emOf(box);
  const used = new Set(rows.flatMap(row => [row.lane, row.peer]));
  const lanes = view.run.lanes.filter(lane => isCluster(view) || used.has(lane.id))
    .toSorted((one, other) => isCluster(view) ? 0 : (one.kind !== 'NODE') - (other.kind !== 'NODE'));
  const heads = box.querySelector('.lane-names');
  const pills = lanes.map(lane => pill(view, lane.name));
  fill(heads, pills);
  const widths = pills.map(one => one.offsetWidth + em * 0.3);
  const room = box.clientWidth * MAX_LANE_SHARE;
  const gap = Math.max(NARROWEST_GAP * em, Math.min(WIDEST_GAP * em, room / (lanes.length + 0.5)));
  let [xs, tiers] = [[], 0];
  do {
    tiers++;
    xs = [];
    widths.forEach((width, i) => xs.push(Math.max(
      i === 0 ? gutter * em + em * 0.8 : xs[i - 1] + gap,
      width / 2,
      i < tiers ? 0 : xs[i - tiers] + (widths[i - tiers] + width) / 2)));
  } while (tiers < MAX_TIERS && xs.at(-1) - xs[0] > room);
  pills.forEach((one, i) => Object.assign(one.style, {left: `${xs[i]}px`, top: `${(i % tiers) * TIER * em + em * 0.3}px`}));
  heads.style.height = `${(tiers * TIER + 0.45) * em}px`;
  box.style.setProperty('--words-left', `${(xs.at(-1) ?? gutter * em) + em * 1.3}px`);
  return new Map(lanes.map((lane, i) => [lane.id, xs[i]]));
}

/** A lane is thick and gold while its node leads, and dotted while it is down. */
function lifeline(view, lane, x, placed, height) {
  const known = placed.filter(({row}) => row.laneStates && row.kind !== 'FOLD');
  const isOutside = view.run.lanes[lane].kind !== 'NODE';
  const style = row => isOutside ? 'outside' : roleClass(row.laneStates[lane] ?? '');
  const first = known[0]?.row;
  return [{y: 0, style: first && first.lane !== lane ? style(first) : isOutside ? 'outside' : 'follower'},
    ...known.map(({row, y}) => ({y, style: style(row)}))]
    .map((part, i, parts) => svg('line',
      {class: `lane ${part.style}`, x1: x, x2: x, y1: part.y, y2: parts[i + 1]?.y ?? height}));
}

// ----------------------------------------------------------------------------------------------------------- arrows

/** An arrow between two events. It bends around the others, or it would look as if it went through them. */
function arrow(from, to, dots, em, classes) {
  const middle = {x: (from.x + to.x) / 2, y: (from.y + to.y) / 2};
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  const others = dots.filter(dot => dot.y > from.y && dot.y < to.y);
  const control = bend =>
    ({x: middle.x + bend * em * (to.y - from.y) / length, y: middle.y - bend * em * (to.x - from.x) / length});
  const isClear = via => others.every(dot => Array.from({length: 41}, (_, i) => i / 40).every(t => Math.hypot(
    ...['x', 'y'].map(axis => (1 - t) ** 2 * from[axis] + 2 * t * (1 - t) * via[axis] + t ** 2 * to[axis] - dot[axis]),
  ) > em * 0.75));
  const bends = from.x === to.x ? [-1.6] : [0, 1.8, -1.8, 3.2, -3.2];
  const via = bends.map(control).find(isClear) ?? control(bends[0]);
  const back = (DOT + 0.1) * em / Math.hypot(to.x - via.x, to.y - via.y);
  const tip = {x: to.x + (via.x - to.x) * back, y: to.y + (via.y - to.y) * back};
  return svg('g', {class: `arrow ${classes}`},
    svg('path', {d: `M${from.x} ${from.y}Q${via.x} ${via.y} ${tip.x} ${tip.y}`}),
    arrowhead(tip.x, tip.y, via.x, via.y, em * 0.55));
}

/** A message or a call that has not arrived: it ends in a ring if it still may, and in a cross if it never will. */
function stub(from, toX, drop, outcome, em) {
  const isOpen = ['IN_FLIGHT', 'PENDING', 'HELD', 'DELAYED'].includes(outcome);
  const end = {x: toX === from.x ? toX - em : toX - Math.sign(toX - from.x) * Math.min(em, Math.abs(toX - from.x) * 0.4),
    y: from.y + drop};
  return svg('g', {class: `arrow ${isOpen ? 'open' : 'lost'}`},
    svg('path', {d: `M${from.x} ${from.y}L${end.x} ${end.y}`}),
    isOpen ? svg('circle', {cx: end.x, cy: end.y, r: em * 0.22}) : cross(end.x, end.y, em * 0.22));
}

function arrows(view, {row, y, top, height}, placed, xs, dots, em) {
  const here = {x: xs.get(row.lane), y};
  const there = {x: xs.get(row.peer), y};
  const classes = row.step === stepNumber(view) ? 'new' : '';
  if (row.kind === 'REPLY') return arrow(there, here, [], em, `reply ${classes}`);
  if (row.kind === 'CALL') {
    if (!['OK', 'WAITING', 'LATE', 'REPLY_LOST'].includes(row.outcome)) return stub(here, there.x, 0, row.outcome, em);
    return [arrow(here, there, [], em, classes), row.outcome === 'REPLY_LOST' && stub(there, here.x, em * 0.6, 'LOST', em)];
  }
  const sent = row.actions.filter(({to, outcome}) => to >= 0 && (outcome !== 'OK' || view.run.lanes[to].kind !== 'NODE'));
  const drop = Math.min(height - FIRST_LINE * em - em * 0.15, em * 1.1);
  const sender = placed.find(other => other.row.event === row.cause && other.row.kind !== 'FOLD');
  return [
    row.kind === 'RECEIVE' && arrow({x: there.x, y: sender?.y ?? top}, here, dots, em, classes),
    sent.map(({to, outcome}) => outcome === 'OK'
      ? arrow(here, {x: xs.get(to), y: y + drop}, [], em, classes)
      : stub(here, xs.get(to), drop, outcome, em)),
  ];
}

function drawGraph(box, view, items, xs) {
  const em = emOf(box);
  const list = box.querySelector('.events');
  const placed = [...items].map(([row, li]) =>
    ({row, top: li.offsetTop, height: li.offsetHeight, y: li.offsetTop + FIRST_LINE * em}));
  const dots = placed.filter(({row}) => row.lane >= 0).map(({row, y}) => ({
    row, y, x: xs.get(row.kind === 'CALL' && row.changes.length > 0 ? row.peer : row.lane),
  }));
  const height = list.offsetHeight;
  const width = parseFloat(box.style.getPropertyValue('--words-left'));
  list.before(svg('svg', {class: 'graph', 'aria-hidden': 'true', width, height},
    [...xs].map(([lane, x]) => lifeline(view, lane, x, placed, height)),
    placed.filter(({row}) => row.kind === 'FAULT')
      .map(({y}) => svg('line',
        {class: 'fault', x1: Math.min(width, ...xs.values()) - em / 2, x2: width - em / 2, y1: y, y2: y})),
    placed.map(one => one.row.lane >= 0 && arrows(view, one, placed, xs, dots, em)),
    dots.map(({row, x, y}) => row.kind === 'CRASH'
      ? cross(x, y, em * 0.4)
      : svg('circle', {class: row.changes.length > 0 ? 'dot changed' : 'dot', cx: x, cy: y, r: DOT * em}))));
}

// ---------------------------------------------------------------------------------------------------------- drawing

/** Leaves rows out until the rest fits, and adds those of the present step to its fold. */
function fit(box, {view, turns}, items, limits) {
  const now = stepNumber(view);
  const fold = [...items.keys()].find(row => row.kind === 'FOLD' && row.step === now);
  const summary = items.get(fold) ?? item(view, pageRow(now, 'FOLD', {folded: 0}), {limits});
  let count = fold?.folded ?? 0;
  for (const row of expendable([...items.keys()], now, turns[now - 1]?.move.startsWith('check '))) {
    placeLanes(box, view, [...items.keys()], LECTURE_GUTTER);
    if (!overflows(box)) return;
    items.get(row).remove();
    items.delete(row);
    if (row.step === now) {
      if (!summary.isConnected) box.querySelector('.events').append(summary);
      fill(summary.querySelector('.words > span'), foldInWords(++count, '', false));
    }
  }
}

function scrollToStep(box, isLatest) {
  const heads = box.querySelector('.lane-names').offsetHeight;
  const target = box.querySelector('.suspect') ?? box.querySelector('.failing') ?? box.querySelector('.present');
  const context = target?.matches('.suspect, .failing') ? (box.clientHeight - heads) / 2 : 0;
  box.scrollTop = target && isLatest
    ? target.offsetTop + target.offsetParent.offsetTop - heads - context : box.scrollHeight;
}

/** Draws the diagram of a state into a box, at the box's present size. */
export function drawDiagram(box, state, isLecture) {
  const {view, rows: wanted} = state;
  const now = stepNumber(view);
  let rows = allRows(state);
  if (rows.length === 0) {
    fill(box, html('p', {class: 'empty quiet'},
      wanted.filter ? 'No event matches the filter.' : 'Nothing has happened yet.'));
    return;
  }
  const isFitted = isLecture && !wanted.showsAll && !wanted.filter;
  // Between the events of a trace there is nearly always something left out, and saying so each time would hide them.
  const isQuietFold = row => row.kind === 'FOLD' && row.step < now && row.output.length === 0
    && (isFitted || state.turns[row.step - 1]?.move.startsWith('follow to'));
  rows = rows.filter(row => !isQuietFold(row));
  if (isFitted) rows = [...rows.filter(row => row.step < now).slice(-EARLIER_ROWS_IN_LECTURE),
    ...rows.filter(row => row.step === now)];
  const limits = wanted.showsAll || wanted.filter ? LIMITS.whole : isLecture ? LIMITS.lecture : LIMITS.normal;
  const blamed = suspect(view, rows);
  const items = new Map(rows.map(row => [row, item(view, row, {limits, isSuspect: row === blamed})]));
  fill(box,
    html('div', {class: 'lane-names', 'aria-hidden': 'true'}),
    view.earlierRows > 0 && !isFitted && button('Earlier events', 'rows', wanted.back + ROWS_A_PAGE),
    html('div', {class: 'sheet'}, html('ol', {class: 'events'}, [...items.values()])),
    wanted.back > 0 && button('Later events', 'rows', wanted.back - ROWS_A_PAGE));
  const gutter = isLecture ? LECTURE_GUTTER : Math.max(GUTTER, millis(view.nowNanos).length * 0.48);
  if (isFitted) fit(box, state, items, limits);
  const xs = placeLanes(box, view, [...items.keys()], gutter);
  [...items].forEach(([row, li], i, all) => {
    if (all[i - 1]?.[0].step === row.step) return;
    li.classList.add('first');
    fill(li.querySelector('.step'), isLecture ? String(row.step) : `step ${row.step}`);
  });
  drawGraph(box, view, items, xs);
  scrollToStep(box, wanted.back === 0);
}

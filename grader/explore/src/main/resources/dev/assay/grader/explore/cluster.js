// The picture of a cluster: its nodes in a ring with their links, timers and messages, and beside it a row for each
// node with its role and its log.
import {arrowhead, cross, emOf, fill, html, overflows, svg} from './elements.js';
import {badges, formerValues, isCutOff, labelOf, pill, statusValue, stepNumber, styleOf, valuesOf} from './parties.js';
import {ANSWER_FIELD, briefChange, cut} from './values.js';
import {termClass} from './words.js';

const [WIDTH, HEIGHT] = [340, 260];
const MESSAGE_RADIUS = 11;
const FULL_TIMER_MILLIS = 600;
const MAX_DOTS_PER_LINK = 3;
const MAX_DELIVERIES_DRAWN = 2;
const TRAVEL_MILLIS = 450;
const TERM_NAMES = ['term', 'view', 'ballot'];
const MAX_CAPTION_CHARS = 9;
const VALUE_CHARS = 36;
const [CELL_EM, HEADINGS_EM, MIN_COLUMNS] = [2.5, 15, 6];
const SCALES = [1, 0.9, 0.8, 0.7, 0.6];

// ------------------------------------------------------------------------------------------------------------- ring

/** The centres of the nodes, clockwise from the top, stretched to fill the picture. */
function ringLayout(count) {
  const radius = count <= 4 ? 36 : count <= 6 ? 29 : Math.max(12, 160 / count);
  const margin = radius + 14;
  const angles = Array.from({length: count}, (_, id) => 2 * Math.PI * id / count + (count === 2 ? -Math.PI / 2 : 0));
  const stretched = (values, size) => {
    const [low, high] = [Math.min(...values), Math.max(...values)];
    return values.map(value => high - low < 0.01 ? size / 2 : margin + (value - low) / (high - low) * (size - 2 * margin));
  };
  const [xs, ys] = [stretched(angles.map(Math.sin), WIDTH), stretched(angles.map(angle => -Math.cos(angle)), HEIGHT)];
  /** A point on the way from one node's edge (0) to another's (1), moved to the right of the direction of travel. */
  const along = (from, to, fraction, aside = 0) => {
    const [dx, dy] = [xs[to] - xs[from], ys[to] - ys[from]];
    const length = Math.hypot(dx, dy) || 1;
    const distance = radius + 9 + fraction * (length - 2 * radius - 18);
    return {x: xs[from] + (dx * distance - dy * aside) / length, y: ys[from] + (dy * distance + dx * aside) / length};
  };
  return {radius, xs, ys, along};
}

function link(view, at, one, other) {
  const [forth, back] = [view.links[one][other], view.links[other][one]];
  const [start, end] = [at.along(one, other, 0), at.along(one, other, 1)];
  const mark = at.along(one, other, forth ? 0.2 : back ? 0.8 : 0.5);
  return svg('g', {class: forth && back ? 'link' : 'link cut'},
    svg('line', {x1: start.x, y1: start.y, x2: end.x, y2: end.y}), !(forth && back) && cross(mark.x, mark.y, 7));
}

function timerArc(view, at, id, name) {
  const timers = view.waiting.filter(one => one.kind === 'timer' && one.from === name);
  if (timers.length === 0) return null;
  const left = Math.max(0.02, Math.min(1, timers[0].dueInMillis / FULL_TIMER_MILLIS));
  return svg('circle', {
    class: 'timer-arc', cx: at.xs[id], cy: at.ys[id], r: at.radius + 5.5, pathLength: 1,
    'stroke-dasharray': `${left} 1`, transform: `rotate(-90 ${at.xs[id]} ${at.ys[id]})`,
  }, svg('title', {}, `${timers[0].title}: ${timers[0].detail}`));
}

function node(view, at, party, id) {
  const [x, y, r] = [at.xs[id], at.ys[id], at.radius];
  const style = styleOf(view, party.name);
  const term = statusValue(party, ...TERM_NAMES);
  const words = term && `${term.name} ${term.text}`;
  const termCaption = term && (words.length <= MAX_CAPTION_CHARS ? words : cut(term.text, MAX_CAPTION_CHARS));
  const caption = party.status === 'down' ? 'crashed' : termCaption;
  const hasCrown = style.includes('leader');
  return svg('g', {class: `node ${style}`, 'data-name': party.name},
    isCutOff(view, party.name) && svg('circle', {class: 'fence', cx: x, cy: y, r: r + 11.5}),
    timerArc(view, at, id, party.name),
    svg('circle', {class: 'body', cx: x, cy: y, r}),
    hasCrown && svg('path', {
      class: 'crown', d: 'M-10 0l-2 -12l7 5l5 -8l5 8l7 -5l-2 12z',
      transform: `translate(${x} ${y - r * 0.46}) scale(${r / 40})`,
    }),
    svg('text', {class: 'name', x, y: y + r * (caption ? 0.14 : 0.22), 'font-size': r * 0.62}, party.name),
    caption && svg('text', {x, y: y + r * 0.6, 'font-size': r * 0.37}, caption));
}

function travel(element, from, to, frames = [{}, {}]) {
  element.animate([
    {transform: `translate(${from.x - to.x}px, ${from.y - to.y}px)`, ...frames[0]}, {transform: 'none', ...frames[1]},
  ], {duration: TRAVEL_MILLIS, easing: 'ease-out'});
}

const isReplyType = type => /(Reply|Response|Ack|Ok)$/.test(type);

/** "RequestVote" and "RequestVoteReply" are RV, and "Ping" is Pi. */
function initials(type) {
  const capitals = type.replace(/(?<=.)(Reply|Response|Ack|Ok)$/, '').replace(/[^A-Z]/g, '');
  return (capitals.length > 1 ? capitals : type).slice(0, 2);
}

/** Requests are filled and replies are hollow. A reply that says yes or no shows a tick or a cross. */
function messageDot(message, {x, y}) {
  const isReply = isReplyType(message.subject);
  const answer = isReply && new RegExp(`${ANSWER_FIELD}(true|false)`).exec(message.detail)?.[1];
  return svg('g', {
    class: `message ${isReply ? 'reply' : ''} ${answer || ''} ${message.isHeld ? 'held' : ''}`,
    'data-action': 'move', 'data-text': message.choices[0].move,
  },
  svg('title', {}, `${message.title} ${message.detail}\nClick to deliver it.`),
  svg('circle', {cx: x, cy: y, r: MESSAGE_RADIUS}),
  answer
    ? svg('path', {d: answer === 'true' ? `M${x - 5} ${y}l4 4.5l6 -9` : `M${x - 4.5} ${y - 4.5}l9 9m0 -9l-9 9`})
    : svg('text', {x, y: y + 4}, initials(message.subject)));
}

function messages(view, at, present, isAnimated) {
  const idOf = name => view.parties.findIndex(party => party.name === name);
  const inFlight = view.waiting.filter(one => one.kind === 'message' && one.from !== one.to);
  return [...Map.groupBy(inFlight, one => `${one.from} ${one.to}`).values()].map(queue => {
    const [from, to] = [idOf(queue[0].from), idOf(queue[0].to)];
    const [start, end] = [at.along(from, to, 0), at.along(from, to, 1)];
    const room = Math.floor(Math.hypot(end.x - start.x, end.y - start.y) / (2 * MESSAGE_RADIUS + 1));
    const shown = queue.slice(0, Math.max(1, Math.min(room, MAX_DOTS_PER_LINK)));
    const isNew = present.some(row => row.lane === from && row.actions.some(action => action.to === to));
    return from >= 0 && to >= 0 && shown.map((message, index) => {
      const place = at.along(from, to, (shown.length - index - 0.5) / shown.length, MESSAGE_RADIUS + 3);
      const dot = messageDot(message, place);
      if (isAnimated && isNew && index === shown.length - 1) travel(dot, at.along(from, to, 0, MESSAGE_RADIUS + 3), place);
      return dot;
    });
  });
}

/** An arrow for each message that this step delivers, if they are few. */
function deliveries(at, present, isAnimated) {
  const received = present.filter(row => row.kind === 'RECEIVE' && row.peer !== row.lane);
  return received.length <= MAX_DELIVERIES_DRAWN && received.map(({peer, lane}) => {
    const [start, end, tip] = [at.along(peer, lane, 0), at.along(peer, lane, 0.92), at.along(peer, lane, 1)];
    const dot = svg('circle', {class: 'arriving', cx: tip.x, cy: tip.y, r: MESSAGE_RADIUS});
    if (isAnimated) travel(dot, at.along(peer, lane, 0.4), tip, [{opacity: 1}, {opacity: 1}]);
    return svg('g', {class: 'delivery'},
      svg('line', {x1: start.x, y1: start.y, x2: end.x, y2: end.y}), arrowhead(tip.x, tip.y, start.x, start.y, 16), dot);
  });
}

function ring(view, isAnimated) {
  const at = ringLayout(view.parties.length);
  const present = view.rows.filter(row => row.step === stepNumber(view));
  return svg('svg', {class: 'ring', viewBox: `0 0 ${WIDTH} ${HEIGHT}`, role: 'img',
    'aria-label': 'The nodes, their links, and the messages in flight'},
    view.parties.map((_, one) => view.parties.map((__, other) => one < other && link(view, at, one, other))),
    deliveries(at, present, isAnimated),
    view.parties.map((party, id) => node(view, at, party, id)),
    messages(view, at, present, isAnimated));
}

// ------------------------------------------------------------------------------------------------------------- logs

/** The indexes that the grid shows: the last ones in use, and a free one. */
function logWindow(logs, columns) {
  const last = Math.max(0, ...logs.map(log => log.entries.at(-1)?.index ?? log.snapshotIndex));
  const first = Math.max(1, last + 2 - columns);
  return Array.from({length: columns}, (_, column) => first + column);
}

function spanning(element, columns) {
  element.style.gridColumn = `span ${columns}`;
  return element;
}

function logCells(log, former, indexes) {
  const entryAt = (one, index) => one?.entries.find(entry => entry.index === index);
  const isSame = (one, other) => one?.term === other?.term && one?.command === other?.command;
  const covered = indexes.filter(index => index <= log.snapshotIndex).length;
  const removed = former?.entries.filter(old => old.index > log.snapshotIndex && old.index >= indexes[0]
    && !isSame(old, entryAt(log, old.index))) ?? [];
  const lastUsed = log.entries.at(-1)?.index ?? log.snapshotIndex;
  const free = indexes.filter(index => index > lastUsed).length;
  const hasNote = removed.length > 0 && free >= 3;
  if (!hasNote && lastUsed > 0 && lastUsed < indexes[0]) {
    return spanning(html('span', {class: 'replaced'}, `← ends at index ${lastUsed}`), indexes.length);
  }
  return [
    covered > 0 && spanning(html('span', {
      class: `cell snapshot ${former?.snapshotIndex === log.snapshotIndex ? '' : 'fresh'}`,
      title: `${log.snapshotName} up to ${log.snapshotIndex}`,
    }, covered > 2 ? `${log.snapshotName} to ${log.snapshotIndex}` : `…${log.snapshotIndex}`), covered),
    indexes.slice(covered, hasNote ? -free : undefined).map(index => {
      const [entry, old] = [entryAt(log, index), entryAt(former, index)];
      if (!entry) return html('span', {class: 'cell free'});
      const isFresh = !isSame(entry, old) || entry.isCommitted !== old.isCommitted;
      return html('span', {
        class: `cell ${termClass(entry.term)} ${entry.isCommitted ? 'committed' : ''} ${isFresh ? 'fresh' : ''}`,
        'data-index': index, title: `Index ${index}, ${log.termName} ${entry.term}: ${entry.command}`,
      }, html('b', {}, entry.term < 0 ? '–' : cut(String(entry.term), 3)), html('small', {}, cut(entry.command, 4)));
    }),
    hasNote && spanning(html('span', {class: 'replaced'},
      '← was ', html('del', {}, `${cut(removed[0].command, 8)} (${log.termName} ${removed[0].term})`),
      removed.length > 1 && ` +${removed.length - 1}`), free),
  ];
}

function logRow(indexes, ...children) {
  const row = html('div', {class: 'log'}, children);
  row.style.gridTemplateColumns = `repeat(${indexes.length}, minmax(0, 1fr))`;
  return row;
}

// ------------------------------------------------------------------------------------------------------------ table

function values(state, party, group, isShown = () => true) {
  const former = formerValues(state, party, group);
  return valuesOf(state.view, party, group).filter(isShown).map(({name, text}) => [
    html('span', {class: 'value'}, html('span', {class: 'quiet'}, name), ' ',
      briefChange(text, former.get(name) ?? text, VALUE_CHARS)), ' ',
  ]);
}

function nodeRow(state, party, id, indexes) {
  const {view} = state;
  const role = statusValue(party, 'role')?.text;
  const formerRole = formerValues(state, party, 'status').get('role');
  const isDrawn = value => ['role', ...TERM_NAMES].includes(value.name);
  const hasDisk = valuesOf(view, party, 'disk').length > 0;
  const label = labelOf(state, party.name);
  return [
    pill(view, party.name),
    html('div', {class: 'standing', 'data-name': party.name},
      role && html(role === formerRole ? 'span' : 'mark', {class: 'role'}, role.toLowerCase().replaceAll('_', ' ')),
      label && label.toLowerCase() !== role?.toLowerCase() && html('span', {class: 'quiet'}, ` ${label}`),
      badges(view, party),
      view.logs.length > 0 && html('p', {}, values(state, party, 'status', value => !isDrawn(value)))),
    view.logs.length > 0
      ? logRow(indexes, logCells(view.logs[id], state.before.logs[id], indexes))
      : html('div', {class: 'kept'},
        html('p', {}, values(state, party, 'status', value => !isDrawn(value))),
        hasDisk && html('p', {}, html('span', {class: 'tag'}, 'disk'), ' ', values(state, party, 'disk'))),
  ];
}

function legend(view) {
  const types = [...new Set(view.waiting.filter(one => one.kind === 'message').map(one => one.subject))];
  const sample = (classes, text) => [html('span', {class: 'key'}, html('span', {class: classes}), text), ' '];
  return html('p', {class: 'legend quiet'},
    sample('swatch timer', 'next timer'),
    types.filter(type => !isReplyType(type)).slice(0, MAX_DOTS_PER_LINK)
      .map(type => sample('swatch request', `${initials(type)} ${cut(type, VALUE_CHARS)}`)),
    types.some(isReplyType) && sample('swatch reply', 'reply'),
    view.logs.length > 0 && [
      sample('swatch cell term-1 committed', 'committed'), sample('swatch cell term-1', 'not committed'),
      view.logs.some(log => log.snapshotIndex > 0) && sample('swatch cell snapshot', view.logs[0].snapshotName),
      html('span', {class: 'key'}, `number, colour: ${view.logs[0].termName}`),
    ]);
}

/** Draws a cluster into a box. Many nodes get smaller type, because the picture never scrolls. */
export function drawCluster(box, state, isAnimated) {
  const {view} = state;
  const table = html('div', {class: view.logs.length > 0 ? 'nodes' : 'nodes without-logs'});
  fill(box, html('div', {class: 'cluster'}, ring(view, isAnimated), table), legend(view));
  for (const scale of SCALES) {
    table.style.fontSize = `${scale}em`;
    const columns = Math.max(MIN_COLUMNS, Math.floor((table.clientWidth / emOf(table) - HEADINGS_EM) / CELL_EM));
    const indexes = logWindow(view.logs, columns);
    fill(table,
      view.logs.length > 0 && [html('span', {class: 'index heading'}, 'log index'),
        logRow(indexes, indexes.map(index => html('span', {class: 'index'}, index)))],
      view.parties.map((party, id) => nodeRow(state, party, id, indexes)));
    if (!overflows(box)) return;
  }
}

// The space-time diagram: a lane for everybody who takes part, a row for each event, time running down.
import {button, firstEventOfStep, html, inWords, millis, svg, unpadded} from './elements.js';

// Lengths are in sixteenths of the page's type size, so the drawing grows with it.
const ROW = 42;
const TAIL_ROW = 20;
const TAIL_ROWS = 5;
const GUTTER = 92;
const LABEL = 150;
const NARROWEST_LANE = 64;
const HEAD = 40;
const CHARACTER = 7.3;
const LANE_COLOURS = 6;
const EVENTS_A_PAGE = 50;

/** The class that gives somebody's colour, here and beside the drawing. */
export function colourOf(view, name) {
  const lane = view.run.lanes.filter(one => one.kind === 'NODE').findIndex(one => one.name === name);
  return lane < 0 ? 'outside' : `colour-${lane % LANE_COLOURS}`;
}

function shortened(whole, width) {
  const text = unpadded(whole);
  const most = Math.max(4, Math.floor(width / CHARACTER));
  return text.length <= most ? text : `${text.slice(0, most - 1)}…`;
}

function layOut(view, room) {
  const {events, messages} = view.run;
  const used = new Set([...events.map(event => event.lane), ...messages.flatMap(one => [one.from, one.to])]);
  const lanes = view.run.lanes.filter(lane => view.links.length > 0 || used.has(lane.id));
  const gutter = Math.max(GUTTER, millis(view.nowNanos).length * CHARACTER + 24);
  const gaps = Math.max(1, lanes.length - 1);
  const label = Math.max(LABEL, room * (view.links.length > 0 ? 0.28 : 0.42));
  const gap = Math.max(NARROWEST_LANE, (room - gutter - label) / gaps);
  const places = new Map(lanes.map((lane, index) => [lane.id, gutter + index * gap]));
  const first = events[0]?.id ?? 0;
  const underWay = messages.filter(message => message.fate === 'UNDER_WAY');
  return {
    lanes, gap, gutter, first,
    width: Math.max(room, gutter + gaps * gap + LABEL),
    height: events.length * ROW + (Math.min(underWay.length, TAIL_ROWS) + 1) * TAIL_ROW,
    tail: message => events.length * ROW + (underWay.indexOf(message) % TAIL_ROWS + 1) * TAIL_ROW,
    namesTails: underWay.length <= TAIL_ROWS,
    x: lane => places.get(lane),
    y: event => Math.max(0, (event - first + 0.5) * ROW),
    colour: lane => colourOf(view, view.run.lanes[lane].name),
    messages: new Map(messages.map(message => [message.id, message])),
  };
}

const cross =
  (x, y, r) => svg('path', {class: 'cross', d: `M${x - r} ${y - r}l${2 * r} ${2 * r}m0 ${-2 * r}l${-2 * r} ${2 * r}`});

function arrow(x1, y1, x2, y2, classes) {
  const degrees = Math.atan2(y2 - y1, x2 - x1) * 180 / Math.PI;
  return svg('g', {class: `arrow ${classes}`},
    svg('line', {x1, y1, x2, y2}),
    svg('path', {class: 'tip', d: 'M-6 0l-9 -4v8z', transform: `translate(${x2} ${y2}) rotate(${degrees})`}));
}

/** The message that an event handles. */
function arrival(event, at, isNew) {
  const message = at.messages.get(event.message);
  if (!message) return null;
  const sent = message.sentBy < 0 ? at.y(event.id) - ROW / 2 : at.y(message.sentBy);
  return arrow(at.x(message.from), sent, at.x(event.lane), at.y(event.id),
    `${at.colour(message.from)} ${isNew ? 'new' : ''}`);
}

/** A message that no event handles: it ends on its way, or with somebody whom the test plays. */
function departure(message, at) {
  const [x1, y1, to] = [at.x(message.from), at.y(message.sentBy), at.x(message.to)];
  if (message.fate === 'ARRIVED') return arrow(x1, y1, to, y1 + ROW * 0.6, at.colour(message.from));
  const isUnderWay = message.fate === 'UNDER_WAY';
  const x2 = to - Math.sign(to - x1) * at.gap * 0.15;
  const y2 = isUnderWay ? at.tail(message) : y1 + ROW * 0.6;
  return svg('g', {class: `arrow open ${isUnderWay ? at.colour(message.from) : 'new lost'}`},
    svg('title', {}, `${message.type} ${inWords(message.body)}`),
    svg('line', {x1, y1, x2, y2}),
    isUnderWay && at.namesTails && svg('text', {x: x2 + 10, y: y2 + 4}, message.type),
    isUnderWay ? svg('circle', {cx: x2, cy: y2, r: 5}) : cross(x2, y2, 5));
}

/** What stands beside an event: what it is, and what it has changed or else what came with it. */
function labels(event, message) {
  const ending = event.journal.find(line => /^(ends|fails|answers)/.test(line));
  const detail = inWords(event.changes) || ending || (message ? inWords(message.body) : '');
  switch (event.kind) {
    case 'BOOT': return ['boots', detail];
    case 'CRASH': return ['crashes', ''];
    case 'RECEIVE':
      if (!message || message.type === 'answer') return ['', detail];
      return [`${message.type} ${inWords(message.body.filter(value => value.name === 'of'))}`, detail];
    case 'TIMER': return [`◷ ${event.what}`, detail];
    default: return [event.what, detail];
  }
}

function row(event, at, view) {
  const y = at.y(event.id);
  const step = view.steps.findIndex(one => one.events > event.id);
  const beginsStep = event.id === at.first || view.steps[step - 1]?.events === event.id;
  const x = event.lane < 0 ? at.gutter : at.x(event.lane);
  const [what, detail] = labels(event, at.messages.get(event.message));
  const colour = event.lane < 0 || event.kind === 'CRASH' ? 'lost' : at.colour(event.lane);
  const room = at.width - x - 20;
  return svg('g', {class: `event ${colour}`, 'data-action': 'go', 'data-number': step},
    svg('title', {}, `Step ${step}: ${what} ${detail}`),
    svg('rect', {x: 0, y: y - ROW / 2, width: at.width, height: ROW}),
    beginsStep && svg('text', {class: 'step', x: 10, y: y - 3}, `step ${step}`),
    svg('text', {class: 'time', x: 10, y: y + 12}, millis(event.timeNanos)),
    event.kind === 'FAULT' && svg('line', {class: 'fault', x1: x, x2: at.width - 10, y1: y + 6, y2: y + 6}),
    event.kind === 'CRASH' ? cross(x, y, 7) : event.lane >= 0 && svg('circle', {cx: x, cy: y, r: 6}),
    svg('text', {class: 'what', x: x + 17, y: y - 3}, shortened(what, room * 0.92)),
    svg('text', {class: event.changes.length ? 'detail changed' : 'detail', x: x + 17, y: y + 12},
      shortened(detail, room)));
}

/** A lane's line, broken from each crash to the next sign of life. */
function lifeline(lane, at, events) {
  const x = at.x(lane.id);
  const own = events.filter(event => event.lane === lane.id);
  const ends = [0, ...own.map(event => at.y(event.id)), at.height];
  return ends.slice(1).map((y2, index) => svg('line', {
    class: `lane ${at.colour(lane.id)} ${own[index - 1]?.kind === 'CRASH' ? 'down' : ''}`,
    x1: x, x2: x, y1: ends[index], y2,
  }));
}

function heading(lane, at) {
  const name = shortened(lane.name, at.gap - 12);
  const width = name.length * 8.5 + 18;
  return svg('g', {class: `name ${at.colour(lane.id)}`},
    svg('title', {}, lane.name),
    svg('rect', {x: at.x(lane.id) - width / 2, y: 8, width, height: 25, rx: 12}),
    svg('text', {x: at.x(lane.id), y: 25}, name));
}

/** The drawing of a view, for a box of this width in pixels. */
export function diagram(view, pixels, scale) {
  const {events, messages, steps: count, rule} = view.run;
  if (count === 0) return html('p', {class: 'empty quiet'}, 'Nothing has happened yet.');
  const at = layOut(view, Math.floor(pixels / scale));
  const size = height => ({viewBox: `0 0 ${at.width} ${height}`, width: at.width * scale, height: height * scale});
  const firstNew = Math.max(at.first, firstEventOfStep(view));
  const end = at.first + events.length;
  const handled = new Set(events.map(event => event.message));
  return [
    svg('svg', {class: 'names', 'aria-hidden': 'true', ...size(HEAD)}, at.lanes.map(lane => heading(lane, at))),
    at.first > 0 && button('Earlier events', 'events', count - end + EVENTS_A_PAGE),
    svg('svg', {role: 'img', 'aria-label': 'Diagram of events and messages; a description of this step follows', ...size(at.height)},
      end > firstNew && svg('rect', {
        class: rule ? 'present broken' : 'present',
        x: 0, y: at.y(firstNew) - ROW / 2, width: at.width, height: (end - firstNew) * ROW,
      }),
      at.lanes.map(lane => lifeline(lane, at, events)),
      events.map(event => arrival(event, at, event.id >= firstNew)),
      messages.filter(message => !handled.has(message.id)).map(message => departure(message, at)),
      events.map(event => row(event, at, view))),
    end < count && button('Later events', 'events', count - end - EVENTS_A_PAGE),
  ];
}

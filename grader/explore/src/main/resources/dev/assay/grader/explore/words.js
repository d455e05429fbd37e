// Moves and the rows of the diagram, in plain English.
import {counted, html} from './elements.js';
import {labelOf} from './parties.js';
import {brief, briefFields, change, cut, emphasised, salience} from './values.js';

/** How many characters a value may take, and how many changed rows an event lists. */
export const LIMITS = {
  lecture: {chars: 48, changes: 2},
  normal: {chars: 90, changes: 6},
  whole: {chars: Infinity, changes: Infinity},
};

const OUTCOMES = {
  IN_FLIGHT: 'in flight',
  LOST: 'lost',
  CUT: 'link cut',
  UNHEARD: 'receiver down',
  DELAYED: 'delayed in the network',
  LATE: 'arrives after the caller gave up',
  WAITING: 'has to wait',
  REPLY_LOST: 'reply never arrives',
  NOT_SENT: 'never sent',
  CRASHED: 'crashes inside the handler',
  PENDING: 'not sent yet',
  HELD: 'paused before sending',
};

// ------------------------------------------------------------------------------------------------------------ moves

export function moveInWords(state, move) {
  const [verb, ...words] = move.split(/ +/);
  const rest = words.join(' ');
  const [first, second, ...others] = words.map(word => word === '*' ? 'any' : word);
  const named = words.filter(word => word !== '*').join(' ');
  // A name that has only wildcards selects the first of its kind.
  const the = (kind, name = `“${named}”`) => named ? `${kind} ${name}` : `first ${kind}`;
  const message = others.length > 0 ? `${others.join(' ')} from ${first} to ${second}` : `The ${the('message', named)}`;
  const event = named ? `“${named}”` : 'any event';
  const pending = !named ? 'Every event' : words.length === 1 ? `What ${first} is about to do` : event;
  const link = `The link ${words[2] ? `between ${first} and` : `from ${first} to`} ${second}`;
  return {
    next: 'The next event happens.',
    run: `${rest} ms pass without new faults.`,
    until: `Time passes until ${event} is about to happen.`,
    hold: `${pending} is delayed.`,
    release: `${pending} is released.`,
    ask: `Request: ${labelOf(state, rest) || rest}.`,
    check: 'All faults stop, and the lab’s check runs.',
    follow: rest === 'all' ? 'The test runs to its end.' : 'The test continues.',
    deliver: `${message} is delivered.`,
    lose: `${message} is dropped.`,
    double: `${message} is duplicated.`,
    timer: `The ${the('timer')} fires.`,
    cut: `${link} is cut.`,
    mend: `${link} is repaired.`,
    isolate: `${first} is cut off from all other nodes.`,
    reconnect: `${first} is connected again.`,
    heal: 'All links are repaired.',
    crash: second === 'after'
      ? `${first} will crash in its next handler, after ${counted(Number(others[0]), 'effect')}.`
      : `${first} crashes.`,
    boot: `${first} restarts.`,
    pass: `The ${the('call')} succeeds.`,
    'lose-call': `The request of the ${the('call')} is dropped.`,
    'lose-answer': `The ${the('call')} takes effect, but its reply is dropped.`,
    late: `The ${the('call')} will arrive after its caller has given up.`,
    'die-before': `The caller crashes before the ${the('call')}.`,
    'die-after': `The ${the('call')} takes effect, and the caller crashes.`,
  }[verb] ?? move;
}

// ------------------------------------------------------------------------------------------------------------- rows

const strong = text => html('strong', {}, text);
const code = text => text && [' ', html('code', {}, emphasised(text))];

function outcome(name) {
  const isCalm = ['IN_FLIGHT', 'WAITING', 'PENDING', 'HELD'].includes(name);
  return OUTCOMES[name] && [' ', html('span', {class: isCalm ? 'badge' : 'badge bad'}, OUTCOMES[name])];
}

function result(row, limits) {
  const isWrite = row.changes.length > 0 || row.subject === 'tx commit';
  const text = isWrite ? row.result.replace(/^OK, no value$/, 'OK') : row.result;
  const isOfRequest = ['REQUEST', 'END'].includes(row.kind);
  return text && !(isOfRequest && ['done', '""'].includes(text))
    && [' ', html('span', {class: 'quiet'}, '⇒'), code(brief(text, limits.chars))];
}

function sentence(row, name, limits) {
  const who = row.lane >= 0 && strong(name(row.lane));
  const operation = code(brief(`${row.subject} ${row.detail}`.trim(), limits.chars));
  const request = `“${brief(row.subject, limits.chars)}”`;
  switch (row.kind) {
    case 'BOOT':
      return [who, row.subject ? ' restarts' : ' starts', !['', 'start'].includes(row.subject) && ` and begins ${request}`];
    case 'CRASH': return [who, ' ', html('strong', {class: 'failed'}, 'crashes')];
    case 'FAULT': return strong(row.subject.replace('all links are whole again', 'all links are repaired'));
    case 'TIMER': return [who, ': timer ', strong(row.subject), ' fires'];
    case 'RECEIVE':
      return [who, ' gets ', strong(row.subject), ` from ${name(row.peer)}`, code(briefFields(row.detail, limits.chars))];
    case 'REQUEST': return [who, row.result ? ' handles ' : ' begins ', request, result(row, limits)];
    case 'END': return [who, ' finishes ', request, result(row, limits)];
    case 'CALL': return [who, ' → ', strong(name(row.peer)), operation, result(row, limits)];
    case 'REPLY': return [who, ' gets the reply to', operation, result(row, {chars: limits.chars * 0.6})];
    case 'RESUME': return [who, ` ${row.subject}`];
    default: return row.subject;
  }
}

/** The same message to several nodes, with the same outcome, is one line. So are writes that follow each other. */
function actions(row, name, limits) {
  const lines = [];
  for (const action of row.actions) {
    const last = lines.at(-1);
    if (action.to >= 0 && last?.text === action.text && last.outcome === action.outcome) last.receivers.push(action.to);
    else lines.push({...action, receivers: [action.to]});
  }
  return lines.map(({text, to, receivers, outcome: fate}, index) => {
    const [, type, fields] = /^([A-Z]\w*)(?: (\w+=.*))?$/s.exec(text) ?? [];
    if (!type) return [html('br', {}), html('span', {class: 'action'}, emphasised(brief(text, limits.chars * 1.5)))];
    const continues = to < 0 && lines[index - 1]?.to < 0;
    return [!continues && html('br', {}), html('span', {class: continues ? 'action further' : 'action'},
      to >= 0 ? ['sends ', strong(type), ` to ${receivers.map(name).join(', ')}`] : type.replace(/^HardState$/, 'Save'),
      code(briefFields(fields ?? '', limits.chars)), outcome(fate))];
  });
}

/** Labs write a log as "1 1 | 3": the terms of its entries, with a bar after the last committed one. */
function smallLog(text) {
  const [committed, open = ''] = text.replaceAll('!', '').split('|');
  const cells = (part, style) => part.split(' ').filter(Boolean).map(word => word.startsWith('..')
    ? html('span', {class: 'cell small snapshot'}, `snapshot ${word.slice(2)}`)
    : html('span', {class: `cell small ${termClass(parseInt(word))} ${style}`}, word.replace('x', '×')));
  return [cells(committed, 'committed'), cells(open, '')];
}

export const termClass = term => `term-${Math.max(0, term) % 6}`;

function changedValue({name, text}, limits) {
  if (name === 'log' && /^[\d .|x!]+$/.test(text)) return smallLog(text);
  const [, now, former] = /^(.*) \(was (.*)\)$/s.exec(text) ?? [];
  return former === undefined
    ? html('mark', {}, brief(text, limits.chars))
    : change(brief(former, limits.chars / 2), brief(now, limits.chars));
}

/** A service's changes are named "table/key" or "table/key.field". The most telling ones are kept. */
function changes(row, limits) {
  const isOfNode = ['BOOT', 'RECEIVE', 'TIMER'].includes(row.kind) || row.changes.every(one => !one.name.includes('/'));
  const score = one => one.text === 'deleted' ? 0 : salience(one.text);
  const best = row.changes.toSorted((one, other) => score(other) - score(one))
    .slice(0, isOfNode ? Infinity : limits.changes);
  return [
    row.changes.filter(one => best.includes(one)).map(one => html('span', {class: 'change'},
      html('span', {class: 'quiet'}, brief(one.name, limits.chars)), ' ', changedValue(one, limits))),
    best.length < row.changes.length && html('span', {class: 'change quiet'}, `+${row.changes.length - best.length} more`),
  ];
}

export function foldInWords(count, topics, isIdle) {
  const events = isIdle ? `${counted(count, 'event')} without a visible change` : counted(count, 'more event');
  return `⋯ ${events}${topics ? ` (${cut(topics, 60)})` : ''}`;
}

/** What a row says: the event, then what it did, what it changed, and what the student's code printed. */
export function rowInWords(view, row, limits) {
  const name = lane => view.run.lanes[lane]?.name ?? '?';
  const isIdle = ['IDLE', 'MINOR'].includes(row.importance);
  const parts = row.kind === 'FOLD'
    ? [html('span', {class: 'quiet'}, foldInWords(row.folded, row.subject, isIdle))]
    : [html('span', {}, sentence(row, name, limits), outcome(row.outcome)),
      changes(row, limits), actions(row, name, limits)];
  return [
    parts.flat(Infinity).filter(Boolean).map(part => [part, ' ']),
    row.output.length > 0 && html('pre', {class: 'output', title: 'Printed by your code'}, row.output.join('\n')),
  ];
}

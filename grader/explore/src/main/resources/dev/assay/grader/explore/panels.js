// What stands around the diagram: the moves to choose from, the state, a step in words, and comparisons.
import {colourOf} from './diagram.js';
import {button, firstEventOfStep, html, inWords} from './elements.js';

const MOST_EVENTS_IN_WORDS = 8;
const LONGEST_FORMER_VALUE = 30;
const KINDS = {message: 'Messages in flight', call: 'Pending calls', timer: 'Timers'};

const moveButton = (choice, about, attributes = {}) => button(choice.label, 'move', choice.move,
  {title: choice.move, 'aria-label': `${choice.label}: ${about}`, ...attributes});

// ---------------------------------------------------------------------------------------------------------- choices

function offers(view, verb, title) {
  const moves = view.offers.filter(move => move.startsWith(`${verb} `));
  return moves.length > 0 && [
    html('h3', {}, title),
    html('div', {class: 'row'}, moves.map(move => button(move.slice(verb.length + 1), 'move', move, {title: move}))),
  ];
}

function waiting(view, one, key) {
  const classes = `card ${one.kind} ${colourOf(view, one.title.split(' ')[0])} ${one.isHeld ? 'held' : ''}`;
  return html('li', {class: classes},
    html('div', {},
      html('p', {}, key <= 9 && html('kbd', {}, key), ' ', html('strong', {}, one.title),
        one.isHeld && [' ', html('span', {class: 'badge'}, 'held')]),
      html('p', {class: 'detail'}, one.detail.replace(/^\((.*)\)$/, '$1'))),
    html('div', {class: 'row'}, one.choices.map((choice, index) =>
      moveButton(choice, one.title, index === 0 ? {class: 'first', 'data-key': key} : {}))));
}

function link(links, from, to) {
  const verb = links[from][to] ? 'cut' : 'mend';
  const move = `${verb} S${from} S${to}`;
  return button(links[from][to] ? '→' : '✕', 'move', move,
    {class: verb, id: `link-${from}-${to}`, title: move,
      'aria-label': `${links[from][to] ? 'Cut' : 'Heal'} the link from S${from} to S${to}`});
}

function network(links, isBothWays) {
  return links.length > 1 && [
    html('h3', {}, 'Links'),
    html('table', {class: 'links'},
      html('tr', {}, html('td', {}), links.map((_, to) => html('th', {scope: 'col'}, `to S${to}`))),
      links.map((row, from) => html('tr', {},
        html('th', {scope: 'row'}, `S${from}`),
        row.map((_, to) => html('td', {}, from !== to && link(links, from, to)))))),
    html('div', {class: 'row'},
      html('label', {}, html('input', {type: 'checkbox', id: 'both', checked: isBothWays}), ' both directions'),
      links.flat().includes(false) && button('Heal all', 'move', 'heal')),
  ];
}

export function choices(view, isBothWays) {
  if (view.run.rule) {
    return html('p', {class: 'quiet'},
      'A rule violation ends the session. Go back to see what caused it, or to make a different move.');
  }
  let key = 0;
  return [
    view.offers.includes('follow') && html('p', {class: 'quiet'},
      '“Next event” follows the test. Any other move takes over from it, and then only the lab’s monitors check the run.'),
    offers(view, 'ask', 'Clients'),
    Object.entries(KINDS).map(([kind, title]) => {
      const some = view.waiting.filter(one => one.kind === kind);
      return some.length > 0 && [html('h3', {}, title), html('ul', {}, some.map(one => waiting(view, one, ++key)))];
    }),
    network(view.links, isBothWays),
    offers(view, 'check', 'Stop all faults and check'),
  ];
}

// ------------------------------------------------------------------------------------------------------------ state

/** A value, with what differs from its former text marked: word by word if both have the same shape. */
function marked(text, former) {
  if (text === former) return text;
  if (former === undefined) return html('mark', {}, text);
  const [words, old] = [text, former].map(one => one.split(/([\s,=()[\]{}]+)/));
  if (words.length === old.length) {
    return words.map((word, index) =>
      word === old[index] ? word : [html('del', {}, old[index]), '\u00a0', html('mark', {}, word)]);
  }
  return [former.length <= LONGEST_FORMER_VALUE && [html('del', {}, former), ' '], html('mark', {}, text)];
}

function values(party, before, group) {
  const old = new Map(before?.values.filter(one => one.group === group).map(one => [one.name, one.text]));
  const own = party.values.filter(one => one.group === group);
  const gone = group === 'rows' ? [...old.keys()].filter(name => own.every(one => one.name !== name)) : [];
  return html('ul', {class: `values ${group}`},
    own.map(({name, text}) =>
      html('li', {}, html('span', {class: 'quiet'}, name), ' ', marked(text, old.get(name)))),
    gone.map(name => html('li', {}, html('del', {}, name))));
}

function party(view, one, before) {
  const moves = view.run.rule ? [] : one.choices;
  const crashPoints = moves.filter(choice => choice.move.includes(' after '));
  const groups = [...new Set(one.status === 'data' ? ['rows'] : one.values.map(value => value.group))];
  return html('li', {class: `card party ${colourOf(view, one.name)} ${one.status === 'down' ? 'held' : ''}`},
    html('div', {class: 'row'},
      html('h3', {}, one.name, ' ', !['up', 'data'].includes(one.status) && html('span', {class: 'badge'}, one.status)),
      moves.filter(choice => !crashPoints.includes(choice)).map(choice => moveButton(choice, one.name))),
    groups.map(group => html('div', {class: `group ${group}`},
      ['disk', 'memory'].includes(group) && html('h4', {}, group), values(one, before, group))),
    crashPoints.length > 0 && html('details', {id: `crash-${one.name}`},
      html('summary', {}, 'Crash inside its next handler'),
      html('p', {class: 'quiet'}, 'Crash after this many effects (such as sends and writes):'),
      html('div', {class: 'row'},
        crashPoints.map(choice => moveButton(choice, `effects before ${one.name} crashes`)))));
}

export function parties({view, before}) {
  const earlier = one => before.find(other =>
    other.name === one.name && (other.status === 'data') === (one.status === 'data'));
  return [
    html('ul', {}, view.parties.map(one => party(view, one, earlier(one)))),
    view.printed && html('details', {id: 'printed'},
      html('summary', {}, 'Output of your code'), html('pre', {}, view.printed)),
  ];
}

// --------------------------------------------------------------------------------------------------------- in words

function sentence(view, event) {
  const name = lane => view.run.lanes[lane].name;
  const message = view.run.messages.find(one => one.id === event.message);
  if (message) {
    return [`${name(event.lane)} receives `, html('code', {}, `${message.type} ${inWords(message.body)}`.trim()),
      ` from ${name(message.from)}`];
  }
  const timer = view.links.length > 0 ? ' handles the timer ' : ': ';
  const verb = {BOOT: ' boots', CRASH: ' crashes', TIMER: timer, REQUEST: ' starts '}[event.kind];
  return event.lane < 0 ? event.what : [name(event.lane), verb, html('code', {}, event.what)];
}

function eventsOfStep(view) {
  const first = firstEventOfStep(view);
  const events = view.run.events.filter(event => event.id >= first).slice(-MOST_EVENTS_IN_WORDS);
  const count = view.run.steps - first;
  return [
    count === 0 && html('p', {class: 'quiet count'}, 'No code runs in this step.'),
    count > events.length && html('p', {class: 'quiet count'}, `${count} events, among them:`),
    html('ul', {class: 'events'}, events.map(event => html('li', {},
      sentence(view, event), event.isStruck && ', and crashes inside the handler',
      [...event.journal.filter(line => line !== 'asked by the tests'),
        ...event.remarks.map(remark => `your trace: ${remark}`),
        ...event.changes.length > 0 ? [`now ${inWords(event.changes)}`] : [],
      ].map(line => html('p', {class: 'detail'}, line))))),
  ];
}

export function step({view, turns, lab, branches, branch}) {
  const number = view.steps.length - 1;
  const turn = turns[number - 1];
  const {refusal} = view.steps.at(-1);
  const note = turn ? turn.note : lab.scenarios.find(one => one.id === branches[branch].name)?.title;
  return [
    html('div', {class: 'row'},
      html('h2', {}, turn ? [`Step ${number} `, html('code', {}, turn.move)] : 'Start'),
      turns[number] && !view.run.rule && html('p', {class: 'quiet'}, 'then ', html('code', {}, turns[number].move))),
    note && html('p', {class: 'note'}, note),
    refusal && html('p', {class: 'banner'}, `This move is not possible with the current code. ${refusal}`),
    eventsOfStep(view),
  ];
}

// --------------------------------------------------------------------------------------------------------- branches

export function comparison({sentence: title, left, right}) {
  const flat = ({view}) => new Map(view.parties.flatMap(one => [
    ...one.status === 'data' ? [] : [[one.name, one.status]],
    ...one.values.map(value => [`${one.name} ${value.group} ${value.name}`, value.text]),
  ]));
  const states = [flat(left), flat(right)];
  const differing = [...new Set(states.flatMap(state => [...state.keys()]))]
    .filter(name => states[0].get(name) !== states[1].get(name));
  const row = (name, cell) => html('tr', {},
    html('th', {scope: 'row'}, name), [left, right].map((side, index) => html('td', {}, cell(side, index))));
  const moves = side => [
    side.moves.slice(0, MOST_EVENTS_IN_WORDS).map(move => html('p', {}, html('code', {}, move))),
    side.moves.length > MOST_EVENTS_IN_WORDS && `and ${side.moves.length - MOST_EVENTS_IN_WORDS} more`,
  ];
  const isOfBranches = left.moves.length + right.moves.length > 0;
  return html('div', {id: 'comparison'},
    html('div', {class: 'row'}, html('h2', {}, title), button('Back to the diagram', 'events', 0)),
    html('table', {},
      html('tr', {}, html('td', {}), [left, right].map(side => html('th', {scope: 'col'}, side.name))),
      row('Result', side => side.verdict),
      isOfBranches ? row('Moves in this branch only', moves) : row('In this step', side => eventsOfStep(side.view)),
      differing.map(name => row(name, (_, index) => html('code', {}, states[index].get(name) ?? '–')))),
    differing.length === 0 && html('p', {class: 'quiet'}, 'The states are the same.'));
}

export const branchList = state => state.branches.map(({name, steps}, index) => html('li', {class: 'row'},
  html(
    'p', {}, html('strong', {}, name), html('span', {class: 'quiet'}, ` ${steps} ${steps === 1 ? 'step' : 'steps'}`)),
  index === state.branch ? html('span', {class: 'badge'}, 'shown') : [
    button('Show', 'branch', index, {'aria-label': `Show ${name}`}),
    button('Compare', 'compare', index, {'aria-label': `Compare with ${name}`}),
  ]));

export const scenarioList = ({lab}) => [
  html('li', {}, button([html('strong', {}, 'No scenario'), ' Start fresh and make every move yourself'], 'fresh', '')),
  lab.scenarios.map(({id, title}) => html('li', {}, button([html('strong', {}, id), ` ${title}`], 'scenario', id))),
];

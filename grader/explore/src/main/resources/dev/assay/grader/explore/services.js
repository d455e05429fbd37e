// The picture of a system of services: its processes, and in a lecture the data that matters at this step.
import {counted, fill, html, overflows} from './elements.js';
import {badges, formerValues, labelOf, pill, valuesOf} from './parties.js';
import {brief, briefChange, salience} from './values.js';

const NAME_CHARS = 36;
const VALUE_CHARS = 64;
const REQUEST_CHARS = 28;

function processChip(state, party) {
  const running = valuesOf(state.view, party, 'requests')[0]?.text;
  return html('li', {class: 'process', 'data-name': party.name},
    pill(state.view, party.name), ' ', html('span', {class: 'quiet'}, labelOf(state, party.name) || 'process'),
    badges(state.view, party), running && [' ', html('code', {title: running}, brief(running, REQUEST_CHARS))]);
}

/**
 * The rows of a table, each with a score by which it keeps its place. What the lab has chosen to show scores highest,
 * and then changed rows. Tables that nobody has written to are configuration, and score 0.
 */
function scoredRows(state, party) {
  const group = party.status === 'data' ? party.values[0]?.group ?? 'rows' : 'memory';
  const former = formerValues(state, party, group);
  const values = valuesOf(state.view, party, group);
  const isWritten = state.view.rows.some(row => row.changes.some(change => change.name.startsWith(`${party.name}/`)));
  const base = {view: 6, rows: isWritten ? 2 : 0, memory: 0}[group];
  const line = (name, content) => html('li', {}, html('span', {class: 'quiet'}, brief(name, NAME_CHARS)), ' ', content);
  const deleted = group === 'rows' ? [...former.keys()].filter(name => values.every(one => one.name !== name)) : [];
  return [
    ...values.map(({name, text}) => {
      const isChanged = former.get(name) !== text && (group !== 'memory' || former.has(name));
      const score = base + (isChanged ? (group === 'memory' ? 0.5 : 2) : 0);
      const isBlank = !isChanged && salience(text) === 0 && group === 'view';
      return {score: isBlank ? 0 : score && score + salience(text) * 0.6,
        element: line(name, briefChange(text, former.get(name), VALUE_CHARS))};
    }),
    ...deleted.map(name => ({score: 1, element: line(name, html('mark', {}, 'deleted'))})),
  ];
}

function table(state, party) {
  const all = scoredRows(state, party);
  const rows = all.filter(row => row.score > 0);
  const more = html('span', {class: 'quiet more'});
  const list = html('ul', {}, rows.map(row => row.element));
  const title = party.status === 'data' ? party.name : `memory of ${party.name}`;
  const element = html('li', {class: 'table'},
    html('p', {}, html('strong', {}, brief(title, REQUEST_CHARS)), ' ', more), list);
  const update = () => {
    const hidden = all.length - list.children.length;
    fill(more, hidden > 0 && party.status === 'data' && `+${counted(hidden, 'row')}`);
    element.hidden = list.children.length === 0;
  };
  update();
  return {element, rows: rows.map(row => ({...row, update}))};
}

/** Draws the services into a box. The data that does not fit is left out, the least important first. */
export function drawServices(box, state, isLecture) {
  const {parties} = state.view;
  const tables = isLecture ? parties.map(party => table(state, party)) : [];
  fill(box,
    html('ul', {class: 'processes'},
      parties.filter(party => party.status !== 'data').map(party => processChip(state, party))),
    html('ul', {class: 'tables'}, tables.map(one => one.element)));
  for (const row of tables.flatMap(one => one.rows).toSorted((one, other) => one.score - other.score)) {
    if (!overflows(box)) return;
    row.element.remove();
    row.update();
  }
}

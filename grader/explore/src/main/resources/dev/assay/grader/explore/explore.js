// The page of assay explore. It keeps no play of its own: it sends an action, and shows the state that comes back.
import {diagram} from './diagram.js';
import {fill, html, millis} from './elements.js';
import * as panels from './panels.js';

const POLL_MILLIS = 400;
const ENDED = 'assay explore is not responding. Start it again and open the address that it prints.';
const $ = id => document.getElementById(id);
const main = document.querySelector('main');

let state;
let queue = Promise.resolve();
let unanswered = 0;
let isBothWays = true;

const stepNumber = () => state.view.steps.length - 1;
const isLecture = () => document.documentElement.classList.contains('lecture');
const say = text => fill($('notice'), text && html('p', {class: 'banner'}, text));

// ---------------------------------------------------------------------------------------------------------- actions

/**
 * Actions go out one after another. Each is made when its turn comes, so that two steps back are two; it may be none.
 */
function act(make) {
  unanswered++;
  main.ariaBusy = 'true';
  queue = queue.then(make).then(action => action && send(action))
    .catch(error => say(`Internal error in the page: ${error}`))
    .finally(() => { main.ariaBusy = String(--unanswered > 0); });
}

async function send(action) {
  const response = await fetch('act', {method: 'POST', body: JSON.stringify(action)}).catch(() => null);
  if (response?.ok) {
    state = await response.json();
    show();
  } else {
    say(response ? await response.text() : ENDED);
  }
}

const move = text => act(() => ({action: 'move', text}));
const go = target => act(() => target() !== stepNumber() && {action: 'go', number: target()});

/** New code, or another tab, changes the session without this page asking. */
async function poll() {
  const response = await fetch('revision').catch(() => null);
  if (!response?.ok) return say(ENDED);
  if (Number(await response.text()) > state?.revision && unanswered === 0) act(() => ({action: 'look'}));
  setTimeout(poll, POLL_MILLIS);
}

// ---------------------------------------------------------------------------------------------------------- showing

function show() {
  const {view, turns} = state;
  const restore = rememberPlace();
  document.title = `${state.title} · assay explore`;
  fill($('title'), state.title);
  fill($('position'), html('strong', {}, `Step ${stepNumber()}`), ` of ${turns.length} · ${millis(view.nowNanos)}`);
  $('slider').max = turns.length;
  if (unanswered === 1) $('slider').value = stepNumber();
  $('back').ariaDisabled = stepNumber() === 0;
  $('forward').ariaDisabled = stepNumber() === turns.length || Boolean(view.run.rule);
  $('next').ariaDisabled = $('run').ariaDisabled = Boolean(view.run.rule);
  $('show-scenarios').hidden = !state.lab.hasPlayground;
  $('name').value = state.branches[state.branch].name;
  fill($('show-branches'), `Branches (${state.branches.length}): `, html('strong', {}, $('name').value));
  fill($('verdict'),
    state.codeProblems && html('div', {class: 'banner broken'},
      'The code that you saved cannot run. The session still uses the last version that could.',
      html('pre', {}, state.codeProblems)),
    view.run.rule && html('p', {class: 'banner broken'}, html('strong', {}, `✗ ${view.run.rule} `), view.run.message));
  say(state.notice);
  fill($('choices'), panels.choices(view, isBothWays));
  fill($('parties'), panels.parties(state));
  fill($('step'), panels.step(state));
  fill($('branch-list'), panels.branchList(state));
  fill($('scenario-list'), panels.scenarioList(state));
  draw();
  restore();
}

let room = {pixels: 0, scale: 1};

function draw() {
  if (!state) return;
  const box = $('drawing');
  fill(box, state.comparison ? panels.comparison(state.comparison) : diagram(state.view, room.pixels, room.scale));
  box.scrollTop = state.comparison ? 0 : box.scrollHeight;
}

/** Panels are made anew. What was open stays open, and the focus stays on the same move or else in its panel. */
function rememberPlace() {
  const open = [...document.querySelectorAll('details[open]')].map(details => details.id);
  const focused = document.activeElement;
  const panel = focused.closest('[tabindex]');
  return () => {
    open.forEach(id => $(id)?.setAttribute('open', ''));
    if (focused.isConnected || !panel) return;
    const same = [...panel.querySelectorAll('[data-text]')].find(one => one.dataset.text === focused.dataset.text);
    ((focused.id && $(focused.id)) || same || panel).focus({preventScroll: true});
  };
}

function setLecture(isOn) {
  document.documentElement.classList.toggle('lecture', isOn);
  $('present').ariaPressed = isOn;
  history.replaceState(null, '', isOn ? '#lecture' : location.pathname);
}

// ------------------------------------------------------------------------------------------------------------ input

const COMMANDS = {
  back: () => go(() => Math.max(0, stepNumber() - 1)),
  forward: () => go(() => Math.min(state.turns.length, stepNumber() + 1)),
  next: () => act(() => {
    const ahead = state.turns[stepNumber()]?.move;
    const follow = ahead === 'follow all' ? ahead : 'follow';
    return {action: 'move', text: state.view.offers.includes('follow') ? follow : 'next'};
  }),
  run: () => move('run 1000'),
  save: () => act(() => ({action: 'save'})),
  present: () => setLecture(!isLecture()),
};

const KEYS = {
  arrowleft: COMMANDS.back,
  arrowright: COMMANDS.forward,
  home: () => go(() => 0),
  end: () => go(() => state.turns.length),
  n: COMMANDS.next,
  r: COMMANDS.run,
  s: COMMANDS.save,
  l: COMMANDS.present,
  m: () => { setLecture(false); $('move').focus(); },
  b: () => { $('show-branches').focus(); $('show-branches').click(); },
  '?': () => $('show-keys').click(),
};

/** What a presenter's remote control sends. */
const LECTURE_KEYS = {pageup: COMMANDS.back, pagedown: COMMANDS.forward};

for (const [id, command] of Object.entries(COMMANDS)) $(id).addEventListener('click', command);

document.addEventListener('click', ({target}) => {
  if (target.id === 'both') isBothWays = target.checked;
  const source = target.closest('[data-action]');
  if (!source) return;
  const {action, text = '', number = 0} = source.dataset;
  const both = isBothWays && source.closest('.links') ? ' both' : '';
  source.closest('[popover]')?.hidePopover();
  act(() => ({action, text: text + both, number: Number(number)}));
});

document.addEventListener('keydown', event => {
  const isTyping = event.target.matches('input:not([type])');
  if (isTyping && event.key === 'Escape') event.target.closest('[tabindex]')?.focus();
  if (isTyping || event.ctrlKey || event.metaKey || event.altKey || !$('shortcuts').checked) return;
  const key = event.key.toLowerCase();
  const command = /^[1-9]$/.test(key)
    ? () => document.querySelector(`[data-key="${key}"]`)?.click()
    : KEYS[key] ?? (isLecture() && LECTURE_KEYS[key]);
  if (!command) return;
  event.preventDefault();
  if (!event.repeat || unanswered === 0) command();
});

$('slider').addEventListener('input', () => go(() => Number($('slider').value)));

$('typed').addEventListener('submit', event => {
  event.preventDefault();
  move($('move').value);
  $('move').select();
});

$('rename').addEventListener('submit', event => {
  event.preventDefault();
  const text = $('name').value;
  act(() => ({action: 'rename', text}));
});

new ResizeObserver(([{contentRect}]) => {
  const scale = parseFloat(getComputedStyle(document.documentElement).fontSize) / 16;
  if (contentRect.width === room.pixels && scale === room.scale) return;
  room = {pixels: contentRect.width, scale};
  draw();
}).observe($('drawing'));

setLecture(location.hash === '#lecture');
act(() => ({action: 'look'}));
poll();

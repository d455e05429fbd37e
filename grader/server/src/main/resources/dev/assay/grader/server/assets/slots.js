// Saves the points and comments of the marking page as they are entered. Each is a slot: an element with data-slot, whose
// field has data-value. A slot remembers the number of the action that it has seen, by which the server finds conflicts.
import { post, problemOf, showProblem } from './forms.js';

const PAUSE_MILLIS = 1500;
const RETRY_MILLIS = 5000;
const { link, work } = document.getElementById('marking').dataset;
const states = new WeakMap();

export const fieldOf = (slot) => slot.querySelector('[data-value]');

const stateOf = (slot) => {
  if (!states.has(slot)) states.set(slot, { saved: fieldOf(slot).defaultValue.trim(), queue: Promise.resolve() });
  return states.get(slot);
};

// After a failed request, the server may or may not have the value, so even the earlier one has to be sent again.
const isDirty = (slot) => stateOf(slot).isUncertain || fieldOf(slot).value.trim() !== stateOf(slot).saved;
const dirtySlots = () => [...document.querySelectorAll('[data-slot]')].filter(isDirty);
const say = (slot, text) => { slot.querySelector('.saved').textContent = text; };

const showConflict = (slot, theirs) => {
  const box = document.getElementById('conflict').content.firstElementChild.cloneNode(true);
  box.querySelector('.who').textContent = theirs.author;
  box.querySelector('.theirs').textContent = theirs.value || '(removed)';
  box.addEventListener('click', ({ target }) => {
    if (!target.dataset.keep) return;
    slot.dataset.seen = theirs.seen;
    stateOf(slot).saved = theirs.value;
    if (target.dataset.keep === 'theirs') fieldOf(slot).value = theirs.value;
    box.remove();
    say(slot, theirs.author);
    fieldOf(slot).focus();
    save(slot);
  });
  slot.append(box);
};

const send = async (slot) => {
  const state = stateOf(slot);
  if (slot.querySelector('.conflict')) return;
  if (!isDirty(slot)) {
    showProblem(slot, '');
    if (state.isEdited) say(slot, state.saved ? 'Saved' : '');
    return;
  }
  const value = fieldOf(slot).value.trim();
  const { slot: kind, ...fields } = slot.dataset;
  const retry = () => { state.timer = setTimeout(() => save(slot), RETRY_MILLIS); };
  say(slot, 'Saving…');
  try {
    const response = await post(`${link}/${kind}`, new URLSearchParams({ ...fields, work, value }));
    if (!response.headers.get('Content-Type')?.startsWith('application/json')) {
      say(slot, 'Not saved');
      showProblem(slot, await problemOf(response), response.status === 401);
      state.isUncertain ||= response.status >= 500;
      if (![400, 404, 409].includes(response.status)) retry();
      return;
    }
    const answer = await response.json();
    state.isUncertain = false;
    showProblem(slot, '');
    document.getElementById('state').textContent = answer.state;
    document.getElementById('outdated').hidden = !answer.isOutdated;
    if (response.ok) {
      slot.dataset.seen = answer.seen;
      state.saved = value;
      slot.classList.remove('unconfirmed');
      say(slot, isDirty(slot) ? 'Not saved yet' : 'Saved');
    } else {
      say(slot, 'Not saved');
      showConflict(slot, answer);
    }
  } catch {
    state.isUncertain = true;
    say(slot, 'Not saved');
    showProblem(slot, 'The server cannot be reached. Keep this page open; it tries again by itself.');
    retry();
  }
};

/** Resolves to whether the server has the slot's value. A slot's requests go one after another. */
export const save = async (slot) => {
  const state = stateOf(slot);
  clearTimeout(state.timer);
  state.queue = state.queue.then(() => send(slot));
  await state.queue;
  return !isDirty(slot) && !slot.querySelector('.conflict');
};

/** Resolves to whether everything is saved, and otherwise moves the focus to what is not. */
export const saveAll = async () => {
  await Promise.all([...document.querySelectorAll('[data-slot]')].map(save));
  const [unsaved] = dirtySlots();
  if (unsaved) fieldOf(unsaved).focus();
  return !unsaved;
};

document.addEventListener('input', ({ target }) => {
  if (!target.matches('[data-value]')) return;
  const slot = target.closest('[data-slot]');
  const state = stateOf(slot);
  clearTimeout(state.timer);
  state.isEdited = true;
  say(slot, 'Not saved yet');
  state.timer = setTimeout(() => save(slot), PAUSE_MILLIS);
});
document.addEventListener('change', ({ target }) => {
  if (target.matches('[data-value]')) save(target.closest('[data-slot]'));
});
document.addEventListener('visibilitychange', () => dirtySlots().forEach(save));
window.addEventListener('beforeunload', (event) => {
  if (dirtySlots().map(save).length > 0) event.preventDefault();
});
// Something may have been typed before this script ran.
dirtySlots().forEach(save);

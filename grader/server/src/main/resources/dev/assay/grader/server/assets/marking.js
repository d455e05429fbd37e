// The marking page: adding, reusing and deleting comments, the keys, and the parts that load when they are opened.
// All markup comes from the server's templates. This script only moves it, and never builds any from text.
import { parse, problemOf, sendFormsInPlace } from './forms.js';
import { fieldOf, save, saveAll } from './slots.js';

const { work } = document.getElementById('marking').dataset;
const openers = new WeakMap();

sendFormsInPlace(async () => {
  const isSaved = await saveAll();
  // An answer may change points that were edited on this page, which is no conflict.
  for (const field of document.querySelectorAll('[data-of-item]')) {
    const slot = document.querySelector(`[data-item="${CSS.escape(field.dataset.ofItem)}" i]`);
    if (slot) field.value = slot.dataset.seen;
  }
  return isSaved;
});

const fillReusable = (select) => {
  const onPage = [...document.querySelectorAll('.note textarea')].map((field) => field.value.trim());
  const earlier = [...document.getElementById('reusable').content.children].map((item) => item.textContent);
  const texts = [...new Set([...onPage, ...earlier])].filter(Boolean);
  select.append(...texts.map((text) => new Option(text.length > 90 ? `${text.slice(0, 90)}…` : text, text)));
  select.hidden = texts.length === 0;
};

/** Adds an empty comment to a container. A double click finds the one that the first click has added. */
const addComment = (container, path, line, opener) => {
  let note = [...container.querySelectorAll('.note')].find((one) => !fieldOf(one).value);
  if (!note) {
    note = document.getElementById('new-comment').content.firstElementChild.cloneNode(true);
    Object.assign(note.dataset, { id: crypto.randomUUID(), path, line });
    fillReusable(note.querySelector('select'));
    container.append(note);
  }
  openers.set(note, opener);
  fieldOf(note).focus();
};

/** Leaves a comment, and takes it off the page if it is empty. */
const close = async (note) => {
  const isSaved = await save(note);
  if (!isSaved) return;
  if (note.contains(document.activeElement)) {
    (openers.get(note) ?? note.closest('.row')?.querySelector('.at') ?? document.getElementById('add-comment')).focus();
  }
  if (!fieldOf(note).value.trim()) note.remove();
};

document.addEventListener('click', ({ target }) => {
  const note = target.closest('.note');
  const row = target.closest('.row');
  if (target.matches('.delete')) {
    fieldOf(note).value = '';
    close(note);
  } else if (target.id === 'add-comment') {
    addComment(document.getElementById('overall'), '', 0, target);
  } else if (row && !note && !target.dataset.keep && (target.matches('.at') || getSelection().isCollapsed)) {
    const number = row.querySelector('.at');
    addComment(row, row.closest('[data-path]').dataset.path, number.textContent, number);
  }
});

document.addEventListener('change', ({ target }) => {
  if (!target.matches('.note select') || !target.value) return;
  const note = target.closest('.note');
  const field = fieldOf(note);
  // Arrow keys choose one option after another, so a choice replaces the last one, but never typed text.
  const typed = field.value.trim();
  const last = target.reused ?? '';
  field.value = [typed.endsWith(last) ? typed.slice(0, typed.length - last.length).trim() : typed, target.value]
    .filter(Boolean).join('\n');
  target.reused = target.value;
  field.dispatchEvent(new Event('input', { bubbles: true }));
  save(note);
});

document.addEventListener('keydown', (event) => {
  const { target, key } = event;
  const hasModifier = event.ctrlKey || event.metaKey || event.altKey;
  if (target.closest('.note') && (key === 'Escape' || (key === 'Enter' && hasModifier))) {
    close(target.closest('.note'));
  } else if (target.matches('.at') && (key === 'ArrowDown' || key === 'ArrowUp')) {
    const row = target.parentElement;
    (key === 'ArrowDown' ? row.nextElementSibling : row.previousElementSibling)?.querySelector('.at').focus();
  } else if (key === 'n' && !hasModifier && !event.repeat && !target.matches('textarea, select, [data-send] input')) {
    document.getElementById('next').requestSubmit();
  } else {
    return;
  }
  event.preventDefault();
});

/** A file loads once, and the history each time that it is opened. */
const load = async (details) => {
  if (!details.open || !details.dataset.load || details.ariaBusy) return;
  details.ariaBusy = 'true';
  const place = details.querySelector('.loaded');
  try {
    if (!details.dataset.path) await saveAll();
    const response = await fetch(`${details.dataset.load}?${new URLSearchParams({ work })}`);
    if (response.redirected) {
      place.textContent = 'Your session has ended. Sign in in a new tab, and open this again.';
    } else if (response.ok) {
      place.replaceChildren(...(await parse(response)).body.childNodes);
      if (details.dataset.path) delete details.dataset.load;
    } else {
      place.textContent = await problemOf(response);
    }
  } catch {
    place.textContent = 'The server cannot be reached. Close this, and open it again.';
  } finally {
    details.ariaBusy = null;
  }
};

document.addEventListener('toggle', ({ target }) => load(target), true);
for (const details of document.querySelectorAll('[open][data-load]')) await load(details);

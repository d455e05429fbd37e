// Improves pages that also work without it: a refused upload keeps its chosen files, and a result appears by itself.
// All markup comes from the server's templates. This script only moves it, and never builds any from text.
import { parse, post, sendFormsInPlace, showProblem } from './forms.js';

sendFormsInPlace();

const pause = (seconds) => new Promise((done) => { setTimeout(done, seconds * 1000); });

const send = async (form) => {
  const response = await post(form.action, new FormData(form));
  if (response.ok) {
    location.assign(response.url);
    return;
  }
  const page = await parse(response);
  const confirmation = page.getElementById('confirmation');
  if (confirmation && response.status === 409) {
    form.querySelector('#confirmation').replaceWith(confirmation);
    confirmation.querySelector('input')?.focus();
  }
  const fromProxy = `The server answered with error ${response.status}. Send your upload again; it will not count twice.`;
  showProblem(form, page.getElementById('problem')?.textContent || fromProxy, response.status === 401);
};

for (const form of document.querySelectorAll('form[data-max-bytes]')) {
  const button = form.querySelector('button');
  const label = button.textContent;
  form.addEventListener('submit', async (event) => {
    event.preventDefault();
    if (button.ariaDisabled === 'true') return;
    const maxBytes = Number(form.dataset.maxBytes);
    if ([...form.elements.files.files].reduce((sum, file) => sum + file.size, 0) > maxBytes) {
      showProblem(form, `The limit is ${maxBytes >> 20} MB, so nothing was sent. Zip only your src folder.`);
      return;
    }
    showProblem(form, '');
    Object.assign(button, { ariaDisabled: 'true', textContent: 'Uploading…' });
    try {
      await send(form);
    } catch {
      showProblem(form, 'The upload did not get through, or a file has changed since you chose it. '
        + 'Choose your files and send them again; they will not count twice.');
    } finally {
      Object.assign(button, { ariaDisabled: null, textContent: label });
    }
  });
}

// The server holds each request until the result is there. Parts with data-live are then replaced by their new text.
const follow = async () => {
  for (let live; (live = document.querySelector('[data-pending]')); await pause(1)) {
    try {
      let response = await fetch(`${live.dataset.pending}?wait=25`);
      if (response.ok && live.dataset.pending !== location.pathname) {
        await response.text();
        // The class's grades, which say which attempt counts, follow a result by a moment.
        await pause(2);
        response = await fetch(location.pathname);
      }
      if (response.redirected || response.status === 404) {
        live.textContent = 'Your session has ended or your access has changed. The upload is stored. Reload this page.';
        return;
      }
      if (!response.ok) throw new Error(response.statusText);
      for (const fresh of (await parse(response)).querySelectorAll('[data-live]')) {
        const old = document.getElementById(fresh.id);
        if (!old || old.textContent === fresh.textContent) continue;
        old.replaceChildren(...fresh.childNodes);
        if (fresh.dataset.pending) old.dataset.pending = fresh.dataset.pending;
        else delete old.dataset.pending;
      }
    } catch {
      // The server is restarting or the network is down. The upload is stored, so asking later is enough.
      await pause(5);
    }
  }
};
follow();

// Posts forms without leaving the page, so that a refusal or an ended session never loses what was entered.

export const parse = async (response) => new DOMParser().parseFromString(await response.text(), 'text/html');

/** Shows a text in the element's place for problems. */
export const showProblem = (element, text, offersSignIn = false) => {
  const place = element.querySelector('.problem');
  place.textContent = text;
  if (offersSignIn) {
    place.append(' ', Object.assign(document.createElement('a'), { href: '/sign-in', target: '_blank', text: 'Sign in' }));
  }
};

/** The message of an error page, which may be a proxy's. */
export const problemOf = async (response) => (await parse(response)).getElementById('problem')?.textContent
  || `The server answered with error ${response.status}. Try again in a minute.`;

/** Posts FormData or URLSearchParams with the session's token. */
export const post = async (address, body) => {
  const send = () => {
    body.set('_token', document.querySelector('[name="_token"]').value);
    return fetch(address, { method: 'POST', body });
  };
  const response = await send();
  if (response.status !== 403) return response;
  // The visitor may have signed in again in another tab. The refusal's page has the new session's token.
  // If another member has signed in there, the form would be sent in their name.
  const page = await parse(response.clone());
  const memberOf = (root) => root.querySelector('.account')?.dataset.member;
  const token = page.querySelector('[name="_token"]')?.value;
  if (!token || token === body.get('_token') || memberOf(page) !== memberOf(document)) return response;
  document.querySelectorAll('[name="_token"]').forEach((field) => { field.value = token; });
  return send();
};

// An unsent text stays in this tab. The key has the member, because another user may sign in there.
const draftKey = (form) => `${document.querySelector('.account').dataset.member} ${form.getAttribute('action')}`;

/** Handles the forms with data-send. A form waits for `isReady`, and is not sent if that gives false. */
export const sendFormsInPlace = (isReady = async () => true) => {
  let isLeaving = false;
  const drafts = [...document.querySelectorAll('[data-send] textarea')];
  for (const field of drafts) {
    field.value ||= sessionStorage.getItem(draftKey(field.form)) ?? '';
    if (field.value) field.closest('details')?.toggleAttribute('open', true);
    field.addEventListener('input', () => sessionStorage.setItem(draftKey(field.form), field.value));
  }
  document.addEventListener('submit', async (event) => {
    const form = event.target;
    if (!form.matches('[data-send]')) return;
    event.preventDefault();
    if (form.ariaBusy === 'true') return;
    form.ariaBusy = 'true';
    showProblem(form, '');
    try {
      if (!await isReady()) {
        showProblem(form, 'Something on this page is not saved yet. Settle that first.');
        return;
      }
      const response = await post(form.getAttribute('action'), new URLSearchParams(new FormData(form)));
      if (response.ok) {
        sessionStorage.removeItem(draftKey(form));
        isLeaving = true;
        location.assign(response.url);
        // The form stays busy while the next page loads.
        await new Promise((done) => { setTimeout(done, 3000); });
      } else {
        showProblem(form, await problemOf(response), response.status === 401);
      }
    } catch {
      showProblem(form, 'The server cannot be reached. Send this again; it will not count twice.');
    } finally {
      form.ariaBusy = null;
    }
  });
  window.addEventListener('beforeunload', (event) => {
    if (!isLeaving && drafts.some((field) => field.value.trim())) event.preventDefault();
  });
};

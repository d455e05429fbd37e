// Makes elements. Texts become text nodes and never markup: most of them come from a student's code.

/** Keys pad their numbers to 19 digits, which nobody wants to read. */
export const unpadded = text => text.replace(/\b(?=\d{19}\b)0{4,}(?=\d)/g, '0…');

/** Replaces what is in an element. Children may be nested arrays; what is false, null or empty is left out. */
export function fill(element, ...children) {
  element.replaceChildren(...children.flat(Infinity).filter(child => child || child === 0)
    .map(child => typeof child === 'string' ? unpadded(child) : child));
  return element;
}

function made(element, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) {
    if (value !== false && value !== undefined) element.setAttribute(name, value === true ? '' : value);
  }
  return fill(element, children);
}

export const html = (tag, attributes, ...children) => made(document.createElement(tag), attributes, children);

export const svg = (tag, attributes, ...children) =>
  made(document.createElementNS('http://www.w3.org/2000/svg', tag), attributes, children);

/** A button that asks the server for an action, with a text or a number. */
export const button = (label, action, value, attributes = {}) => html('button', {
  'data-action': action, [typeof value === 'number' ? 'data-number' : 'data-text']: value, ...attributes,
}, label);

const THOUSANDS = new Intl.NumberFormat('en-US');

export const millis = nanos => `${THOUSANDS.format(Math.floor(nanos / 1e6))} ms`;

/** Named values on one line. A call's arguments are one value without a name of its own. */
export const inWords = values => values.map(({name, text}) => name === 'of' ? text : `${name}=${text}`).join(' ');

/** The id of the first event of the present step. */
export const firstEventOfStep = view => view.steps.at(-2)?.events ?? 0;

// Makes elements. Texts become text nodes and never markup: most of them come from a student's code.

/** Keys pad their numbers to 19 digits, which nobody wants to read. */
export const unpadded = text => text.replace(/\b(?=\d{19}\b)0+(?=\d)/g, '');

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

export const counted = (count, noun) => `${THOUSANDS.format(count)} ${noun}${count === 1 ? '' : 's'}`;

export const overflows = element => element.scrollHeight > element.clientHeight + 1;

/** The size of an element's type, in pixels. */
export const emOf = element => parseFloat(getComputedStyle(element).fontSize);

export const cross = (x, y, r) =>
  svg('path', {class: 'cross', d: `M${x - r} ${y - r}l${2 * r} ${2 * r}m0 ${-2 * r}l${-2 * r} ${2 * r}`});

/** An arrowhead whose tip is at (x, y) and that points away from (fromX, fromY). */
export const arrowhead = (x, y, fromX, fromY, size) => svg('path', {
  class: 'tip',
  d: `M0 0l${-size} ${-size * 0.45}v${size * 0.9}z`,
  transform: `translate(${x} ${y}) rotate(${Math.atan2(y - fromY, x - fromX) * 180 / Math.PI})`,
});

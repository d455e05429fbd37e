// Values arrive as text, such as "Row(id=7, value=Order(status=PAID))". This module shortens and compares them field by
// field, so that a status stays visible where a timestamp has to go.
import {html, unpadded} from './elements.js';

const RECORD = /^(\w*)[([{](.*?)[)\]}]?$/s;
const NAMED = /^([^=([{]+)=(.*)$/s;
const DIGEST = /\b([0-9a-f]{8})[0-9a-f]{24,}/g;
const SIGNAL = /\b(true|false|[A-Z][A-Z_]{3,})\b/;

export const cut = (text, maxChars) => text.length <= maxChars ? text : `${text.slice(0, Math.max(1, maxChars - 1))}…`;

/** Splits at commas, and at spaces before a name, outside of all brackets. */
function items(text) {
  const found = [];
  let [depth, start] = [0, 0];
  for (const {0: token, index} of text.matchAll(/[([{]|[)\]}]|, | (?=\w+=)/g)) {
    if ('([{'.includes(token)) depth++;
    else if (')]}'.includes(token)) depth--;
    else if (depth === 0) {
      found.push(text.slice(start, index));
      start = index + token.length;
    }
  }
  return [...found, text.slice(start)];
}

/** The fields of a record and of the records inside it. A list, or any other text, is one field. */
function fields(text, path = [], mapKeys = []) {
  const record = RECORD.exec(text);
  if (!record || text.startsWith('[') || !record[2].includes('=')) {
    return [{key: path.join('.'), name: [...new Set([...mapKeys, ...path.slice(-1)])].join('.'), text}];
  }
  return items(record[2]).flatMap(item => {
    const [, name, value] = NAMED.exec(item) ?? [];
    return name ? fields(value, [...path, name], text.startsWith('{') ? [...mapKeys, name] : mapKeys)
      : fields(item, path, mapKeys);
  });
}

/** How much a value tells a reader: 3 for a status, 0 for a timestamp or an empty value. */
export function salience(text) {
  if (/^(0|-1|""|\[]|{}|null|nothing|empty|\d{9,}( \(was \d+\))?|)$/.test(text)) return 0;
  return /\b[A-Z][A-Z_]{3,}\b/.test(text) ? 3 : SIGNAL.test(text) ? 2.5 : text.startsWith('[') ? 2 : 1;
}

const inWords = ({name, text}) => name ? `${name}=${text}` : text;

/** The fields that tell the most and fit, in their own order. The first is kept in any case. */
function chosen(all, maxChars, score = field => salience(field.text)) {
  if (all.map(inWords).join(', ').length <= maxChars) return all;
  const kept = [];
  let room = maxChars;
  for (const field of all.toSorted((one, other) => score(other) - score(one))) {
    const words = inWords(field);
    if (kept.length === 0 || (words.length <= room && score(field) > 0 && !kept.some(one => inWords(one) === words))) {
      kept.push(field);
      room -= words.length + 2;
    }
  }
  return all.filter(field => kept.includes(field));
}

const shortField = (field, maxChars) => ({...field, text: brief(field.text, maxChars)});

/** A value in about so many characters. An ellipsis marks what is left out. */
export function brief(whole, maxChars) {
  const text = maxChars === Infinity ? whole : unpadded(whole).replace(DIGEST, '$1…');
  const record = RECORD.exec(text);
  if (text.length <= maxChars || !record || !text.includes('=')) return cut(text, maxChars);
  if (text.startsWith('[')) {
    const elements = items(record[2]);
    return `[${brief(elements[0], maxChars - 4)}${elements.length > 1 ? ', …' : ''}]`;
  }
  const all = fields(text).map(field => shortField(field, Math.floor(maxChars * 0.7)));
  const kept = chosen(all, maxChars - record[1].length - 4);
  return `${record[1]}(${kept.map(inWords).join(', ')}${kept.length < all.length ? ', …' : ''})`;
}

/** The same for fields without brackets around them, such as "term=1 granted=false". */
export function briefFields(whole, maxChars) {
  const text = unpadded(whole).replace(/\b[A-Z]\w*\[([^[\]]*)]/g, '($1)');
  if (text.length <= maxChars) return text;
  const all = items(text).map(item => NAMED.exec(item) ?? [item, '', item])
    .map(([, name, value]) => shortField({name, text: value}, Math.floor(maxChars * 0.6)));
  const kept = chosen(all, maxChars, field => salience(field.text) + (field === all[0] ? 2 : 0));
  return kept.map(inWords).join(' ') + (kept.length < all.length ? ' …' : '');
}

/** The fields whose true or false is a yes or a no. */
export const ANSWER_FIELD = '(?:granted|success|ok|allowed|accepted|tracked|promised)=';

/** A text with its statuses and booleans in bold. A yes is green, and a no is red. */
export const emphasised = text => text.split(new RegExp(SIGNAL, 'g'))
  .map((part, index, parts) => {
    const isAnswer = /^(true|false)$/.test(part) && new RegExp(`(^|${ANSWER_FIELD})$`).test(parts[index - 1]);
    return index % 2 ? html('b', {class: isAnswer && part}, part) : part;
  });

export const change = (former, text) => [html('del', {}, former), ' ', html('mark', {}, text)];

/** A value in about so many characters, with the fields first that differ from its former text, which may be missing. */
export function briefChange(text, former, maxChars) {
  if (former === undefined) return html('mark', {}, brief(text, maxChars).replace(/^\w*\((.*=.*)\)$/s, '$1'));
  const old = new Map(fields(unpadded(former)).map(field => [field.key, field.text]));
  const all = fields(unpadded(text)).map(field => ({
    ...shortField(field, maxChars),
    former: old.get(field.key) === field.text ? undefined : brief(old.get(field.key) ?? '', maxChars / 2),
  }));
  const score = field => salience(field.text) + (field.former !== undefined && salience(field.text) > 0 ? 3 : 0);
  const kept = chosen(all, maxChars, score);
  return [
    kept.map((field, index) => [
      index > 0 && ', ', field.name && `${field.name}=`,
      field.former === undefined ? field.text : change(field.former, field.text),
    ]),
    kept.length < all.length && ', …',
  ];
}

/** A whole value, with what differs from its former text marked: word by word if both have the same shape. */
export function marked(text, former) {
  const MAX_FORMER_CHARS = 30;
  if (text === former) return text;
  if (former === undefined) return html('mark', {}, text);
  const [words, old] = [text, former].map(one => one.split(/([\s,=()[\]{}]+)/));
  if (words.length === old.length) {
    return words.map((word, index) =>
      word === old[index] ? word : [html('del', {}, old[index], '\u00a0'), html('mark', {}, word)]);
  }
  return [former.length <= MAX_FORMER_CHARS && html('del', {}, former, '\u00a0'), html('mark', {}, text)];
}

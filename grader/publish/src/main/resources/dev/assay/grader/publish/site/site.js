// What a page does besides being read: it can be searched, and all of it can be reached with the keyboard.
(() => {
  'use strict';
  const RESULTS_PER_PAGE = 20;
  // Equally exact results are grouped by the kind of their page. The API reference comes after these.
  const KINDS = ['Lab', 'Labs', 'Guide'];
  const LONGEST = 140;
  const search = document.querySelector('.search');
  const query = document.getElementById('_query');
  const found = document.getElementById('_found');
  const list = found.querySelector('ol');
  const count = document.getElementById('_count');
  const more = document.getElementById('_more');
  let results = [];
  let sections = null;
  let index = null;
  let loading = false;
  let hasFailed = false;

  // A page that was opened from a folder may load scripts, but no other data: so the index is a script too.
  const load = (file) => new Promise((done, failed) => {
    const script = document.createElement('script');
    script.src = `assets/${file}`;
    script.onload = done;
    script.onerror = failed;
    document.head.append(script);
  });

  window.assaySections = (all) => { sections = all; };

  // A word is found as it stands, as far as it has been typed, and in its other forms.
  const bothForms = (word) => [word.clone(), lunr.stemmer(word)];

  // A name is also found by its later parts: setElectionTimer by Election, ElectionTimer and Timer.
  const BETWEEN_PARTS = /(?<=[\p{Ll}\p{N}])(?=\p{Lu})|(?<=\p{Lu})(?=\p{Lu}\p{Ll}{2})/u;
  const laterParts = (name) => name.split(BETWEEN_PARTS).slice(1)
    .flatMap((part, at, parts) => [...new Set([part, parts.slice(at).join('')])]);
  const withParts = (text) => [text, ...text.split(BETWEEN_WORDS).flatMap(laterParts)].join(' ');

  const build = async () => {
    await Promise.all([load('lunr.js'), load('search-index.js')]);
    lunr.Pipeline.registerFunction(bothForms, 'bothForms');
    lunr.tokenizer.separator = BETWEEN_WORDS;
    index = lunr(function () {
      this.pipeline.reset();
      this.pipeline.add(bothForms);
      this.ref('place');
      this.field('title', { boost: 8 });
      this.field('page', { boost: 3 });
      this.field('text');
      sections.forEach(({ title, page, text }, place) =>
        this.add({ title: withParts(title), page: withParts(page), text: withParts(text), place }));
    });
  };

  // After a failure, the next visit to the box tries again.
  const prepare = async () => {
    if (loading) return;
    loading = true;
    hasFailed = false;
    try {
      await build();
    } catch (error) {
      console.error('The search index could not be loaded.', error);
      loading = false;
      hasFailed = true;
    }
    show();
  };

  // Names in code are words too: Node.timer(String) has three.
  const BETWEEN_WORDS = /[^\p{L}\p{N}]+/u;
  const wordsOf = (text) => text.toLowerCase().split(BETWEEN_WORDS).filter((word) => word);
  const words = () => wordsOf(query.value);

  // Finds a query of several words as it was typed, whatever stands between them; null for a single word.
  const phrase = () => (words().length < 2 ? null
    : new RegExp(`(?<![\\p{L}\\p{N}])${words().join('[^\\p{L}\\p{N}]+')}(?![\\p{L}\\p{N}])`, 'iu'));

  // First the class that the query names, with or without its outer class and package. Then the phrase in a heading or a text.
  const exactness = ({ type, page, title, text }, exact) => {
    const isNamed = type && ` ${wordsOf(`${page}.${type}`).join(' ')}`.endsWith(` ${words().join(' ')}`);
    return [isNamed, exact?.test(title), exact?.test(text), true].findIndex(Boolean);
  };

  const group = ({ kind }) => (KINDS.includes(kind) ? KINDS.indexOf(kind) : KINDS.length);

  // Every word has to be there, as it is, in another form, or as the beginning of a longer one.
  const matches = () => {
    const scores = words().map((word) => new Map(index.query((q) => {
      q.term(word, { boost: 10, usePipeline: true });
      q.term(word, { wildcard: lunr.Query.wildcard.TRAILING, usePipeline: false });
    }).map((match) => [match.ref, match.score])));
    const exact = phrase();
    return [...(scores[0] ?? new Map()).keys()]
      .filter((ref) => scores.every((each) => each.has(ref)))
      .map((ref) => ({ section: sections[ref], score: scores.reduce((sum, each) => sum + each.get(ref), 0) }))
      .map((match) => ({ ...match, rank: exactness(match.section, exact) }))
      .sort((one, other) => one.rank - other.rank || group(one.section) - group(other.section) || other.score - one.score)
      .map((match) => match.section);
  };

  const element = (name, className, ...children) => {
    const made = document.createElement(name);
    if (className) made.className = className;
    made.append(...children);
    return made;
  };

  // A piece of the text around the phrase, or else the first word that was looked for, with that marked.
  const excerpt = (text) => {
    const lower = text.toLowerCase();
    const whole = phrase()?.exec(text);
    const hit = whole ? { word: whole[0], at: whole.index }
      : words().map((word) => ({ word, at: lower.indexOf(word) })).find(({ at }) => at >= 0);
    const from = hit ? Math.max(0, text.lastIndexOf(' ', hit.at - 50)) : 0;
    const to = text.length > from + LONGEST ? text.lastIndexOf(' ', from + LONGEST) : text.length;
    const end = to < text.length ? ' …' : '';
    if (!hit) return [text.slice(0, to) + end];
    const after = hit.at + hit.word.length;
    return [(from > 0 ? '… ' : '') + text.slice(from, hit.at), element('mark', '', text.slice(hit.at, after)),
      text.slice(after, Math.max(after, to)) + end];
  };

  const item = (section) => {
    const link = element('a', '', element('strong', '', section.title));
    if (section.page !== section.title) link.append(element('span', 'where', section.page));
    link.append(element('p', 'excerpt', ...excerpt(section.text)));
    link.href = section.href;
    return element('li', '', link);
  };

  // Lists the next results, and returns their items.
  const listMore = () => {
    const items = results.slice(list.children.length, list.children.length + RESULTS_PER_PAGE).map(item);
    list.append(...items);
    const left = results.length - list.children.length;
    more.hidden = left === 0;
    more.textContent = `Show more (${left} left)`;
    return items;
  };

  const show = () => {
    found.hidden = words().length === 0;
    if (!index) count.textContent = hasFailed ? 'The search index could not be loaded. Reload the page to try again.' : '';
    if (found.hidden || !index) return;
    results = matches();
    count.textContent = ['Nothing found', '1 result'][results.length] ?? `${results.length} results`;
    list.replaceChildren();
    listMore();
    found.scrollTop = 0;
  };

  const close = () => { found.hidden = true; };

  search.hidden = false;
  query.addEventListener('focus', () => { prepare(); show(); });
  query.addEventListener('input', show);
  list.addEventListener('click', close);
  more.addEventListener('click', () => listMore()[0].querySelector('a').focus());
  document.addEventListener('pointerdown', (event) => { if (!search.contains(event.target)) close(); });
  search.addEventListener('focusout', (event) => { if (event.relatedTarget && !search.contains(event.relatedTarget)) close(); });
  document.addEventListener('keydown', (event) => {
    const links = [query, ...found.querySelectorAll('a, button:not([hidden])')];
    const here = links.indexOf(document.activeElement);
    if (event.key === '/' && !event.ctrlKey && !event.metaKey && document.activeElement !== query) {
      event.preventDefault();
      query.focus();
      query.select();
    } else if (event.key === 'Escape' && !found.hidden) {
      query.focus();
      close();
    } else if (here >= 0 && !found.hidden && (event.key === 'ArrowDown' || event.key === 'ArrowUp')) {
      event.preventDefault();
      links[Math.min(links.length - 1, Math.max(0, here + (event.key === 'ArrowDown' ? 1 : -1)))].focus();
    } else if (here === 0 && !found.hidden && event.key === 'Enter' && links.length > 1) {
      links[1].click();
    }
  });

  // The site may have been built before a date that has passed by now.
  const showNotices = () => document.querySelectorAll('[data-after]').forEach((notice) => {
    if (Date.now() > Date.parse(notice.dataset.after)) notice.hidden = false;
  });
  showNotices();
  document.addEventListener('visibilitychange', showNotices);

  // What scrolls sideways can be reached with the keyboard; the rest is no stop on the way.
  const reach = () => document.querySelectorAll('pre, .wide').forEach((part) => {
    if (part.scrollWidth > part.clientWidth) part.tabIndex = 0;
    else part.removeAttribute('tabindex');
  });
  reach();
  addEventListener('load', reach);
  addEventListener('resize', reach);

  const contents = document.querySelector('.contents details');
  if (contents && matchMedia('(max-width: 69.99rem)').matches) contents.open = false;
})();

import {read} from './api.js';
import {element, fill} from './dom.js';
import {messageOf} from './failure.js';
import {encoded, linkTo} from './paths.js';

/** The search begins when the user has paused typing for so long. */
const REST_MS = 300;
const FOUND_MAX = 500;

/**
 * Returns a field that finds znodes by a part of their name, and shows the results in place of the tree. A text that begins
 * with a slash is a path, which Enter opens.
 */
export function searchField(tree) {
  const results = element('div.results', {hidden: true, 'aria-live': 'polite'});
  const input = element('input', {
    type: 'search',
    placeholder: 'Search names, or enter a /path',
    'aria-label': 'Search',
    spellcheck: 'false',
    autocomplete: 'off',
    'data-key': '/',
    oninput: () => begin(),
    onkeydown: event => {
      if (event.key === 'Enter' && input.value.startsWith('/')) {
        location.hash = linkTo(input.value.replace(/(?<=.)\/+$/, ''));
      } else if (event.key === 'Escape') {
        input.value = '';
        begin();
        tree.focus();
      } else if (event.key === 'ArrowDown') {
        event.preventDefault();
        (results.querySelector('a') ?? tree).focus();
      }
    },
  });
  let running = new AbortController();

  function begin() {
    running.abort();
    running = new AbortController();
    const text = input.value.trim();
    const isSearch = text !== '' && !text.startsWith('/');
    tree.hidden = isSearch;
    results.hidden = !isSearch;
    if (isSearch) {
      const {signal} = running;
      fill(results);
      setTimeout(() => !signal.aborted && search(text, signal), REST_MS);
    }
  }

  async function search(text, signal) {
    const progress = element('p.hint', {}, 'Searching…');
    const list = element('ul.paths');
    fill(results, progress, list);
    let visited = 0;
    let after = '';
    do {
      const query = new URLSearchParams({name: text, ...(after ? {after} : {})});
      let page;
      try {
        page = await read(`search${encoded('/')}?${query}`, {signal});
      } catch (failure) {
        if (!signal.aborted) {
          fill(progress, messageOf(failure));
        }
        return;
      }
      visited += page.visited;
      after = page.next;
      list.append(...page.paths.map(path => element('li', {}, element('a', {href: linkTo(path), title: path}, ...marked(path, text)))));
      const state = after === null ? 'Searched' : 'Searching…';
      fill(progress, `${state} ${visited.toLocaleString()} znodes, found ${list.children.length.toLocaleString()}`);
    } while (after !== null && list.children.length < FOUND_MAX);
    if (after !== null) {
      progress.append('. Enter more of the name to see others.');
    }
  }
  return {input, results};
}

/** Returns the path with the place that matches. */
function marked(path, text) {
  const at = path.toLowerCase().lastIndexOf(text.toLowerCase());
  return at < 0 ? [path] : [path.slice(0, at), element('mark', {}, path.slice(at, at + text.length)), path.slice(at + text.length)];
}

import {address, read} from './api.js';
import {checkbox} from './dialog.js';
import {element, fill} from './dom.js';
import {messageOf} from './failure.js';
import {encoded, linkTo} from './paths.js';
import {counted} from './units.js';

/** The search begins when the user has paused typing for so long. */
const REST_MS = 400;
const FOUND_MAX = 500;

/**
 * Returns a field that finds znodes by a part of their path or value, and shows the results in place of the tree. Enter
 * opens a text that begins with a slash as a path.
 *
 * @param selected returns the path of the shown znode
 * @param ending ends the search
 */
export function searchField(tree, selected, ending) {
  const inValues = element('input', {type: 'checkbox', name: 'values', checked: true, onchange: () => begin()});
  const isNarrow = element('input', {type: 'checkbox', name: 'narrow', onchange: () => begin()});
  const found = element('div', {'aria-live': 'polite'});
  const results = element('div.results', {hidden: true}, checkbox(inValues, 'Also in values'), checkbox(isNarrow, 'Only below the shown znode'), found);
  const input = element('input', {
    type: 'search',
    placeholder: 'Search paths and values',
    'aria-label': 'Search',
    spellcheck: 'false',
    autocomplete: 'off',
    'data-key': '/',
    oninput: () => begin(),
    onkeydown: event => {
      if (event.key === 'Enter' && input.value.startsWith('/')) {
        location.hash = linkTo(input.value.replace(/(?<=.)\/+$/, ''));
        input.value = '';
        begin();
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
    const isSearch = text !== '' && text !== '/';
    tree.hidden = isSearch;
    results.hidden = !isSearch;
    if (isSearch) {
      const signal = AbortSignal.any([running.signal, ending]);
      fill(found, element('p.hint', {}, 'Searching…'));
      setTimeout(() => !signal.aborted && search(text, signal), REST_MS);
    }
  }

  async function search(text, signal) {
    const root = isNarrow.checked ? selected() : '/';
    try {
      const {paths, visited, complete} = await read(address(`matches${encoded(root)}`, {text, values: inValues.checked, limit: FOUND_MAX}), {signal});
      const searched = `${counted(visited, 'znode')} in ${root}`;
      fill(found,
        element('p.hint', {}, complete
          ? `Found ${paths.length} among ${searched}.`
          : `Stopped with ${paths.length} found among the first ${searched}. Narrow the search to see others.`),
        element('ul.paths', {}, paths.map(path => element('li', {}, element('a', {href: linkTo(path), title: path}, ...marked(path, text))))));
    } catch (failure) {
      if (!signal.aborted) {
        fill(found, element('p.error', {}, messageOf(failure)));
      }
    }
  }
  return {input, results};
}

/** Returns the path with the place that matches. */
function marked(path, text) {
  const at = path.toLowerCase().lastIndexOf(text.toLowerCase());
  return at < 0 || at + text.length <= path.lastIndexOf('/')
    ? [path, element('small.hint', {}, ' in the value')]
    : [path.slice(0, at), element('mark', {}, path.slice(at, at + text.length)), path.slice(at + text.length)];
}

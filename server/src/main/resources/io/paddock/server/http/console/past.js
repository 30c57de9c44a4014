import {read, rights, user} from './api.js';
import {button, element, fill} from './dom.js';
import {messageOf} from './failure.js';
import {rowsOf} from './log-rows.js';
import {openLogin, operatorsOnly} from './login.js';
import {encoded, linkTo} from './paths.js';
import {before, openRestore, openUndo} from './restore.js';
import {counted, moment} from './units.js';

const CHANGES_MAX = 1000;
const PERIODS = {'15m': '15 minutes', '1h': '1 hour', '24h': '24 hours'};
const FIRST_PERIOD = '1h';
/** A znode that the user only passes with the keyboard causes no replay. */
const DWELL_MS = 400;
const ONE_SCREEN_AHEAD = {rootMargin: '100%', scrollMargin: '100%'};
const OPERATIONS = {
  'create': ['create', 'Created'],
  'set': ['change', 'Changed'],
  'setAcl': ['change', 'New ACL'],
  'delete': ['delete', 'Deleted'],
  'delete:closed': ['delete', 'Session closed'],
  'delete:expired': ['delete', 'Session expired'],
  'delete:unused': ['delete', 'Unused'],
  'restore': ['change', 'Backup restored'],
};

/** The operations of each filter. A restored backup can have created, changed or deleted anything. */
const KINDS = {
  'All changes': '',
  'Deleted': 'delete,restore',
  'Created': 'create,restore',
  'Changed': 'set,restore',
  'New ACL': 'setAcl,restore',
  'Session ended, or unused': 'delete:closed,delete:expired,delete:unused',
};

/** The end of the last search that no click has asked for. */
let unasked = Promise.resolve();

/**
 * Runs a search once its section is near the visible part of the page. A server keeps only a few replays, also abandoned
 * ones, so these searches run one after another, and to their end.
 */
function searchWhenSeen(section, search, signal) {
  const observer = new IntersectionObserver(entries => {
    if (entries.some(({isIntersecting}) => isIntersecting)) {
      observer.disconnect();
      setTimeout(() => {
        unasked = unasked.then(() => (signal.aborted ? undefined : search()));
      }, DWELL_MS);
    }
  }, ONE_SCREEN_AHEAD);
  observer.observe(section);
  signal.addEventListener('abort', () => observer.disconnect());
  return section;
}

/** Waits for the server's replay, and shows its progress in `place`. */
async function readPast(address, place, signal = undefined) {
  fill(place, 'Reading the log…');
  let reply = await read(address, {signal});
  while (reply.reading) {
    fill(place, `Reading the log: ${reply.percent} %`);
    reply = await read(`${address}&reading=${reply.reading}`, {signal});
  }
  fill(place);
  return reply;
}

/**
 * Returns a section with the changes of a subtree and their authors.
 *
 * @param restored runs with the root of a subtree that the user has restored
 */
export function pastSection(path, restored, signal) {
  const title = element('h2', {}, 'Who changed this subtree');
  if (!rights().trusted) {
    return element('section.past', {}, title, user()
      ? operatorsOnly('read the log and restore znodes')
      : element('p.hint', {}, button('Log in', openLogin, {class: 'link'}), ' as an operator to read the log and restore znodes.'));
  }
  const list = element('div.steps');
  const note = element('p.hint', {role: 'status'}, 'Reading the log…');
  const periods = Object.entries(PERIODS).map(([since, text]) => button(text, () => search(since), {'data-since': since}));
  const filters = filterFields(() => search(wanted?.since ?? FIRST_PERIOD));
  let wanted;
  let listed = [];
  let isLoading = false;

  function search(since, stop = signal) {
    wanted = {since, ...Object.fromEntries(filters.map(({name, value}) => [name, value.trim()]))};
    periods.forEach(each => Object.assign(each, {ariaPressed: String(each.dataset.since === since)}));
    listed = [];
    fill(list);
    return load('', stop);
  }

  /** The server runs one replay at a time, so a new search waits for the running one. */
  async function load(until = '', stop = signal) {
    if (isLoading) {
      return;
    }
    const query = wanted;
    isLoading = true;
    const parameters = Object.entries({...query, until, limit: String(CHANGES_MAX)}).filter(([, value]) => value !== '');
    const log = await readPast(`log${encoded(path)}?${new URLSearchParams(parameters)}`, note, stop)
      .catch(failure => ({failure}));
    isLoading = false;
    if (query !== wanted) {
      await load();
    } else if (log.failure) {
      fill(note, messageOf(log.failure));
    } else {
      const isCut = log.changes.length === CHANGES_MAX;
      const isFiltered = filters.some(({name}) => query[name] !== '');
      listed = [...log.changes, ...listed];
      // A restored backup has replaced the whole tree, of which the user is looking at a part.
      const restore = each => () => openUndo(each.top.operation === 'restore' ? {...each, root: path} : each, restored);
      fill(list, rowsOf(listed).map(each => row(each, isCut && each.changes[0] === listed[0], restore(each))));
      fill(note, log.changes.length === 0 && `No ${until ? 'older ' : ''}changes in this period${isFiltered ? ' match the filters' : ''}. `,
        log.note && `Note: ${log.note}. `,
        isCut && ['There may be more. Narrow the filters, or ', button('look for older changes', () => load(before(log.changes[0].zxid)), {class: 'link'}), '.']);
    }
  }

  const section = element('section.past', {}, title,
    element('div.bar', {},
      element('div.tabs', {role: 'group', 'aria-label': 'Period'}, ...periods),
      button('Restore an earlier state…', () => openRestore(path, '15m', restored), {class: 'link'})),
    element('div.filters', {role: 'group', 'aria-label': 'Filters'}, ...filters),
    list, note);
  return searchWhenSeen(section, () => (wanted ? undefined : search(FIRST_PERIOD, new AbortController().signal)), signal);
}

/** Returns fields with the names of the API's parameters. The server filters the whole period, not only its last changes. */
function filterFields(onchange) {
  const part = (name, text) => element('input', {name, placeholder: text, 'aria-label': text, autocomplete: 'off', spellcheck: 'false', onchange});
  return [
    element('select', {name: 'operation', 'aria-label': 'Kind of change', onchange},
      ...Object.entries(KINDS).map(([text, value]) => element('option', {value}, text))),
    part('author', 'User or address'),
    part('contains', 'Part of the path'),
  ];
}

/**
 * Shows a row by its topmost znode.
 *
 * @param isCut whether older changes of the row may be missing
 */
function row({top, changes}, isCut, restore) {
  const {operation, path, session, user: author, address} = top;
  const [{time, zxid}] = changes;
  const [style, title] = OPERATIONS[operation];
  return element('div.plain', {},
    element(`span.kind.${style}`, {}, title),
    element('span.name', {}, element('a', {href: linkTo(path)}, path), changes.length > 1 && ` and ${isCut ? 'at least ' : ''}${counted(changes.length - 1, 'more change')}`),
    element('span.hint', {}, moment(time), author && ` by ${author}`, address && ` from ${address}`),
    session !== '0x0' && element('a.hint', {href: `#/sessions/${session}`, title: 'Session'}, session),
    button('Restore to before…', restore, {class: 'link', title: `The state before the transaction ${zxid}`}));
}

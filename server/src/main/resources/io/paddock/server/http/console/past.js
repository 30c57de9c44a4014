import {read, rights, user} from './api.js';
import {field, openDialog} from './dialog.js';
import {button, element, fill} from './dom.js';
import {Failure, messageOf} from './failure.js';
import {applyPlan, describePlan, tried} from './import.js';
import {openLogin, operatorsOnly} from './login.js';
import {comparePaths, encoded, linkTo, parentOf} from './paths.js';
import {guardedRestore, planOf} from './plan.js';
import {readSubtree} from './subtree.js';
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
 * @param restored runs after the user has restored the subtree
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
  let isLoading = false;

  function search(since, stop = signal) {
    wanted = {since, ...Object.fromEntries(filters.map(({name, value}) => [name, value.trim()]))};
    periods.forEach(each => Object.assign(each, {ariaPressed: String(each.dataset.since === since)}));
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
      list.append(...transactions(log.changes).map((changes, index) => row(changes, isCut && index === 0, at => openRestore(path, at, restored))).reverse());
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

const before = zxid => `0x${(BigInt(zxid) - 1n).toString(16)}`;

/** The page shows local times, but the server takes a time without an offset for UTC. */
function withZone(text) {
  const [, day, time] = /^(?:(\d{4}-\d\d-\d\d)[T ])?(\d\d:[\d:.]+)$/.exec(text) ?? [];
  const now = new Date();
  const today = new Date(now.getTime() - now.getTimezoneOffset() * 60_000).toISOString().split('T')[0];
  const local = new Date(`${day ?? today}T${time}`);
  if (!day && local > now) {
    local.setDate(local.getDate() - 1);
  }
  return time && !Number.isNaN(local.getTime()) ? local.toISOString() : text;
}

function transactions(changes) {
  const byZxid = new Map(changes.map(({zxid}) => [zxid, []]));
  changes.forEach(change => byZxid.get(change.zxid).push(change));
  return [...byZxid.values()];
}

/** A transaction is shown by its topmost znode. */
function row(changes, isCut, restore) {
  const {operation, path, time, zxid, session, user: author, address} = changes.reduce((top, next) => (comparePaths(next.path, top.path) < 0 ? next : top));
  const [style, title] = OPERATIONS[operation];
  return element('div.plain', {},
    element(`span.kind.${style}`, {}, title),
    element('span.name', {}, element('a', {href: linkTo(path)}, path), changes.length > 1 && ` and ${isCut ? 'at least ' : ''}${counted(changes.length - 1, 'more change')}`),
    element('span.hint', {}, moment(time), author && ` by ${author}`, address && ` from ${address}`),
    session !== '0x0' && element('a.hint', {href: `#/sessions/${session}`, title: 'Session'}, session),
    button('Restore to before…', () => restore(before(zxid)), {class: 'link', title: `The state before the transaction ${zxid}`}));
}

/** Brings back a subtree as it was. Shows the plan first. */
function openRestore(path, at, done) {
  const input = element('input', {name: 'at', value: at, required: true, autocomplete: 'off', spellcheck: 'false'});
  const prunes = element('input', {type: 'checkbox', name: 'prunes'});
  const acls = element('input', {type: 'checkbox', name: 'acls'});
  const progress = element('p.hint', {role: 'status'});
  const choice = element('div.content', {},
    field('As of', input, 'An age such as 15m, a local time such as 14:30 or 2026-03-01T14:30, or a zxid.'),
    element('label.check', {}, prunes, 'Delete the znodes that were created since'),
    element('label.check', {}, acls, 'Restore the earlier ACLs too, with their passwords'),
    progress);
  const review = element('div.review');
  let plan;

  const {send, back, message} = openDialog({
    title: `Restore ${path}`,
    content: [choice, review],
    submit: async (form, attempt) => (plan ? applyPlan(await renumbered(plan, attempt.signal), attempt) : prepare(attempt.signal)),
    done,
    back: {text: 'Back', go: () => show(undefined)},
    style: 'wide',
  });
  show(undefined);

  function show(next) {
    plan = next;
    choice.hidden = Boolean(plan);
    back.hidden = review.hidden = !plan;
    send.textContent = plan ? `Apply ${counted(plan.changes.length, 'change')}` : 'Show the plan';
    fill(message);
    fill(review, plan && element('p', {}, 'As of ', element('strong', {}, plan.asOf)), plan && describePlan(plan, message));
  }

  function readAt(moment, signal) {
    const address = `past${encoded(path)}?${new URLSearchParams({at: moment, forRestore: 'true'})}`;
    return readPast(address, progress, signal).finally(() => fill(progress));
  }

  /** A lock's container may have come and gone while the user read the plan. */
  async function renumbered(shown, signal) {
    if (!shown.raisesSequences || !shown.changes.some(({action}) => action === 'create')) {
      return shown;
    }
    const numbers = numbersOf((await readAt(shown.zxid, signal)).znodes);
    const raised = change => (change.action === 'create' && numbers.get(change.path) > (shown.numbers.get(change.path) ?? 0)
      ? {...change, after: {...change.after, nextSequence: numbers.get(change.path)}}
      : change);
    return {...shown, changes: shown.changes.map(raised)};
  }

  async function prepare(signal) {
    const past = await readAt(withZone(input.value.trim()), signal);
    const next = await restoration(past, prunes.checked, acls.checked, signal);
    if (next.changes.length === 0) {
      throw new Failure([`Nothing to do: ${path} has all that it had at zxid ${past.zxid}.`, ...next.warnings].join(' '));
    }
    show(next);
    return false;
  }
}

function numbersOf(znodes) {
  return new Map(znodes.map(({path, nextSequence}) => [path, nextSequence]));
}

function aclOf(path, signal) {
  return read(`acls${encoded(path)}`, {signal}).then(({acl}) => acl, failure => (failure.name === 'NoAuth' ? [] : Promise.reject(failure)));
}

function inWords(time, zxid) {
  const minutes = Math.max(0, Math.round((Date.now() - time) / 60_000));
  const age = minutes < 120 ? counted(minutes, 'minute') : counted(Math.round(minutes / 60), 'hour');
  return `${new Date(time).toLocaleString(undefined, {dateStyle: 'full', timeStyle: 'long'})}, ${age} ago, zxid ${zxid}`;
}

async function restoration({path, zxid, time, znodes}, prunes, restoresAcls, signal) {
  const asOf = inWords(time, zxid);
  if (zxid === '0x0') {
    throw new Failure(`The ensemble had no transaction yet on ${asOf}.`);
  }
  const wanted = znodes.filter(({kind}) => kind !== 'ephemeral').map(znode => ({...znode, isRestored: true}))
    .sort((one, other) => comparePaths(one.path, other.path));
  if (wanted.length === 0) {
    throw new Failure(`${path} was ephemeral: it belonged to a session.`);
  }
  const subtree = await readSubtree(path, signal);
  if (subtree.missingParents.length > 0) {
    throw new Failure(`${subtree.missingParents[0]} does not exist. Restore that instead, or create it first.`);
  }
  const above = path === '/' ? [] : await aclOf(parentOf(path), signal);
  const present = [{acl: above}, ...subtree.znodes];
  const plan = await tried(path, guardedRestore(planOf(wanted, subtree, prunes), wanted, present, restoresAcls), subtree, signal)
    .catch(failure => Promise.reject(new Failure(`${messageOf(failure)} The shell handles more: restore ${path} --at ${zxid}`)));
  const warnings = [...plan.warnings];
  if (znodes.length > wanted.length) {
    warnings.push(`The plan leaves out ${counted(znodes.length - wanted.length, 'ephemeral znode')}.`);
  }
  if (!subtree.raisesSequences && plan.changes.some(({after}) => after?.nextSequence !== undefined)) {
    warnings.push(`Stop the writers of ${path} first: until the restore has ended, they could get a sequence number that was used before.`);
  }
  return {...plan, isRestore: true, asOf, warnings, zxid, numbers: numbersOf(znodes), raisesSequences: subtree.raisesSequences};
}

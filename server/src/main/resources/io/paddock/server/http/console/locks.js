import {address, read} from './api.js';
import {endpoint, usersOf} from './clients.js';
import {field} from './dialog.js';
import {button, element, fill, titles} from './dom.js';
import {messageOf} from './failure.js';
import {childOf, encoded, linkTo} from './paths.js';
import {poll} from './polling.js';
import {counted, moment} from './units.js';

/** The server reads no longer queue. */
const CHILDREN_MAX = 10_000;
const PAGE = 50;
const POLL_MS = 3000;

/** Shows the holders and waiters of all locks in a subtree, page by page. */
export function showLocks(place) {
  let ending = new AbortController();
  const text = {autocomplete: 'off', spellcheck: 'false', onchange: () => follow([])};
  const root = element('input', {name: 'root', value: '/', ...text});
  const part = element('input', {name: 'contains', ...text});
  const list = element('div.locks');
  place.append(element('div.page', {},
    element('div', {}, element('h1', {}, 'Locks'), element('p.hint', {}, 'Locks, semaphores and elections that a session holds or waits for.')),
    element('div.filters', {}, field('Subtree', root), field('Part of the path', part)),
    list));

  /** @param {string[]} ends the last path of each earlier page */
  function follow(ends) {
    ending.abort();
    ending = new AbortController();
    const {signal} = ending;
    const path = `/${root.value.replace(/^\/+|\/+$/g, '')}`;
    const search = address(`queues${encoded(path)}`, {contains: part.value.trim(), after: ends.at(-1), limit: PAGE});
    const load = async () => {
      const {paths, complete, next} = await read(search, {signal});
      const locks = await locksAt(paths, signal);
      fill(list,
        !complete && element('p.warning', {}, 'The search has run out of time, so locks may be missing. Enter a smaller subtree.'),
        (next || ends.length > 0) && element('div.bar', {},
          button('Previous', () => follow(ends.slice(0, -1)), {class: 'link', disabled: ends.length === 0}),
          button('Next', () => follow([...ends, next]), {class: 'link', disabled: !next}),
          element('span.position', {}, `Page ${ends.length + 1}${next ? '. More locks follow.' : ', the last one'}`)),
        locks.length === 0 && element('p.hint', {}, next || ends.length > 0 ? 'This page has no lock.' : 'No lock is held here, as far as you may read.'),
        locks.map(section));
    };
    fill(list, element('p.hint', {}, 'Searching…'));
    poll(load, POLL_MS, signal, failure => fill(list, element('p.error', {role: 'alert'}, messageOf(failure))));
  }

  follow([]);
  return {go() {}, end: () => ending.abort()};
}

async function locksAt(paths, signal) {
  const found = await Promise.all(paths.map(path => read(`locks${encoded(path)}`, {signal}).catch(failure => ({path, failure}))));
  signal.throwIfAborted();
  // The parts of a semaphore lead to the same lock.
  return [...new Map(found.map(lock => [lock.path, lock])).values()]
    .filter(({failure, contenderCount, unknown}) => (failure ? failure.status !== 404 : contenderCount + unknown.length > 0));
}

function section(lock) {
  return element('section.cause.lock', {},
    element('h2', {}, element('a', {href: linkTo(lock.path)}, lock.path)),
    lock.failure ? element('p.hint', {}, messageOf(lock.failure)) : queue(lock));
}

/** Shows the holders and waiters in `place` if a znode is a lock, and otherwise nothing. */
export async function showLock(place, {path, stat}, signal) {
  try {
    const lock = stat.numChildren > 0 && stat.numChildren <= CHILDREN_MAX && await read(`locks${encoded(path)}`, {signal});
    fill(place, lock && lock.contenderCount + lock.unknown.length > 0 && queue(lock));
  } catch (failure) {
    fill(place, !signal.aborted && element('p.hint', {}, 'Cannot check whether this is a lock. ', messageOf(failure)));
  }
}

function queue({path, contenders, contenderCount, unknown}) {
  return [
    element('table', {},
      element('caption', {}, contenderCount > 0 ? 'Lock' : 'Ephemerals of no known lock'),
      titles('State', 'Queued', 'Session', 'Client'),
      element('tbody', {}, contenders.map(contender => row(path, contender, contender.holds ? 'Holds' : 'Waits')),
        unknown.map(other => row(path, other, `Unknown: ${other.name}`)))),
    contenderCount > contenders.length && element('p.hint', {}, `And ${counted(contenderCount - contenders.length, 'more client')}. The shell’s command locks lists all.`),
  ];
}

function row(path, contender, state) {
  const {name, holds, shared, created, session} = contender;
  const withoutSession = created ? 'None: the znode is persistent' : '–';
  const cells = [
    element('a', {href: linkTo(name.startsWith('/') ? name : childOf(path, name)), title: name}, state, shared && ' (shared)'),
    created ? moment(created) : '–',
    session ? element('a', {href: `#/sessions/${session}`}, session) : withoutSession,
    [usersOf(contender), endpoint(contender)].filter(Boolean).join(' · ') || '–',
  ];
  return element('tr', {class: holds ? 'holder' : ''}, cells.map(cell => element('td', {}, cell)));
}

import {read} from './api.js';
import {endpoint, usersOf} from './clients.js';
import {element, fill, titles} from './dom.js';
import {messageOf} from './failure.js';
import {childOf, encoded, linkTo} from './paths.js';
import {counted, moment} from './units.js';

/** The server reads no longer queue. */
const CHILDREN_MAX = 10_000;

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
    contenderCount > contenders.length && element('p.hint', {}, `And ${counted(contenderCount - contenders.length, 'more client')}.`),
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

import {read, rights, user} from './api.js';
import {endpoint, usersOf} from './clients.js';
import {notify, openDialog} from './dialog.js';
import {button, element, fill} from './dom.js';
import {messageOf} from './failure.js';
import {openLimit} from './limits.js';
import {openLogin, operatorsOnly} from './login.js';
import {linkTo} from './paths.js';
import {SessionList} from './session-list.js';
import {duration} from './units.js';

/** Shows the sessions next to one of them. */
export function showSessions(place, address) {
  const ending = new AbortController();
  const {signal} = ending;
  const list = new SessionList(signal);
  const details = element('section.session');
  const layout = element('div.split', {}, list.place, details);
  place.append(layout);
  let shown = '';

  async function go(next) {
    shown = next.replace(/^\//, '');
    layout.classList.toggle('detail', shown !== '');
    list.mark(shown);
    if (shown === '') {
      fill(details, element('p.hint', {}, 'Choose a session to see its ephemerals and watches.'));
      return;
    }
    const wanted = shown;
    let content;
    try {
      content = sessionDetails(await read(`sessions/${encodeURIComponent(wanted)}`, {signal}), () => {
        location.hash = '#/sessions';
        list.reload();
      });
    } catch (failure) {
      content = [element('h1', {}, wanted), element('p.error', {role: 'alert'}, messageOf(failure))];
    }
    if (shown === wanted && !signal.aborted) {
      fill(details, element('a.back', {href: '#/sessions'}, '‹ Sessions'), ...content);
    }
  }

  list.reload();
  go(address);
  return {go, end: () => ending.abort()};
}

function sessionDetails(found, ended) {
  const {session, server, answers, timeout, ephemerals, ephemeralCount, watches, watchCount} = found;
  const end = () => openDialog({
    title: `End session ${session}`,
    content: element('p', {}, `Its ${ephemeralCount.toLocaleString()} ephemeral znodes are deleted, and its client must open another session.`),
    action: 'End session',
    style: 'danger',
    done: ended,
    async submit(form, attempt) {
      await attempt.write('DELETE', `sessions/${session}`);
      notify(`Ended session ${session}`);
    },
  });
  return [
    element('h1', {}, session),
    element('p', {}, client(found), ` The session expires after ${duration(timeout)} of silence.`),
    actions(found, end),
    paths('Ephemerals', ephemerals, ephemeralCount, 'None'),
    paths('Watches', watches, watchCount, answers ? 'None' : `Unknown, because server ${server} does not answer.`),
  ];
}

function actions(found, end) {
  if (!user()) {
    return element('p.hint', {}, button('Log in', openLogin, {class: 'link'}), ' to end it.');
  }
  if (!rights().operator) {
    return operatorsOnly('end it');
  }
  return element('div.actions', {},
    found.address !== '' && button('Limit client', () => openLimit(found)),
    button('End session', end, {class: 'danger'}));
}

function client(found) {
  const {answers, address, server, connection} = found;
  if (!answers) {
    return `Its client was last connected to server ${server}, which does not answer.`;
  }
  return address
    ? `${usersOf(found) || 'A client'} at ${endpoint(found)}, connected to server ${server}${connection ? ` for ${duration(connection.ageMs)}` : ''}.`
    : `Its client is not connected. It was last connected to server ${server}.`;
}

function paths(title, shown, count, none) {
  return element('section', {},
    element('h2', {}, `${title} `, element('small', {}, count > 0 ? count.toLocaleString() : '')),
    count === 0
      ? element('p.hint', {}, none)
      : element('ul.paths', {}, ...shown.map(path => element('li', {}, element('a', {href: linkTo(path)}, path)))),
    count > shown.length && element('p.hint', {}, `Not shown: ${(count - shown.length).toLocaleString()}. The list has at most 1,000 paths, and none that ACLs hide from you.`));
}

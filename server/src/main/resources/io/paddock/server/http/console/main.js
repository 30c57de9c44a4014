import {logInByCertificate, login, user} from './api.js';
import {notify} from './dialog.js';
import {messageOf} from './failure.js';
import {followHealth} from './health.js';
import {showLoad} from './load.js';
import {showLocks} from './locks.js';
import {connectLogin, followLoginLink} from './login.js';
import {element, fill} from './dom.js';
import {followServers, showEnsemble} from './ensemble.js';
import {showSessions} from './sessions.js';
import {decoded} from './paths.js';
import {connectShortcuts} from './shortcuts.js';
import {showTenants} from './tenants.js';
import {showZnodes} from './znodes.js';

/** The views by the first part of their address. A view gets the rest of the address, and returns a function that ends it. */
const VIEWS = {
  ensemble: {title: 'Overview', show: showEnsemble},
  znodes: {title: 'Znodes', show: showZnodes},
  sessions: {title: 'Sessions', show: showSessions},
  load: {title: 'Load', show: showLoad},
  locks: {title: 'Locks', show: showLocks},
  tenants: {title: 'Tenants', show: showTenants},
};

const tabs = document.getElementById('views');
const place = document.getElementById('view');
let current;

function route() {
  followLoginLink().catch(failure => notify(messageOf(failure)));
  const [, name = 'ensemble', rest = ''] = /^#\/([a-z]+)(.*)$/.exec(location.hash) ?? [];
  const next = VIEWS[name] ?? VIEWS.ensemble;
  const address = decoded(rest);
  if (current?.view === next) {
    current.go(address);
    return;
  }
  current?.end();
  fill(place);
  current = {view: next, ...next.show(place, address)};
  for (const tab of tabs.querySelectorAll('a')) {
    tab.ariaCurrent = tab.dataset.view === name ? 'page' : null;
  }
}

fill(tabs, ...Object.entries(VIEWS).map(([name, {title}], index) =>
  element('a', {href: `#/${name}`, 'data-view': name, 'data-key': index + 1}, title)));
connectLogin(document.getElementById('login'), document.getElementById('rights'));
connectShortcuts();
followHealth(document.getElementById('health'));
followServers();
addEventListener('unhandledrejection', event => {
  event.preventDefault();
  if (event.reason.name !== 'AbortError') {
    notify(messageOf(event.reason));
  }
});
addEventListener('hashchange', route);
// The view begins anew, so that it keeps nothing that the previous user has seen or begun.
login.addEventListener('change', () => {
  document.getElementById('notice')?.remove();
  current?.end();
  current = undefined;
  if (!user()) {
    // The address names a znode, a session or a tenant of that user.
    history.replaceState(null, '', location.hash.split('/', 2).join('/') || '#/');
  }
  route();
});
route();
if (location.protocol === 'https:') {
  logInByCertificate().catch(failure => notify(messageOf(failure)));
}

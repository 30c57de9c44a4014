import {address, read, rights} from './api.js';
import {size} from './bytes.js';
import {button, element, fill, titles} from './dom.js';
import {messageOf} from './failure.js';
import {operatorsOnly} from './login.js';
import {linkTo} from './paths.js';
import {poll} from './polling.js';
import {openAddition, openChange, openFinish, openRemoval, openRotation} from './tenant-forms.js';
import {counted} from './units.js';

const POLL_MS = 3000;

/** @type {Record<string, string>} */
const MODES = {
  off: 'The ensemble has no access rules, so it cannot confine a tenant. Begin with the shell’s “access mode”.',
  trial: 'The access rules are on trial: the servers only log what they would deny.',
};

/** @typedef {import('./tenant-forms.js').Tenant} Tenant */

/**
 * Shows the tenants next to one of them.
 *
 * @param {HTMLElement} place
 * @param {string} first the rest of the address
 */
export function showTenants(place, first) {
  if (!rights().trusted) {
    place.append(element('div.page', {}, element('h1', {}, 'Tenants'), operatorsOnly('manage tenants')));
    return {go() {}, end() {}};
  }
  let ending = new AbortController();
  let shown = '';
  /** @type {{mode: string, tenants: Tenant[]} | undefined} */
  let all;
  const rows = element('div');
  const filter = element('input', {type: 'search', placeholder: 'Filter by name or root', 'aria-label': 'Filter', 'data-key': '/', oninput: draw});
  const details = element('section.session');
  const layout = element('div.split.tenants', {},
    element('section.list', {},
      element('div.bar', {}, element('h1', {}, 'Tenants'), button('Add a tenant', () => openAddition(open), {class: 'primary'})), filter, rows),
    details);
  place.append(layout);

  /** @param {string} name */
  function open(name) {
    location.hash = linkOf(name);
    go(`/${name}`);
  }

  function draw() {
    if (all) {
      const found = all.tenants.filter(({name, root}) => `${name} ${root}`.includes(filter.value.trim()));
      fill(rows,
        MODES[all.mode] && element('p.warning', {}, MODES[all.mode]),
        found.length === 0 ? element('p.hint', {}, all.tenants.length === 0 ? 'There is no tenant yet.' : 'No tenant matches.') : table(found, shown));
    }
  }

  /** @param {string} rest */
  function go(rest) {
    ending.abort();
    ending = new AbortController();
    const {signal} = ending;
    const name = shown = rest.replace(/^\//, '');
    const back = () => element('a.back', {href: linkOf('')}, '‹ Tenants');
    const error = (/** @type {unknown} */ failure) => element('p.error', {role: 'alert'}, messageOf(failure));
    layout.classList.toggle('detail', name !== '');
    fill(details, name === '' && element('p.hint', {}, 'Choose a tenant to see its grants and clients.'));
    poll(async () => {
      all = await readAll(signal);
      draw();
    }, POLL_MS, signal, (/** @type {unknown} */ failure) => fill(rows, error(failure)));
    if (name !== '') {
      const load = async () => fill(details, back(), describe(await read(`tenants/${encodeURIComponent(name)}`, {signal}), open));
      poll(load, POLL_MS, signal, (/** @type {unknown} */ failure) => fill(details, back(), element('h1', {}, name), error(failure)));
    }
  }

  go(first);
  return {go, end: () => ending.abort()};
}

/** @param {string} name */
const linkOf = name => `#/tenants/${encodeURIComponent(name)}`;

/** @param {AbortSignal} signal */
async function readAll(signal) {
  let page = await read('tenants', {signal});
  const {mode, tenants} = page;
  while (page.next) {
    page = await read(address('tenants', {after: page.next}), {signal});
    tenants.push(...page.tenants);
  }
  return {mode, tenants};
}

/** @param {Tenant} tenant */
function usage({nodes, nodesMax, bytes, bytesMax, rate}) {
  return {
    Znodes: nodes.toLocaleString() + (nodesMax === null ? '' : ` of ${nodesMax.toLocaleString()}`),
    Data: size(bytes) + (bytesMax === null ? '' : ` of ${size(bytesMax)}`),
    'Requests/s': rate === null ? 'No limit' : rate.toLocaleString(),
  };
}

/**
 * @param {Tenant[]} tenants
 * @param {string} shown
 */
function table(tenants, shown) {
  return element('table', {}, titles('Tenant', 'Root', 'Znodes', 'Data', 'Requests/s'), element('tbody', {}, tenants.map(tenant =>
    element('tr', {'aria-current': tenant.name === shown && 'true'},
      element('td', {}, element('a', {href: linkOf(tenant.name)}, tenant.name), tenant.rotating && element('span.tag', {}, 'Two passwords')),
      element('td', {}, element('a', {href: linkTo(tenant.root)}, tenant.root)),
      Object.values(usage(tenant)).map(text => element('td', {}, text))))));
}

/**
 * @param {import('./tenant-forms.js').Details} details
 * @param {(name: string) => void} open shows a tenant as it is now, or the list
 */
function describe(details, open) {
  const {tenant, rules, connections, oldConnections, oldClients, silentServers} = details;
  const again = () => open(tenant.name);
  const facts = {Login: tenant.login, Root: tenant.root, ...usage(tenant), Connections: connections.toLocaleString()};
  return [
    element('h1', {}, tenant.name),
    element('div.actions', {},
      button('Change', () => openChange(tenant, again)),
      tenant.login.startsWith('digest:') && button('New password', () => openRotation(tenant, again)),
      tenant.rotating && button('End the old password', () => openFinish(tenant, again)),
      button('Remove', () => openRemoval(tenant, () => open('')), {class: 'danger'})),
    element('div.facts', {}, element('dl', {}, Object.entries(facts).flatMap(([name, text]) => [element('dt', {}, name), element('dd', {}, text)]))),
    silentServers.length > 0 && element('p.warning', {}, `The connections of server ${silentServers.join(', ')} are missing, because it does not answer.`),
    tenant.rotating && element('section', {},
      element('h2', {}, `The old password has ${counted(oldConnections, 'connection')}`),
      element('ul.paths', {}, oldClients.map(client =>
        element('li', {}, element('a', {href: `#/sessions/${client.session}`}, client.session), ` at ${client.address}`)))),
    element('table', {}, titles('Grant', 'Permissions'), element('tbody', {}, rules.map(({path, permissions, line}) =>
      element('tr', {}, element('td', {}, path), element('td', {}, permissions, line !== null && ` (line ${line} of the file)`))))),
  ];
}

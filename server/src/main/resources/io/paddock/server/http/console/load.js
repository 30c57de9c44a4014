import {read, rights} from './api.js';
import {size} from './bytes.js';
import {endpoint, usersOf} from './clients.js';
import {button, element, fill} from './dom.js';
import {messageOf} from './failure.js';
import {limitsSection, openLimit} from './limits.js';
import {linkTo} from './paths.js';
import {poll} from './polling.js';
import {amount} from './units.js';

const POLL_MS = 2000;
const ROWS = 15;

/** Rows with less than this part of the load are no cause of it. */
const SHARE_MIN = 0.005;
const MEASURES = {
  requests: {title: 'Requests per second', column: 'Requests/s', format: amount},
  bytes: {title: 'Bytes per second', column: 'Bytes/s', format: size},
  watches: {title: 'Watches', column: 'Watches', format: amount},
};

/** Shows the subtrees and clients with the most requests, bytes or watches. */
export function showLoad(place) {
  const ending = new AbortController();
  const {signal} = ending;
  let order = 'requests';
  let found;
  const totals = Object.fromEntries(Object.keys(MEASURES).map(name => [name, element('strong', {}, '–')]));
  const choices = Object.entries(MEASURES).map(([name, {title}]) =>
    button([title, totals[name]], () => { order = name; draw(); }, {'data-measure': name}));
  const remark = element('div');
  const tables = element('div.causes');
  place.append(element('div.page', {},
    element('div', {},
      element('h1', {}, 'Load'),
      element('p.hint', {}, 'Estimates for the last half minute on all servers. Paths that ACLs hide from you count for their ancestors.')),
    element('div.measures', {role: 'group', 'aria-label': 'Order'}, ...choices),
    remark,
    tables,
    limitsSection(signal)));

  function draw() {
    choices.forEach(choice => { choice.ariaPressed = String(choice.dataset.measure === order); });
    if (!found) {
      return;
    }
    Object.entries(MEASURES).forEach(([name, {format}]) => fill(totals[name], format(found.total[name])));
    fill(remark, found.silentServers.length > 0 && element('p.warning', {},
      `The load of server ${found.silentServers.join(', ')} is missing, because it does not answer or runs an older release.`));
    fill(tables,
      table('Subtrees', found.subtrees, found.total, order, subtree => subtreeName(subtree, found.clients, order)),
      table('Clients', found.clients, found.total, order, clientName));
  }

  const load = async () => {
    found = await read('top', {signal});
    draw();
  };
  const showFailure = failure => fill(remark, element('p.error', {role: 'alert'}, messageOf(failure)));
  poll(load, POLL_MS, signal, showFailure);
  draw();
  return {go() {}, end: () => ending.abort()};
}

/** Names the client that causes the most of a subtree's load. */
function subtreeName({path, load, clients: shares}, clients, order) {
  const [heaviest] = shares.toSorted((one, other) => other.load[order] - one.load[order]);
  const client = clients.find(({session}) => session === heaviest?.session) ?? {};
  return [
    element('a', {href: linkTo(path)}, breakable(path)),
    heaviest?.load[order] > 0 && element('small', {}, `${Math.min(100, Math.round(100 * heaviest.load[order] / load[order]))} % from `,
      element('a', {href: `#/sessions/${heaviest.session}`}, usersOf(client) || heaviest.session), endpoint(client)),
  ];
}

function clientName(client) {
  const {session, address, server} = client;
  return [
    element('a', {href: `#/sessions/${session}`}, session),
    address !== '' && rights().trusted && button('Limit', () => openLimit(client), {class: 'link'}),
    element('small', {}, [usersOf(client), endpoint(client) || 'disconnected', `server ${server}`].filter(Boolean).join(' · ')),
  ];
}

/** @param nameOf returns the elements that name a row */
function table(title, all, total, order, nameOf) {
  const rows = all.filter(({load}) => load[order] > SHARE_MIN * total[order]).sort((one, other) => other.load[order] - one.load[order]).slice(0, ROWS);
  const cells = (tag, text) => Object.entries(MEASURES).map(([name, measure]) =>
    element(`${tag}.number`, {class: name === order ? 'ordered' : ''}, text(name, measure)));
  return element('section.cause', {'aria-label': title},
    element('table', {},
      element('thead', {}, element('tr', {}, element('th', {}, element('h2', {}, title)), ...cells('th', (name, {column}) => column))),
      element('tbody', {}, ...rows.map(row => element('tr', {},
        element('td', {}, ...nameOf(row), share(row.load[order] / total[order])),
        ...cells('td', (name, {format}) => format(row.load[name])))))),
    rows.length === 0 && element('p.hint', {}, total[order] > 0 ? 'None stands out.' : `No ${order} at the moment.`));
}

function breakable(path) {
  return path.split(/(?=\/)/).flatMap(part => [element('wbr'), part]);
}

function share(part) {
  const percent = Math.min(100, Math.round(100 * part));
  const bar = element('i');
  bar.style.width = `${percent}%`;
  return element('div.share', {title: `${percent} % of all`}, bar);
}

import {login} from './api.js';
import {backupsSection} from './backups.js';
import {size} from './bytes.js';
import {Chart, roundUp} from './chart.js';
import {element, fill, titles} from './dom.js';
import {healthSection} from './health.js';
import {History} from './history.js';
import {followFresh} from './polling.js';
import {amount, counted, dateTime, duration, moment} from './units.js';

const POLL_MS = 2000;

/** A lag of a few entries is normal, and should not fill the chart. */
const LAG_MIN = 10;
const ROLES = {leader: 'Leader', follower: 'Follower', observer: 'Observer', standalone: 'Standalone', 'read-only': 'Read-only'};
const NONE = {self: undefined, servers: [], elections: []};

let history = new History();
const changes = new EventTarget();

/** The last reply of GET /v1/servers, and whether the server has answered since then. */
let last = NONE;
let isCurrent = false;

/** Follows the servers for as long as the page is open, so that the charts have no gaps after other views. */
export function followServers() {
  const take = found => {
    [last, isCurrent] = [found ?? last, found !== undefined];
    history.add(found?.servers ?? [], Date.now());
    changes.dispatchEvent(new Event('change'));
  };
  // The next user may have no permission to see the servers.
  login.addEventListener('change', () => {
    [history, last] = [new History(), NONE];
  });
  followFresh('servers', POLL_MS, take, () => take(undefined));
}

/** Shows the health, the servers, their charts, the last elections and the backups. */
export function showEnsemble(place) {
  const ending = new AbortController();
  const {signal} = ending;
  const charts = {
    writes: new Chart('Writes per second', amount),
    reads: new Chart('Reads per second', amount),
    latency: new Chart('Latency', value => `${value.toFixed(value < 10 ? 1 : 0)} ms`),
    lag: new Chart('Log entries behind the leader', amount, max => Math.max(LAG_MIN, roundUp(max))),
    heap: new Chart('Heap', size, max => Math.max(max * 1.2, 1)),
    data: new Chart('Data on disk', size, max => Math.max(max * 1.2, 1)),
  };
  const totals = element('p.hint');
  const servers = element('div.servers');
  const elections = element('section.elections');
  place.append(element('div.page', {},
    healthSection(totals, signal),
    servers,
    element('div.charts', {}, ...Object.values(charts).map(chart => chart.place)),
    element('div.columns', {}, elections, backupsSection(signal))));

  const draw = () => {
    Object.entries(charts).forEach(([name, chart]) => chart.draw(history.lines(name), Date.now()));
    fill(totals, isCurrent && totalsOf(last.servers));
    fill(servers, last.servers.map(server => card(server, last.self, isCurrent)));
    fill(elections, ...electionRows(last.elections));
  };
  changes.addEventListener('change', draw, {signal});
  draw();
  return {go() {}, end: () => ending.abort()};
}

function totalsOf(servers) {
  const known = servers.filter(({role}) => role);
  const newest = known.find(({role}) => role === 'leader') ?? known[0];
  const watches = known.reduce((sum, server) => sum + server.watches, 0);
  return newest && [
    servers.length === 1 ? '1 server' : `${servers.filter(({answers}) => answers).length} of ${servers.length} servers answer`,
    counted(newest.znodes, 'znode'),
    counted(newest.sessions, 'session'),
    `${watches.toLocaleString()} ${watches === 1 ? 'watch' : 'watches'}`,
  ].join(' · ');
}

function card(server, self, isKnown) {
  const {id, address, answers, role, silentSince} = server;
  if (!isKnown) {
    return element('article.server', {'data-server': id},
      element('header', {}, element('h2', {}, element(`i.server-${id % 8}`), `Server ${id}`), element('span.role', {}, 'Unknown')),
      element('p.hint', {}, address));
  }
  const state = !answers ? 'Does not answer' : ROLES[role] ?? (role ? 'Has no leader' : 'Starting, or an older release');
  const facts = role && {
    Clients: server.connections.toLocaleString(),
    Heap: `${size(server.heapBytes)} of ${size(server.heapBytesMax)}`,
    Disk: `${size(server.dataBytes)}, ${size(server.freeBytes)} free`,
    Up: duration(server.uptimeMs),
    Version: server.version,
  };
  return element('article.server', {class: answers && role !== 'none' ? '' : 'down', 'data-server': id},
    element('header', {},
      element('h2', {}, element(`i.server-${id % 8}`), `Server ${id}`),
      element(`span.role.${role ?? 'none'}`, {}, state)),
    element('p.hint', {}, [address, id === self && 'this console'].filter(part => part).join(' · ')),
    silentSince && element('p.silent', {}, `No answer since ${moment(silentSince)}`),
    facts && element('dl', {}, ...Object.entries(facts).map(([name, value]) =>
      [element('dt', {}, name), element('dd', {}, value)]).flat()));
}

function electionRows(elections) {
  return [
    element('h2', {}, 'Elections'),
    element('p.hint', {}, 'Since this server started. The pause is the time without a leader.'),
    element('table', {},
      titles('Time', 'Leader', 'Term', 'Pause'),
      element('tbody', {}, ...elections.slice(0, 10).map(({time, leader, term, pauseMs}) => element('tr', {},
        element('td', {}, dateTime(time)),
        element('td', {}, `Server ${leader}`),
        element('td', {}, String(term)),
        element('td', {}, duration(pauseMs)))))),
  ];
}

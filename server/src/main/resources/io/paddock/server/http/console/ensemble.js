import {read} from './api.js';
import {backupsSection} from './backups.js';
import {size} from './bytes.js';
import {Chart, roundUp} from './chart.js';
import {element, fill} from './dom.js';
import {History} from './history.js';
import {poll} from './polling.js';

const POLL_MS = 2000;
/** A lag of a few entries is normal, and should not fill the chart. */
const LAG_MIN = 10;
const UNITS = [['d', 86_400_000], ['h', 3_600_000], ['min', 60_000], ['s', 1000]];
const ROLES = {leader: 'Leader', follower: 'Follower', observer: 'Observer', standalone: 'Standalone', 'read-only': 'Read-only'};

const history = new History();

const count = value => (value < 10 && value % 1 !== 0 ? value.toFixed(1) : Math.round(value).toLocaleString());

/** Returns a time for people, such as "3 h 12 min". */
export function duration(ms) {
  if (ms < 1000) {
    return `${ms} ms`;
  }
  const first = UNITS.findIndex(([, unit]) => ms >= unit);
  return UNITS.slice(first, first + 2)
    .map(([name, unit], index) => [Math.floor((index === 0 ? ms : ms % UNITS[first][1]) / unit), name])
    .filter(([value], index) => index === 0 || value > 0)
    .map(([value, name]) => `${value} ${name}`)
    .join(' ');
}

/** Shows the servers, their charts, the last elections and the backups. */
export function showEnsemble(place) {
  const ending = new AbortController();
  const {signal} = ending;
  const charts = {
    writes: new Chart('Writes per second', count),
    reads: new Chart('Reads per second', count),
    latency: new Chart('Latency', value => `${value.toFixed(value < 10 ? 1 : 0)} ms`),
    lag: new Chart('Log entries behind the leader', count, max => Math.max(LAG_MIN, roundUp(max))),
    heap: new Chart('Heap', size, max => Math.max(max * 1.2, 1)),
    data: new Chart('Data on disk', size, max => Math.max(max * 1.2, 1)),
  };
  const servers = element('div.servers');
  const elections = element('section.elections');
  place.append(element('div.page', {},
    element('h1', {}, 'Ensemble'),
    servers,
    element('div.charts', {}, ...Object.values(charts).map(chart => chart.place)),
    element('div.columns', {}, elections, backupsSection(signal))));

  poll(async () => {
    const found = await read('servers', {signal});
    const now = Date.now();
    history.add(found.servers, now);
    fill(servers, found.servers.map(server => card(server, found.self)));
    Object.entries(charts).forEach(([name, chart]) => chart.draw(history.lines(name), now));
    fill(elections, ...electionRows(found.elections));
  }, POLL_MS, signal, failure => fill(servers, element('p.error', {role: 'alert'}, failure.message)));
  return {go() {}, end: () => ending.abort()};
}

function card(server, self) {
  const {id, address, answers, role} = server;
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
    element('p.hint', {}, address, id === self && ' · this console'),
    facts && element('dl', {}, ...Object.entries(facts).map(([name, value]) =>
      [element('dt', {}, name), element('dd', {}, value)]).flat()));
}

function electionRows(elections) {
  return [
    element('h2', {}, 'Elections'),
    element('p.hint', {}, 'Since this server started. The pause is the time without a leader.'),
    element('table', {},
      element('thead', {}, element('tr', {}, ...['Time', 'Leader', 'Term', 'Pause'].map(title => element('th', {scope: 'col'}, title)))),
      element('tbody', {}, ...elections.slice(0, 10).map(({time, leader, term, pauseMs}) => element('tr', {},
        element('td', {}, new Date(time).toLocaleString(undefined, {dateStyle: 'medium', timeStyle: 'medium'})),
        element('td', {}, `Server ${leader}`),
        element('td', {}, String(term)),
        element('td', {}, duration(pauseMs)))))),
  ];
}

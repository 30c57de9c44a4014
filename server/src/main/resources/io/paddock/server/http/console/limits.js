import {read, readOnce, rights, write} from './api.js';
import {namesOf} from './clients.js';
import {field, openDialog, report} from './dialog.js';
import {button, element, fill, titles} from './dom.js';
import {messageOf} from './failure.js';
import {operatorsOnly} from './login.js';
import {poll} from './polling.js';
import {counted, moment} from './units.js';

const POLL_MS = 3000;
const EXPIRIES = {'In 15 minutes': 900, 'In an hour': 3600, 'In a day': 86_400, 'Never': 0};

/** Sends "change" when this page has set or removed a limit. */
const changes = new EventTarget();

/** Opens the form for a limit, and suggests the names of a client. */
export function openLimit(client = {}) {
  const names = namesOf(client);
  const name = element('input', {name: 'client', value: names[0] ?? '', list: 'client-names', required: true, spellcheck: 'false', autocomplete: 'off'});
  const rate = element('input', {name: 'rate', type: 'number', min: 1, max: 1_000_000, value: '100', required: true});
  const effect = element('select', {name: 'effect', onchange: () => { rate.disabled = effect.value === 'block'; }},
    element('option', {value: 'slow'}, 'Slow: its requests wait, and it keeps its sessions'),
    element('option', {value: 'block'}, 'Block: the servers close its connections'));
  const expiry = element('select', {name: 'expiry'},
    Object.entries(EXPIRIES).map(([text, seconds]) => element('option', {value: seconds, selected: seconds === 3600}, text)));
  openDialog({
    title: 'Limit a client',
    content: [
      field('User or address range', name, 'Such as digest:shop, sasl:kafka or ip:10.1.0.0/16. The super user and listed operators are exempt.'),
      element('datalist', {id: 'client-names'}, names.map(value => element('option', {value}))),
      field('Effect', effect),
      field('Requests per second', rate, 'On each server, for all matching connections together.'),
      field('Expires', expiry),
    ],
    action: 'Limit',
    async submit(form, attempt) {
      const json = {client: name.value.trim(), rate: rate.disabled ? 0 : Number(rate.value), seconds: Number(expiry.value) || undefined};
      await attempt.write('PUT', 'limits', {json});
      const connections = json.rate === 0 ? 0 : await connectionsOf(json.client);
      if (connections > 0) {
        announce(`Slowed ${json.client}, which has ${counted(connections, 'connection')}`);
      } else if (json.rate === 0) {
        announce(`Saved the block of ${json.client}. It does not apply to the super user and listed operators`);
      } else {
        announce(`Saved the limit of ${json.client}`, ['It is not known to slow any connection now. Check the name. The super user and listed operators are exempt.']);
      }
    },
  });
}

/** The limit is saved, so a failure to count must not look like a failure to limit. */
function connectionsOf(client) {
  return readOnce('limits').then(({limits}) => limits.find(limit => limit.client === client)?.connections ?? 0, () => 0);
}

function announce(text, warnings = []) {
  report(text, warnings);
  changes.dispatchEvent(new Event('change'));
}

/** Returns the list of limits, which stays current until `signal` is aborted. */
export function limitsSection(signal) {
  const place = element('section.cause.limits', {'aria-label': 'Limits'});
  const show = (...content) => fill(place,
    element('div.bar', {}, element('h2', {}, 'Limits'), rights().trusted && button('Limit a client', () => openLimit())), ...content);
  const load = async () => {
    const found = rights().trusted ? await read('limits', {signal}) : null;
    show(found ? list(found) : operatorsOnly('slow or block clients'));
  };
  const showFailure = failure => show(element('p.error', {role: 'alert'}, messageOf(failure)));
  poll(load, POLL_MS, signal, showFailure);
  changes.addEventListener('change', () => load().catch(showFailure), {signal});
  return place;
}

function list({limits, silentServers}) {
  return [
    limits.length === 0
      ? element('p.hint', {}, 'No client is limited.')
      : element('table', {}, titles('Client', 'Requests/s', 'Connections', 'Expires', ''), element('tbody', {}, limits.map(row))),
    silentServers.length > 0 && element('p.warning', {},
      `Server ${silentServers.join(', ')} does not answer, or runs an older release that enforces no limits.`),
  ];
}

function row({client, rate, connections, until}) {
  const remove = async () => {
    await write('DELETE', `limits?client=${encodeURIComponent(client)}`);
    announce(`Removed the limit of ${client}`);
  };
  const cells = [
    client,
    rate === 0 ? 'Blocked' : rate.toLocaleString(),
    connections.toLocaleString(),
    until ? moment(until) : 'Never',
    button('Remove', remove, {class: 'link'}),
  ];
  return element('tr', {}, cells.map(cell => element('td', {}, cell)));
}

import {read} from './api.js';
import {endpoint, usersOf} from './clients.js';
import {button, element, fill} from './dom.js';
import {messageOf} from './failure.js';
import {counted, duration} from './units.js';

const PAGE = 1000;

/** The list loads so many sessions at a time, and shows so many of them. */
const LOADED_MAX = 20_000;
const ROWS_MAX = 300;

const byText = new Intl.Collator('en', {numeric: true}).compare;
const byNumber = (one, other) => one - other;

/** The columns by the field of a session. Counts begin with the highest. */
const COLUMNS = {
  session: {title: 'Session', compare: (one, other) => Number(BigInt(one) - BigInt(other))},
  user: {title: 'User', compare: byText, format: user => user || '–'},
  address: {title: 'Address', compare: byText, format: address => address || '–'},
  server: {title: 'Server', compare: byNumber},
  age: {title: 'Age', compare: byNumber, format: age => (age < 0 ? '–' : duration(age))},
  ephemeralCount: {title: 'Ephemerals', compare: byNumber, isCount: true},
  watchCount: {title: 'Watches', compare: byNumber, isCount: true},
  timeout: {title: 'Timeout', compare: byNumber, format: duration},
};

/** The table of sessions, with a filter and an order. */
export class SessionList {
  /** @param signal ends this list */
  constructor(signal) {
    this.signal = signal;
    this.sessions = [];
    this.order = {field: 'session', direction: 1};
    this.loading = new AbortController();
    this.rows = element('tbody');
    this.count = element('small');
    this.hidden = element('p.hint');
    this.more = element('p.more', {role: 'status'});
    this.filter = element('input', {
      type: 'search',
      placeholder: 'Filter by user, address, session or “server 2”',
      'aria-label': 'Filter',
      spellcheck: 'false',
      'data-key': '/',
      oninput: () => this.draw(),
    });
    this.heads = Object.entries(COLUMNS).map(([field, {title}]) =>
      element('th', {scope: 'col', 'data-field': field}, button(title, () => this.sortBy(field), {class: 'link'})));
    this.place = element('section.list', {},
      element('div.bar', {}, element('h1', {}, 'Sessions ', this.count), button('Refresh', () => this.reload())),
      this.filter,
      element('table', {}, element('thead', {}, element('tr', {}, ...this.heads)), this.rows),
      this.hidden,
      this.more);
  }

  reload() {
    this.loading.abort();
    this.loading = new AbortController();
    this.sessions = [];
    this.load();
  }

  /** Adds pages of sessions. Never fails, but shows why some are missing. */
  async load(first) {
    const signal = AbortSignal.any([this.signal, this.loading.signal]);
    const end = this.sessions.length + LOADED_MAX;
    let after = first;
    fill(this.more, 'Loading…');
    try {
      do {
        const page = await read(`sessions?limit=${PAGE}${after ? `&after=${after}` : ''}`, {signal});
        this.sessions.push(...page.sessions.map(withColumns));
        after = page.next;
        this.draw();
      } while (after && this.sessions.length < end);
      fill(this.more, after && button('Load more sessions', () => this.load(after)));
    } catch (failure) {
      if (!signal.aborted) {
        fill(this.more, messageOf(failure), ' ', button('Try again', () => this.load(after), {class: 'link'}));
      }
    }
  }

  sortBy(field) {
    const first = COLUMNS[field].isCount ? -1 : 1;
    this.order = {field, direction: this.order.field === field ? -this.order.direction : first};
    this.draw();
  }

  /** Marks the row of a session. */
  mark(session) {
    this.marked = session;
    for (const row of this.rows.children) {
      row.ariaCurrent = row.dataset.session === session ? 'true' : null;
    }
  }

  draw() {
    const wanted = this.filter.value.trim().toLowerCase();
    const {field, direction} = this.order;
    const found = this.sessions
      .filter(({session, user, address, server}) => [session, user.toLowerCase(), `ip:${address}`, `ip:${shortened(address)}`]
        .some(text => text.includes(wanted)) || wanted === `server ${server}`)
      .sort((one, other) => direction * COLUMNS[field].compare(one[field], other[field]));
    this.place.classList.toggle('anonymous', !this.sessions.some(({connection}) => connection));
    for (const head of this.heads) {
      head.ariaSort = head.dataset.field === field ? (direction > 0 ? 'ascending' : 'descending') : null;
    }
    fill(this.count, wanted ? `${found.length.toLocaleString()} of ` : '', this.sessions.length.toLocaleString());
    fill(this.rows, found.slice(0, ROWS_MAX).map(row));
    fill(this.hidden, found.length === 0 && 'No session matches.',
      found.length > ROWS_MAX && `And ${counted(found.length - ROWS_MAX, 'more session')}. Filter or sort to see them.`);
    this.mark(this.marked);
  }
}

function withColumns(found) {
  return {...found, user: usersOf(found), address: endpoint(found), age: found.connection?.ageMs ?? -1};
}

function row(found) {
  return element('tr', {'data-session': found.session}, ...Object.entries(COLUMNS).map(([field, {format}]) =>
    element('td', {'data-field': field}, field === 'session'
      ? element('a', {href: `#/sessions/${found.session}`}, found.session)
      : format?.(found[field]) ?? found[field].toLocaleString())));
}

/** Returns the usual spelling of an IPv6 address, such as ::1. */
function shortened(address) {
  const [full] = /(?:[\da-f]{1,4}:){7}[\da-f]{1,4}/.exec(address) ?? [];
  return full ? new URL(`//[${full}]`, document.baseURI).hostname.slice(1, -1) : address;
}

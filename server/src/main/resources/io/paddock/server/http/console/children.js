import {address, login, read} from './api.js';
import {bytesOf, size} from './bytes.js';
import {button, element, fill, titles} from './dom.js';
import {messageOf} from './failure.js';
import {ancestry, childOf, encoded, linkTo} from './paths.js';
import {readRecords, recordOf} from './records.js';

const PAGE = 50;

/** @typedef {{contains: string, offset: number, start: string}} Place the parameters of a listing */

/**
 * Where the user has left each list, so that Back returns there. No other user gets the filters.
 *
 * @type {Map<string, Place>}
 */
const places = new Map();
login.addEventListener('change', () => places.clear());

/**
 * @typedef {object} Child as `children=previews` returns it
 * @property {string} name
 * @property {{dataLength: number, numChildren: number}} [stat] missing if the user may not read the child
 * @property {string | null} [data] missing if it is too long
 * @property {string} [encoding]
 * @property {boolean} [public]
 * @property {boolean} [provisioned]
 */

/**
 * @typedef {object} Page
 * @property {Child[]} children
 * @property {number} offset
 * @property {number} count
 * @property {import('./records.js').SourceRecord[]} records those that can list a child as a secret
 */

/**
 * Shows one page of a znode's children with the start of their values. Nobody has asked for these values, and others may
 * see the screen. So secrets never appear, and values that an ACL protects only on request.
 */
export class ChildrenTable {
  #path;
  #signal;
  #shownReply = '';
  #showsProtected = false;
  #rows = element('div');
  #position = element('span.position');
  #controls;
  #buttons;
  /** @type {Place} */
  #place;
  /** The positions at which the next and the last page begin. */
  #next = 0;
  #last = 0;

  /**
   * @param {string} path
   * @param {AbortSignal} signal
   */
  constructor(path, signal) {
    this.#path = path;
    this.#signal = signal;
    this.#place = places.get(path) ?? {contains: '', offset: 0, start: ''};
    /** @type {(name: string, text: string, value: string, change: (value: string) => Partial<Place>) => HTMLElement} */
    const input = (name, text, value, change) => element('input', {
      name, value, placeholder: text, 'aria-label': text, autocomplete: 'off', spellcheck: 'false',
      onchange: (/** @type {any} */ event) => this.#turn(change(event.target.value)),
    });
    const offsets = {First: () => 0, Previous: () => Math.max(0, this.#place.offset - PAGE), Next: () => this.#next, Last: () => this.#last};
    this.#buttons = Object.entries(offsets).map(([text, offset]) => button(text, () => this.#turn({offset: offset()}), {class: 'link'}));
    this.#controls = element('div.paging', {},
      element('div.filters', {},
        input('contains', 'Filter by a part of the name', this.#place.contains, contains => ({contains})),
        input('start', 'Go to a name', '', start => ({start})),
        input('position', 'Go to a position', '', text => ({offset: Math.min(2 ** 31 - 1, Math.max(0, Number(text.replace(/\D/g, '')) - 1))}))),
      element('div.bar', {}, this.#buttons, this.#position));
    this.place = element('section.children', {'aria-label': 'Children', hidden: true}, this.#controls, this.#rows);
  }

  /** Reads the page again, and draws it if it has changed. Shows a failure instead of throwing it. */
  async update() {
    const place = this.#place;
    try {
      /** @type {Omit<Page, 'records'>} */
      const page = await read(address(`listings${encoded(this.#path)}`, {...place, limit: PAGE}), {signal: this.#signal});
      const reply = JSON.stringify([place.contains, page]);
      const records = reply === this.#shownReply ? undefined : await this.#recordsFor(page.children);
      if (place !== this.#place) {
        return;
      }
      this.#last = Math.max(0, Math.ceil(page.count / PAGE) - 1) * PAGE;
      if (page.count > 0 && page.offset >= page.count) {
        await this.#turn({offset: this.#last});
        return;
      }
      Object.assign(place, {offset: page.offset, start: ''});
      if (records) {
        this.#shownReply = reply;
        this.#draw({...page, records});
      }
    } catch (failure) {
      this.#shownReply = '';
      fill(this.#rows, element('p.hint', {}, 'Cannot show the children. ', messageOf(failure)));
      this.place.hidden = false;
    }
  }

  /** @param {Child[]} children */
  async #recordsFor(children) {
    const withValues = children.filter(({data}) => data);
    const roots = withValues.filter(({provisioned}) => provisioned).map(({name}) => childOf(this.#path, name));
    return withValues.length > 0 ? readRecords([...ancestry(this.#path), ...roots]) : [];
  }

  /** @param {Page} page */
  #draw(page) {
    const {children, offset, count, records} = page;
    const secrets = new Set(records.flatMap(record => record.secrets));
    const unreadable = records.filter(({isHidden}) => isHidden);
    const rows = children.map(child => {
      const path = childOf(this.#path, child.name);
      const isProtected = !child.public || Boolean(recordOf(path, unreadable));
      return {child, path, hiddenAs: child.data && (secrets.has(path) ? 'Secret' : isProtected && !this.#showsProtected && 'Protected')};
    });
    const showProtected = () => {
      this.#showsProtected = true;
      this.#draw(page);
    };
    fill(this.#rows,
      element('table', {}, titles('Child', 'Value', 'Size'), element('tbody', {}, rows.map(({child, path, hiddenAs}) =>
        element('tr', {},
          element('td', {}, element('a', {href: linkTo(path), title: child.name}, child.name)),
          element('td', {}, hiddenAs ? element('span.hint', {}, hiddenAs) : valueOf(child)),
          element('td.size', {}, child.stat && size(child.stat.dataLength)))))),
      rows.some(({hiddenAs}) => hiddenAs === 'Protected') && button('Show protected values', showProtected, {class: 'link'}));
    this.#next = offset + children.length;
    this.#buttons.forEach((each, index) => {
      each.disabled = index < 2 ? offset === 0 : this.#next >= count;
    });
    fill(this.#position, count === 0 ? 'No child matches.' : `${(offset + 1).toLocaleString()}–${this.#next.toLocaleString()} of ${count.toLocaleString()}`);
    this.#controls.hidden = children.length === count && this.#place.contains === '';
    this.place.hidden = false;
  }

  /**
   * @param {Partial<Place>} change
   * @returns {Promise<void>}
   */
  #turn(change) {
    this.#place = {contains: this.#place.contains, offset: 0, start: '', ...change};
    places.set(this.#path, this.#place);
    return this.update();
  }
}

/** @param {Child} child */
function valueOf({stat, data, encoding}) {
  if (stat && data && encoding === 'text') {
    return element('code', {}, data.replace(/\s+/g, ' '), bytesOf({data, encoding}).length < stat.dataLength && '…');
  }
  return element('span.hint', {}, stat ? insteadOfText(stat, data) : 'No permission');
}

/**
 * @param {NonNullable<Child['stat']>} stat
 * @param {Child['data']} data
 */
function insteadOfText({dataLength, numChildren}, data) {
  if (dataLength > 0) {
    return data ? 'Binary data' : 'Large value';
  }
  if (numChildren > 0) {
    return numChildren === 1 ? '1 child' : `${numChildren.toLocaleString()} children`;
  }
  return data === null ? 'No data (null)' : 'Empty';
}

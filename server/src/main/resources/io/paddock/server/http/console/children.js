import {read, znode} from './api.js';
import {bytesOf, size} from './bytes.js';
import {button, element, fill, titles} from './dom.js';
import {messageOf} from './failure.js';
import {ancestry, childOf, linkTo} from './paths.js';
import {recordOf} from './records.js';
import {readRecords} from './subtree.js';

const PAGE = 20;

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
 * @property {string | null} next
 * @property {import('./records.js').SourceRecord[]} records those that can list a child as a secret
 */

/**
 * Shows one page of a znode's children with the start of their values. Nobody has asked for these values, and others may
 * see the screen. So secrets never appear, and values that an ACL protects only on request.
 */
export class ChildrenTable {
  #path;
  #signal;
  /** For each page up to the shown one, the name after which it begins. */
  #starts = [''];
  #shownReply = '';
  #showsProtected = false;

  /**
   * @param {string} path
   * @param {AbortSignal} signal
   */
  constructor(path, signal) {
    this.#path = path;
    this.#signal = signal;
    this.place = element('section.children', {'aria-label': 'Children', hidden: true});
  }

  /** Reads the page again, and draws it if it has changed. Shows a failure instead of throwing it. */
  async update() {
    const starts = this.#starts;
    try {
      const after = starts.at(-1);
      const address = znode(this.#path, {children: 'previews', encoding: 'none', limit: PAGE, ...(after ? {after} : {})});
      /** @type {Omit<Page, 'records'>} */
      const {children, next} = await read(address, {signal: /** @type {any} */ (this.#signal)});
      const reply = JSON.stringify([starts, children, next]);
      if (reply !== this.#shownReply) {
        const records = await this.#recordsFor(children);
        if (starts === this.#starts) {
          this.#shownReply = reply;
          this.#draw({children, next, records});
        }
      }
    } catch (failure) {
      this.#shownReply = '';
      fill(this.place, element('p.hint', {}, 'Cannot show the children. ', messageOf(failure))).hidden = false;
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
    const {children, next, records} = page;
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
    fill(this.place,
      element('table', {}, titles('Child', 'Value', 'Size'), element('tbody', {}, rows.map(({child, path, hiddenAs}) =>
        element('tr', {},
          element('td', {}, element('a', {href: linkTo(path), title: child.name}, child.name)),
          element('td', {}, hiddenAs ? element('span.hint', {}, hiddenAs) : valueOf(child)),
          element('td.size', {}, child.stat && size(child.stat.dataLength)))))),
      element('div.bar', {},
        this.#starts.length > 1 && button('Previous', () => this.#turn(this.#starts.slice(0, -1)), {class: 'link'}),
        next !== null && button('Next', () => this.#turn([...this.#starts.filter(start => start !== next), next]), {class: 'link'}),
        rows.some(({hiddenAs}) => hiddenAs === 'Protected') && button('Show protected values', showProtected, {class: 'link'})));
    this.place.hidden = false;
  }

  /** @param {string[]} starts */
  #turn(starts) {
    this.#starts = starts;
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

import {readable} from './acl.js';
import {openAclForm} from './acl-form.js';
import {read, user, znode} from './api.js';
import {blankText, bytesOf, size} from './bytes.js';
import {DELETED_MAX, openCopy, openCreation, openDeletion} from './changes.js';
import {ChildrenTable} from './children.js';
import {coloured} from './code.js';
import {button, element, fill, keepingFocus, saveFile} from './dom.js';
import {openEditor} from './editor.js';
import {openExport} from './export.js';
import {messageOf} from './failure.js';
import {bestFormat, FORMATS} from './formats.js';
import {openImport} from './import.js';
import {languageOf} from './languages.js';
import {showLock} from './locks.js';
import {openLogin} from './login.js';
import {pastSection} from './past.js';
import {ancestry, encoded, linkTo, nameOf} from './paths.js';
import {poll} from './polling.js';
import {revisionsSection} from './revisions.js';
import {isEphemeral} from './tree-view.js';
import {dateTime} from './units.js';

const POLL_MS = 3000;
const WATCHERS_MAX = 5;
/** A lock that keeps its queue below its children has only a few of them. */
const LOCK_PARTS_MAX = 4;

/** Shows one znode: its data, stat and ACL, and the buttons that change it. */
export class ZnodeView {
  /**
   * @param loaded runs with the path of the shown znode once it was loaded
   * @param created runs with the path of a new znode
   * @param deleted runs with the path of a deleted one
   * @param signal ends this view
   */
  constructor({loaded, created, deleted}, signal) {
    this.loaded = loaded;
    this.created = created;
    this.deleted = deleted;
    this.place = element('section.znode', {'aria-label': 'Znode'});
    this.loading = new AbortController();
    this.ending = signal;
    signal.addEventListener('abort', () => this.loading.abort());
  }

  /** Loads and shows a znode, and follows its changes until another one is shown. */
  show(path) {
    if (this.ending.aborted) {
      return;
    }
    this.loading.abort();
    this.loading = new AbortController();
    const {signal} = this.loading;
    if (this.path !== path) {
      this.format = undefined;
      this.lock = element('div.lock');
      this.watches = element('dd', {}, '…');
    }
    this.path = path;
    this.past = pastSection(path, root => this.imported(root), signal);
    this.children = new ChildrenTable(path, signal);
    this.shown = undefined;
    poll(() => (this.shown ? this.follow(signal) : this.load(signal)), POLL_MS, signal, failure => {
      this.shown = undefined;
      this.showFailure(failure, signal);
    });
  }

  /** A user who may not read a znode may still be allowed to repair its ACL. */
  async showFailure(failure, signal) {
    const path = this.path;
    const acl = failure.status === 403 && user() && await read(`acls${encoded(path)}`, {signal}).catch(() => undefined);
    // Drawing it again at each poll would take the focus and the scroll position from the log.
    const isShown = failure.status === 404 && this.past.isConnected && !this.facts?.isConnected;
    if (!signal.aborted && !isShown) {
      fill(this.place, this.head(path), element('p.error', {role: 'alert'}, messageOf(failure)),
        acl ? access(acl, () => openAclForm(acl, false, () => this.show(this.path))) : undefined,
        failure.status === 404 && this.past);
    }
  }

  async load(signal) {
    const path = this.path;
    const [loaded, acl] = await Promise.all([
      read(znode(path), {signal}),
      read(`acls${encoded(path)}`, {signal}).catch(failure => ({failure})),
    ]);
    if (!signal.aborted) {
      const isFirst = !this.shown;
      this.shown = loaded;
      this.draw(loaded, acl);
      // Access rules show the znodes above a grant only as the way to it.
      this.isGranted = acl.granted?.includes('r') ?? true;
      if (this.isGranted) {
        this.showWatches(signal);
        showLock(this.lock, loaded, signal);
      } else {
        fill(this.watches, 'Not visible to you');
      }
      if (isFirst) {
        this.loaded(path);
      }
      await this.updateChildren();
    }
  }

  async follow(signal) {
    const {stat, nextSequence} = await read(znode(this.path, {encoding: 'none'}), {signal});
    const before = this.shown.stat;
    if (['mzxid', 'czxid', 'aversion'].some(field => stat[field] !== before[field]) || (stat.numChildren > 0) !== (before.numChildren > 0)) {
      await this.load(signal);
    } else {
      if (stat.pzxid !== before.pzxid) {
        Object.assign(this.shown, {stat, nextSequence});
        fill(this.facts, ...facts(this.shown, this.watches));
      }
      // The queue of a semaphore changes below the children, which the stat does not show.
      if (this.isGranted && (stat.pzxid !== before.pzxid || stat.numChildren <= LOCK_PARTS_MAX || this.lock.hasChildNodes())) {
        await showLock(this.lock, this.shown, signal);
      }
      await this.updateChildren();
    }
  }

  /** The stat of a parent does not show that the value of a child has changed. */
  async updateChildren() {
    if (this.shown.stat.numChildren > 0) {
      await this.children.update();
    }
  }

  /** Follows later, because it needs the answers of all servers. */
  async showWatches(signal) {
    const place = this.watches;
    try {
      fill(place, ...watches(await read(`watches${encoded(this.path)}`, {signal})));
    } catch (failure) {
      fill(place, signal.aborted ? '…' : messageOf(failure));
    }
  }

  draw(loaded, acl) {
    const data = element('pre.data', {tabindex: '0', 'aria-label': 'Data'});
    const tabs = Object.keys(FORMATS).map(name => button(name, () => choose(this.format = name), {'data-format': name}));
    const choose = async name => {
      data.classList.toggle('hex', name === 'Hex');
      tabs.forEach(tab => tab.setAttribute('aria-pressed', String(tab.dataset.format === name)));
      try {
        const text = loaded.data ? await FORMATS[name](loaded) : '';
        data.classList.toggle('none', text === '');
        fill(data, text === '' ? blankText(loaded) : text);
        // Without the library, as when the server has just stopped, the text stays as it is.
        const parts = await coloured(text, name === 'Text' ? languageOf(loaded.path, text) : name).catch(() => text);
        if (text !== '' && data.textContent === text) {
          fill(data, parts);
        }
      } catch (unsuitable) {
        data.classList.add('none');
        fill(data, messageOf(unsuitable));
      }
    };
    choose(this.format ?? bestFormat(loaded));
    const again = () => this.show(this.path);
    const may = letter => user() && acl.granted?.includes(letter);
    this.facts = element('dl', {}, ...facts(loaded, this.watches));
    const showsData = !isMereParent(loaded.stat);
    this.fillAbovePast(
      this.head(loaded.path),
      this.actions(loaded, acl),
      this.lock,
      showsData && element('div.bar', {},
        element('div.tabs', {role: 'group', 'aria-label': 'Format'}, ...tabs),
        element('span.size', {}, size(loaded.stat.dataLength)),
        loaded.stat.dataLength > 0 && button('Download', () => saveFile(nameOf(loaded.path) || 'root', bytesOf(loaded)), {class: 'link'})),
      showsData && data,
      loaded.stat.numChildren > 0 && this.children.place,
      element('div.facts', {}, this.facts, access(acl, may('a') && (() => openAclForm(acl, this.shown.stat.numChildren > 0, again)))),
      revisionsSection(loaded.path, may('w') ? earlier => openEditor(loaded, again, earlier) : undefined, this.loading.signal));
  }

  /** The log stays in the page, or each change of a busy znode would take the focus from its filters. */
  fillAbovePast(...parts) {
    if (!this.past.isConnected) {
      fill(this.place, this.past);
    }
    keepingFocus(this.place, () => {
      [...this.place.children].filter(part => part !== this.past).forEach(part => part.remove());
      this.past.before(...parts.filter(Boolean));
    });
  }

  imported(root) {
    return root === this.path ? this.show(root) : this.created(root);
  }

  head(path) {
    const parts = ancestry(path);
    return element('h1.path', {}, ...parts.map((part, index) =>
      index === parts.length - 1
        ? element('span', {'aria-current': 'page'}, nameOf(part) || '/')
        : [element('a', {href: linkTo(part)}, nameOf(part) || '/'), part === '/' ? '' : element('i', {}, '/')]).flat());
  }

  /** Offers what the ACLs of the znode and its parent grant to the user. */
  actions(loaded, {acl = [], granted = '', grantedOnParent = ''}) {
    const {path} = loaded;
    const isLasting = !isEphemeral(loaded.stat);
    const exporting = isLasting && granted.includes('r') && button('Export', () => openExport(path));
    if (!user()) {
      return element('div.actions', {}, exporting,
        element('span.hint', {}, 'Read-only. ', button('Log in', openLogin, {class: 'link'}), ' to make changes.'));
    }
    const again = () => this.show(this.path);
    // A copy needs the hashes of the ACL. Its parent is not known yet.
    const isCopyable = path !== '/' && isLasting && (granted.includes('a') || acl.every(({scheme}) => scheme !== 'digest'));
    const isTooLarge = loaded.stat.numChildren >= DELETED_MAX;
    const isDeletable = grantedOnParent.includes('d') && !/^\/zookeeper(?:\/config|\/quota)?$/.test(path);
    const offered = [
      granted.includes('w') && button('Edit', () => openEditor(loaded, again), {'data-key': 'e', class: 'primary'}),
      granted.includes('c') && isLasting && button('New child', () => openCreation(path, acl, this.created), {'data-key': 'n'}),
      isCopyable && button('Copy', () => openCopy(loaded, this.created), {'data-key': 'c'}),
      exporting,
      isLasting && /[cw]/.test(granted) && button('Import', () => openImport(root => this.imported(root))),
      isDeletable && !isTooLarge && button('Delete', () => openDeletion(loaded, () => this.deleted(path)), {'data-key': 'Delete', class: 'danger'}),
    ];
    return element('div.actions', {}, ...offered,
      isDeletable && isTooLarge && element('span.hint', {}, 'Too many children to delete here. Use the shell’s deleteall.'),
      !granted.includes('w') && element('span.hint', {}, 'An ACL or an access rule does not let this login change the data.'));
  }
}

const isMereParent = ({dataLength, numChildren}) => dataLength === 0 && numChildren > 0;

const time = ms => (ms === 0 ? 'at the start of the ensemble' : dateTime(ms));

function kindOf({stat, kind, ttl}) {
  const {ephemeralOwner} = stat;
  if (isEphemeral(stat)) {
    return ['Ephemeral of session ', element('a', {href: `#/sessions/${ephemeralOwner}`}, ephemeralOwner)];
  }
  if (kind === 'container') {
    return ['Container'];
  }
  return [ttl ? `Persistent, with a time to live of ${ttl.toLocaleString()} ms` : 'Persistent'];
}

function watches({sessions, sessionCount, silentServers}) {
  const silent = silentServers.length > 0 && element('div.hint', {}, `Incomplete: no answer from server ${silentServers.join(', ')}`);
  if (sessionCount === 0) {
    return ['None', silent];
  }
  return [
    `${sessionCount.toLocaleString()} by `,
    ...sessions.slice(0, WATCHERS_MAX).flatMap(session => [element('a', {href: `#/sessions/${session}`}, session), ' ']),
    sessionCount > WATCHERS_MAX && '…',
    silent,
  ];
}

/** @param watchers the element with the watches */
function facts(loaded, watchers) {
  const {stat, nextSequence} = loaded;
  const rows = {
    Kind: kindOf(loaded),
    ...(isMereParent(stat) && {Data: [loaded.data === null ? 'None (null)' : 'Empty']}),
    Version: [String(stat.version)],
    Changed: [time(stat.mtime), element('code', {title: 'mzxid'}, stat.mzxid)],
    Created: [time(stat.ctime), element('code', {title: 'czxid'}, stat.czxid)],
    Children: [stat.numChildren.toLocaleString(), nextSequence > stat.numChildren && element('span.hint', {}, ` · next sequence number ${nextSequence}`)],
  };
  return [
    ...Object.entries(rows).flatMap(([name, value]) => [element('dt', {}, name), element('dd', {}, ...value)]),
    element('dt', {}, 'Watches'), watchers,
  ];
}

/** @param change opens the form, if the user may change the ACL */
function access({acl, failure}, change) {
  if (failure) {
    return element('p.hint', {}, 'The ACL cannot be shown. ', messageOf(failure));
  }
  return element('table.acl', {},
    element('caption', {}, 'Access ', change ? button('Change', change, {class: 'link', 'data-key': 'a'}) : undefined),
    element('tbody', {}, ...acl.map(readable).map(({who, may, source}) =>
      element('tr', {title: source}, element('th', {scope: 'row'}, who), element('td', {}, may)))));
}

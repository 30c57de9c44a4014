import {read, znode} from './api.js';
import {messageOf} from './failure.js';
import {ancestry, childOf, compareNames, nameOf} from './paths.js';

const PAGE = 200;

/**
 * The part of the tree that was loaded. Children load in pages. Between them are gaps, which stand for children that were not
 * loaded yet: `{kind: 'gap', after}` with the name before them. So a znode among a million siblings can be shown at once.
 *
 * Sends "change" when the rows to show have changed.
 */
export class TreeModel extends EventTarget {
  constructor() {
    super();
    this.root = newNode('/', undefined, 0);
    this.rows = [this.root];
  }

  changed() {
    this.rows = [];
    const add = node => {
      this.rows.push(node);
      if (node.isOpen) {
        for (const child of node.children) {
          if (child.kind === 'gap') {
            this.rows.push(child);
          } else {
            add(child);
          }
        }
      }
    };
    add(this.root);
    this.dispatchEvent(new Event('change'));
  }

  /** Shows the children of a znode, and loads the first of them if none is there. */
  async open(node) {
    node.isOpen = true;
    this.changed();
    const [first] = node.children;
    if (node.children.length === 1 && first.kind === 'gap') {
      await this.load(first);
    }
  }

  /** Hides the children, and forgets them, so that opening the znode again shows its current ones. */
  close(node) {
    node.isOpen = false;
    node.children = [newGap(node, '')];
    this.changed();
  }

  /** Loads children in a gap, which follow `after`. Never fails: a gap that could not be loaded has a `failure`. */
  load(gap, after = gap.after) {
    if (!gap.loading) {
      gap.loading = this.fetch(gap, after);
      this.changed();
    }
    return gap.loading;
  }

  async fetch(gap, after) {
    gap.failure = undefined;
    const {parent} = gap;
    try {
      const parameters = {children: 'stats', encoding: 'none', limit: PAGE, ...(after === '' ? {} : {after})};
      const page = await read(znode(parent.path, parameters));
      parent.stat = page.stat;
      // The gap is gone if the children were loaded again meanwhile.
      if (parent.children.includes(gap)) {
        replaceGap(gap, after, page);
      }
    } catch (failure) {
      gap.failure = messageOf(failure);
    } finally {
      gap.loading = undefined;
      this.changed();
    }
  }

  /** Opens the ancestors of a znode, and returns it. Returns undefined if it does not exist. */
  async reveal(path) {
    let node = this.root;
    for (const next of ancestry(path).slice(1)) {
      await this.open(node);
      node = this.find(node, nameOf(next)) ?? await this.loadChild(node, nameOf(next));
      if (!node) {
        return undefined;
      }
    }
    this.changed();
    return node;
  }

  find(parent, name) {
    return parent.children.find(child => child.name === name);
  }

  async loadChild(parent, name) {
    const gap = gapAt(parent, name);
    if (gap?.loading) {
      await gap.loading;
    }
    const rest = gapAt(parent, name);
    if (rest && !this.find(parent, name)) {
      await this.load(rest, justBefore(name));
    }
    return this.find(parent, name) ?? this.loadNew(parent, name);
  }

  /** Adds a znode that was created after its siblings were loaded. Returns undefined if it does not exist. */
  async loadNew(parent, name) {
    const path = childOf(parent.path, name);
    try {
      const {stat} = await read(znode(path, {encoding: 'none'}));
      const known = this.find(parent, name);
      if (known) {
        return known;
      }
      const next = parent.children.findIndex(child => child.kind !== 'gap' && compareNames(child.name, name) > 0);
      parent.children.splice(next < 0 ? parent.children.length : next, 0, newNode(path, parent, parent.depth + 1, {stat}));
      return this.find(parent, name);
    } catch {
      return undefined;
    }
  }

  /** Removes a znode that was deleted. */
  remove(path) {
    const node = this.rows.find(row => row.path === path);
    if (node?.parent) {
      node.parent.children = node.parent.children.filter(child => child !== node);
      this.changed();
    }
  }

  /** Loads the children of a znode again after they have changed. Many children stay as they are, so that they do not jump. */
  async update(path) {
    const node = this.rows.find(row => row.path === path);
    if (!node?.isOpen || node.children.length > PAGE + 1 || node.children.some(child => child.loading)) {
      return;
    }
    const before = new Map(node.children.map(child => [child.name, child]));
    const again = newGap(node, '');
    const page = await read(znode(path, {children: 'stats', encoding: 'none', limit: PAGE}));
    node.stat = page.stat;
    node.children = [again];
    replaceGap(again, '', page);
    node.children = node.children.map(child => {
      const known = before.get(child.name);
      return known && child.kind !== 'gap' ? Object.assign(known, {stat: child.stat}) : child;
    });
    this.changed();
  }
}

/** Returns the gap in which a child would be, if there is one. */
function gapAt(parent, name) {
  const next = parent.children.findIndex(child => child.kind !== 'gap' && compareNames(child.name, name) > 0);
  const before = next < 0 ? parent.children.at(-1) : parent.children[next - 1];
  return before?.kind === 'gap' ? before : undefined;
}

/** Puts a page of children in the place of a gap, with smaller gaps where others may be. */
function replaceGap(gap, after, page) {
  const {parent} = gap;
  const begin = parent.children.indexOf(gap);
  const following = parent.children[begin + 1];
  const isInGap = name => !following || compareNames(name, following.name) < 0;
  const loaded = page.children
    .filter(child => isInGap(child.name))
    .map(child => newNode(childOf(parent.path, child.name), parent, parent.depth + 1, child));
  parent.children.splice(begin, 1,
    ...(after === gap.after ? [] : [newGap(parent, gap.after)]),
    ...loaded,
    ...(page.next !== null && isInGap(page.next) ? [newGap(parent, page.next)] : []));
}

/** Returns a text that is less than a name, but greater than nearly all names before it. */
function justBefore(name) {
  const last = name.charCodeAt(name.length - 1);
  return `${name.slice(0, -1)}${String.fromCharCode(last - 1)}\uffff`;
}

function newNode(path, parent, depth, {stat = undefined, error = undefined} = {}) {
  const node = {kind: 'znode', path, name: nameOf(path), parent, depth, stat, error, isOpen: false};
  node.children = [newGap(node, '')];
  return node;
}

function newGap(parent, after) {
  return {kind: 'gap', parent, after, depth: parent.depth + 1};
}

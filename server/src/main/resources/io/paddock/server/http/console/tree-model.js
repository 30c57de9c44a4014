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
      node.parent.children = withSingleGaps(node.parent.children.filter(child => child !== node));
      this.changed();
    }
  }

  /** Loads these rows again, with the siblings that follow them. So its cost does not grow with the number of children. */
  async refresh(rows, signal) {
    const firstRows = new Map(rows.filter(row => row.isOpen).map(row => [row, undefined]));
    rows.filter(row => row.kind === 'znode' && row.parent).toReversed().forEach(row => firstRows.set(row.parent, row));
    const afterGaps = rows.filter((row, index) => row.kind === 'znode' && rows[index - 1]?.kind === 'gap' && rows[index - 1].parent === row.parent);
    const starts = [...firstRows, ...afterGaps.map(row => [row.parent, row])];
    const state = () => [...firstRows.keys()].flatMap(parent => [parent, ...parent.children]).map(({name, after, stat}) => `${name ?? after}/${stat?.numChildren}/${stat?.czxid}`).join();
    const before = state();
    await Promise.all(starts.map(([parent, first]) => this.refreshFrom(parent, first, signal)));
    // Drawing the same again could replace a row in the middle of a click.
    if (state() !== before) {
      this.changed();
    }
  }

  async refreshFrom(parent, first, signal) {
    const after = !first || first === parent.children[0] ? '' : justBefore(first.name);
    const page = await read(znode(parent.path, {children: 'stats', encoding: 'none', limit: PAGE, after}), {signal})
      .catch(failure => ([403, 404].includes(failure.status) ? {isGone: failure.status === 404} : Promise.reject(failure)));
    const begin = after === '' ? 0 : parent.children.indexOf(first);
    if (page.isGone) {
      this.remove(parent.path);
    } else if (page.stat && begin >= 0 && parent.isOpen && !parent.children.some(child => child.loading)) {
      parent.stat = page.stat;
      replaceRows(parent, begin, untilGap(parent, begin, page));
    }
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

/** Ends a page at the next gap between loaded children. Filling that gap would push the rows after it out of view. */
function untilGap(parent, begin, page) {
  const gap = parent.children.slice(begin, -1).find(child => child.kind === 'gap');
  return gap && (page.next === null || compareNames(page.next, gap.after) > 0)
    ? {children: page.children.filter(child => compareNames(child.name, gap.after) <= 0), next: gap.after}
    : page;
}

/** Puts a page of children in the place of the rows that it covers, from an index on. Known children stay open. */
function replaceRows(parent, begin, {children, next}) {
  const rest = parent.children.slice(begin);
  const end = next === null ? -1 : rest.findIndex(child => child.kind !== 'gap' && compareNames(child.name, next) > 0);
  const known = new Map(rest.map(child => [child.name, child]));
  const gap = rest.find(child => child.after === next) ?? newGap(parent, next);
  parent.children = withSingleGaps([
    ...parent.children.slice(0, begin),
    ...children.map(child => (known.has(child.name)
      ? Object.assign(known.get(child.name), {stat: child.stat})
      : newNode(childOf(parent.path, child.name), parent, parent.depth + 1, child))),
    ...(next !== null && (end <= 0 || rest[end - 1].kind === 'gap' || !known.has(next)) ? [gap] : []),
    ...(end < 0 ? [] : rest.slice(end)),
  ]);
}

/** Merges the gaps between which no child is left. The first one then stands for all of them. */
function withSingleGaps(children) {
  return children.filter((child, index) => child.kind !== 'gap' || children[index - 1]?.kind !== 'gap');
}

/** Returns a text that is less than a name, but greater than nearly all names before it. */
function justBefore(name) {
  // A slash precedes the digit 0, but the server takes only names.
  const previous = String.fromCharCode(name.charCodeAt(name.length - 1) - 1).replace('/', '.');
  return `${name.slice(0, -1)}${previous}\uffff`;
}

function newNode(path, parent, depth, {stat = undefined, error = undefined} = {}) {
  const node = {kind: 'znode', path, name: nameOf(path), parent, depth, stat, error, isOpen: false};
  node.children = [newGap(node, '')];
  return node;
}

function newGap(parent, after) {
  return {kind: 'gap', parent, after, depth: parent.depth + 1};
}

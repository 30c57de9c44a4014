import {element, fill} from './dom.js';
import {linkTo} from './paths.js';

/** Rows above and below the visible ones, so that fast scrolling shows no empty space. */
const MARGIN_ROWS = 12;
const INDENT_REM = 1.1;

/** Shows the rows of a tree. Only the visible ones are in the page, so a million cost no more than a hundred. */
export class TreeView {
  /**
   * @param select runs with the path of a znode that the user has chosen by keyboard
   * @param signal ends this view
   */
  constructor(model, select, signal) {
    this.model = model;
    this.select = select;
    this.selected = '/';
    this.drawn = [];
    this.space = element('div.rows', {role: 'presentation'});
    this.list = element('div.tree', {
      role: 'tree',
      tabindex: '0',
      'aria-label': 'Znodes',
      onscroll: () => this.draw(),
      onkeydown: event => this.press(event),
    }, this.space);
    model.addEventListener('change', () => this.draw(), {signal});
    const resizing = new ResizeObserver(() => this.draw());
    resizing.observe(this.list);
    signal.addEventListener('abort', () => resizing.disconnect());
  }

  rowHeight() {
    return parseFloat(getComputedStyle(this.list).getPropertyValue('--row')) || 28;
  }

  draw() {
    const {rows} = this.model;
    const height = this.rowHeight();
    const begin = Math.max(0, Math.floor(this.list.scrollTop / height) - MARGIN_ROWS);
    const end = Math.min(rows.length, Math.ceil((this.list.scrollTop + this.list.clientHeight) / height) + MARGIN_ROWS);
    this.space.style.height = `${rows.length * height}px`;
    fill(this.space, rows.slice(begin, end).map((row, index) => {
      const shown = row.kind === 'gap' ? this.gapRow(row) : this.znodeRow(row);
      shown.style.top = `${(begin + index) * height}px`;
      shown.style.paddingInlineStart = `${row.depth * INDENT_REM + 0.4}rem`;
      return shown;
    }));
    const marked = this.space.querySelector('[aria-selected=true]');
    this.list.setAttribute('aria-activedescendant', marked?.id ?? '');
    this.drawn = rows.slice(begin, end);
    this.loadMore(this.drawn);
  }

  /** Loads the next children when the end of those that were loaded comes into view. Gaps between others wait for a click. */
  loadMore(visible) {
    const gap = visible.find(row =>
      row.kind === 'gap' && !row.loading && !row.failure && row === row.parent.children.at(-1));
    if (gap) {
      queueMicrotask(() => this.model.load(gap));
    }
  }

  znodeRow(node) {
    const isLeaf = node.stat?.numChildren === 0;
    const isSelected = node.path === this.selected;
    return element('div.row', {
      id: isSelected ? 'selected-znode' : undefined,
      role: 'treeitem',
      'aria-level': node.depth + 1,
      'aria-expanded': isLeaf ? undefined : String(node.isOpen),
      'aria-selected': String(isSelected),
    },
    element('span.toggle', {'aria-hidden': 'true', onclick: () => this.toggle(node)}, isLeaf ? '' : '›'),
    element('a', {href: linkTo(node.path), tabindex: '-1', title: node.name}, node.name || '/'),
    isEphemeral(node.stat) && element('span.tag', {title: 'Ephemeral'}, 'E'),
    !isLeaf && node.stat && element('span.count', {}, node.stat.numChildren.toLocaleString()));
  }

  gapRow(gap) {
    const load = () => this.model.load(gap);
    return element('div.row.gap', {role: 'presentation'}, gap.failure
      ? element('button.link', {type: 'button', title: gap.failure, onclick: load}, `${gap.failure} Try again`)
      : gap.loading
        ? 'Loading…'
        : element('button.link', {type: 'button', onclick: load}, 'Show more'));
  }

  toggle(node) {
    return node.isOpen ? this.model.close(node) : this.model.open(node);
  }

  /** Marks a znode and scrolls to it. */
  mark(path) {
    this.selected = path;
    const index = this.model.rows.findIndex(row => row.path === path);
    const height = this.rowHeight();
    const {scrollTop, clientHeight} = this.list;
    if (index >= 0 && (index * height < scrollTop || (index + 1) * height > scrollTop + clientHeight)) {
      this.list.scrollTop = Math.max(0, (index + 0.5) * height - clientHeight / 2);
    }
    this.draw();
  }

  /** The keys of every tree: the arrows, Home, End and a page up or down. */
  press(event) {
    const {rows} = this.model;
    const index = rows.findIndex(row => row.path === this.selected);
    const node = rows[index];
    const page = Math.max(1, Math.floor(this.list.clientHeight / this.rowHeight()) - 1);
    const moves = {ArrowDown: 1, ArrowUp: -1, PageDown: page, PageUp: -page, Home: -rows.length, End: rows.length};
    if (event.altKey || event.ctrlKey || event.metaKey) {
      return;
    }
    if (event.key in moves) {
      this.move(index, moves[event.key]);
    } else if (event.key === 'ArrowRight' && node) {
      node.isOpen ? this.move(index, 1) : this.model.open(node);
    } else if (event.key === 'ArrowLeft' && node) {
      node.isOpen || !node.parent ? this.model.close(node) : this.choose(node.parent.path);
    } else {
      return;
    }
    event.preventDefault();
  }

  move(from, by) {
    const {rows} = this.model;
    const step = Math.sign(by);
    let to = Math.min(rows.length - 1, Math.max(0, from + by));
    while (rows[to]?.kind === 'gap') {
      to -= step;
    }
    if (rows[to]) {
      this.choose(rows[to].path);
    }
  }

  choose(path) {
    this.mark(path);
    this.select(path);
  }
}

/** Containers and TTL znodes also have something in this field. */
export function isEphemeral(stat) {
  return stat !== undefined && stat.ephemeralOwner !== '0x0';
}

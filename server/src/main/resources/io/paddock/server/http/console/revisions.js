import {read, rights} from './api.js';
import {size, bytesOf} from './bytes.js';
import {dataChanges} from './diff.js';
import {button, element, fill} from './dom.js';
import {messageOf} from './failure.js';
import {encoded} from './paths.js';
import {dateTime} from './units.js';

const PAGE = 20;
const KINDS = {created: ['create', 'Created'], changed: ['change', 'Changed'], deleted: ['delete', 'Deleted'], aclChanged: ['change', 'New ACL']};

/** Whether the user has opened the section. It stays open for other znodes. */
let isOpen = false;

/**
 * Returns a section with the recorded changes of a znode, which are read when the user opens it.
 *
 * @param reuse runs with earlier data that the user wants back; undefined if the user may not write
 */
export function revisionsSection(path, reuse, signal) {
  const list = element('div.steps');
  const more = element('p.hint');
  const changes = [];
  let isBegun = false;

  async function load(after) {
    fill(more, 'Loading…');
    try {
      const page = await read(`revisions${encoded(path)}?limit=${PAGE}${after ? `&after=${after}` : ''}`, {signal});
      const first = changes.length;
      changes.push(...page.changes);
      list.append(...page.changes.map((change, index) => revision(changes, first + index, reuse)));
      fill(more, page.next
        ? button('Look for older changes', () => load(page.next), {class: 'link'})
        : changes.at(-1)?.change !== 'created' && `The server has recorded no ${changes.length > 0 ? 'older ' : ''}changes that you may read.`);
    } catch (failure) {
      fill(more, messageOf(failure));
    }
  }

  const place = element('details.revisions', {
    open: isOpen,
    ontoggle() {
      isOpen = place.open;
      if (isOpen && !isBegun) {
        isBegun = true;
        load();
      }
    },
  }, element('summary', {}, 'Recent changes'), list, more,
  !rights().trusted && element('p.hint', {}, 'Log in as an operator to see the earlier values.'));
  return place;
}

/** @param changes the newest first; older ones may still be added */
function revision(changes, index, reuse) {
  const change = changes[index];
  const [style, title] = KINDS[change.change];
  const hasData = each => each.encoding !== undefined;
  const summary = [
    element(`span.kind.${style}`, {}, title),
    element('span.name', {}, dateTime(change.time)),
    element('span.hint', {}, hasData(change) && `version ${change.version} · ${change.data === null ? 'no data' : size(bytesOf(change).length)}`),
  ];
  if (!hasData(change)) {
    return element('div.plain', {}, ...summary);
  }
  const body = element('div');
  const show = () => {
    const earlier = change.change === 'changed' ? changes.slice(index + 1).find(hasData) : undefined;
    fill(body,
      dataChanges(earlier, change),
      reuse && index > changes.findIndex(hasData) && button('Go back to this version…', () => reuse(change), {class: 'link'}));
  };
  return element('details', {ontoggle: show}, element('summary', {}, ...summary), body);
}

import {blankText, hasSameData, textOf} from './bytes.js';
import {diffArrays} from './diff-arrays.js';
import {element} from './dom.js';
import {indentedJson} from './json.js';

/** Unchanged lines that are shown before and after a change. */
const CONTEXT = 3;
/** The search takes long if more lines differ. Such a change is shown as one replaced block. */
const CHANGED_LINES_MAX = 2000;

/**
 * Compares two texts by lines.
 *
 * @returns a list of `{kind: 'same' | 'removed' | 'added', text}`
 */
export function compare(before, after) {
  const [old, now] = [before, after].map(text => (text === '' ? [] : text.split('\n')));
  const parts = diffArrays(old, now, {maxEditLength: CHANGED_LINES_MAX})
    ?? [{removed: true, added: false, value: old}, {removed: false, added: true, value: now}];
  return parts.flatMap(({added, removed, value}) => value.map(text => ({kind: (added && 'added') || (removed && 'removed') || 'same', text})));
}

const SIGNS = {same: ' ', removed: '−', added: '+'};

/** Returns an element that shows the changes and the lines around them. */
function showChanges(before, after) {
  const lines = compare(before, after);
  const isNear = index =>
    lines.slice(Math.max(0, index - CONTEXT), index + CONTEXT + 1).some(line => line.kind !== 'same');
  const rows = [];
  let hidden = 0;
  const showHidden = () => {
    if (hidden > 0) {
      rows.push(element('div.skipped', {}, `${hidden} unchanged ${hidden === 1 ? 'line' : 'lines'}`));
    }
    hidden = 0;
  };
  lines.forEach((line, index) => {
    if (isNear(index)) {
      showHidden();
      rows.push(element(`div.${line.kind}`, {}, element('span', {'aria-label': line.kind}, SIGNS[line.kind]), line.text));
    } else {
      hidden++;
    }
  });
  showHidden();
  return element('div.diff', {tabindex: '0', role: 'region', 'aria-label': 'Changes'}, ...rows);
}

/** Returns an element with the changes. A single long line is compared as formatted JSON, if it is that. */
export function textChanges(before, after) {
  const [old, now] = [before, after].map(text => (text.includes('\n') ? undefined : indentedJson(text)));
  return old && now && old !== now ? showChanges(old, now) : showChanges(before, after);
}

/** Returns the elements that compare the data of two znodes, of which one may be undefined. */
export function dataChanges(before, after) {
  if (before && after && hasSameData(before, after)) {
    return [element('p.hint', {}, 'The same data')];
  }
  const [old, now] = [before, after].map(znode => (znode ? textOf(znode) : ''));
  return [
    before && old === '' && element('p.hint', {}, after && 'Before: ', blankText(before)),
    old !== now && textChanges(old, now),
    after && now === '' && element('p.hint', {}, before && 'After: ', blankText(after)),
  ];
}

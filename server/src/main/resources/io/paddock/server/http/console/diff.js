import {blankText, hasSameData, textOf} from './bytes.js';
import {element} from './dom.js';
import {parseJson, printJson} from './json.js';

/** Unchanged lines that are shown before and after a change. */
const CONTEXT = 3;
/** The comparison takes a cell of memory for each pair of lines. Larger changes are shown as one replaced block. */
const CELLS_MAX = 4_000_000;

/**
 * Compares two texts by lines.
 *
 * @returns a list of `{kind: 'same' | 'removed' | 'added', text}`
 */
export function compare(before, after) {
  const [old, now] = [before, after].map(text => (text === '' ? [] : text.split('\n')));
  let begin = 0;
  while (begin < old.length && begin < now.length && old[begin] === now[begin]) {
    begin++;
  }
  let end = 0;
  while (end < old.length - begin && end < now.length - begin && old.at(-1 - end) === now.at(-1 - end)) {
    end++;
  }
  const lines = (kind, texts) => texts.map(text => ({kind, text}));
  return [
    ...lines('same', old.slice(0, begin)),
    ...compareRest(old.slice(begin, old.length - end), now.slice(begin, now.length - end), lines),
    ...lines('same', old.slice(old.length - end)),
  ];
}

function compareRest(old, now, lines) {
  if (old.length * now.length > CELLS_MAX) {
    return [...lines('removed', old), ...lines('added', now)];
  }
  const width = now.length + 1;
  // The length of the longest common subsequence from each pair of positions on.
  const common = new Uint32Array((old.length + 1) * width);
  for (let i = old.length - 1; i >= 0; i--) {
    for (let j = now.length - 1; j >= 0; j--) {
      common[i * width + j] = old[i] === now[j]
        ? common[(i + 1) * width + j + 1] + 1
        : Math.max(common[(i + 1) * width + j], common[i * width + j + 1]);
    }
  }
  const found = [];
  let [i, j] = [0, 0];
  while (i < old.length || j < now.length) {
    if (i < old.length && j < now.length && old[i] === now[j]) {
      found.push({kind: 'same', text: old[i]});
      i++;
      j++;
    } else if (j === now.length || (i < old.length && common[(i + 1) * width + j] >= common[i * width + j + 1])) {
      found.push({kind: 'removed', text: old[i++]});
    } else {
      found.push({kind: 'added', text: now[j++]});
    }
  }
  return found;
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
  const [old, now] = [before, after].map(text => (text.includes('\n') ? undefined : parseJson(text)));
  const formatted = old && now && [printJson(old), printJson(now)];
  return formatted && formatted[0] !== formatted[1] ? showChanges(...formatted) : showChanges(before, after);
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

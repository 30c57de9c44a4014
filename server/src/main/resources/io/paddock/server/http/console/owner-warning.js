import {element, fill} from './dom.js';
import {messageOf} from './failure.js';
import {ancestry} from './paths.js';
import {claiming, readRecords, recordOf} from './records.js';

/**
 * Returns the `place` of a warning for a dialog that changes a znode. It appears if a source provisions the znode.
 *
 * @param {string} path
 * @param {string} consequence what the source's next `apply` does to the change, as a sentence
 * @param {AbortSignal} signal ends the check
 * @returns {{place: HTMLElement, checked: Promise<void>}} `checked` never fails
 */
export function ownerWarning(path, consequence, signal) {
  const place = element('p.warning.owner', {role: 'status', hidden: true});
  /** @param {string} text */
  const show = text => {
    fill(place, text).hidden = false;
  };
  const checked = readRecords(ancestry(path), signal).then(records => {
    const record = recordOf(path, claiming(path, records));
    if (record) {
      show(`${record.root} is provisioned from ${record.owner}. ${consequence} Change the source too.`);
    }
  }, failure => show(`Cannot check whether this znode is provisioned. ${messageOf(failure)}`));
  return {place, checked};
}

import {bytesOf, hexDump, size} from './bytes.js';
import {Failure} from './failure.js';
import {indentedJson, jsonMistake} from './json.js';
import {jsonAsYaml, yamlAsJson} from './yaml.js';

/** Longer data is shown up to here in hexadecimal. */
const DUMP_BYTES_MAX = 64 * 1024;

/** The ways to show data, each with a function that returns the text to show, or fails with a reason. */
export const FORMATS = {
  Text: textOf,
  JSON: async znode => indentedJson(textOf(znode)) ?? indentedJson(await yamlAsJson(textOf(znode))),
  YAML: async znode => {
    if (!jsonMistake(textOf(znode))) {
      return jsonAsYaml(textOf(znode));
    }
    await yamlAsJson(textOf(znode));
    return textOf(znode);
  },
  Hex: znode => {
    const bytes = bytesOf(znode);
    const rest = bytes.length - DUMP_BYTES_MAX;
    return hexDump(bytes.subarray(0, DUMP_BYTES_MAX)) + (rest > 0 ? `\n… and ${size(rest)} more` : '');
  },
};

function textOf(znode) {
  if (znode.encoding !== 'text') {
    throw new Failure('This data is not text.');
  }
  return znode.data ?? '';
}

/** Returns the name of the format that suits the data best. */
export function bestFormat(znode) {
  if (znode.encoding !== 'text') {
    return 'Hex';
  }
  return /^\s*[{[]/.test(textOf(znode)) && !jsonMistake(textOf(znode)) ? 'JSON' : 'Text';
}

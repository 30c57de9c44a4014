import {bytesOf, hexDump, size} from './bytes.js';
import {Failure} from './failure.js';
import {parseJson, printJson, printYaml} from './json.js';
import {parseYaml} from './yaml.js';

/** Longer data is shown up to here in hexadecimal. */
const DUMP_BYTES_MAX = 64 * 1024;

const isBlock = value => value?.kind === 'object' || value?.kind === 'list';

/** The ways to show data, each with a function that returns the text to show, or fails with a reason. */
export const FORMATS = {
  Text: textOf,
  JSON: async znode => printJson(parseJson(textOf(znode)) ?? await structure(textOf(znode))),
  YAML: async znode => {
    const json = parseJson(textOf(znode));
    if (json) {
      return printYaml(json);
    }
    await structure(textOf(znode));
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

/** A text without any structure would also be valid YAML. */
async function structure(text) {
  const value = await parseYaml(text);
  if (!isBlock(value)) {
    throw new Failure('This data is neither JSON nor YAML.');
  }
  return value;
}

/** Returns the name of the format that suits the data best. */
export function bestFormat(znode) {
  if (znode.encoding !== 'text') {
    return 'Hex';
  }
  return isBlock(parseJson(textOf(znode))) ? 'JSON' : 'Text';
}

import {validate} from './xml-validator.js';

/**
 * Returns the first mistake in a text as `{at, message}`, or undefined. The browser's parser is not available, because the
 * page may not turn texts into markup.
 */
export function xmlMistake(text) {
  const result = validate(text);
  if (result === true) {
    return undefined;
  }
  const {line, col = 1, msg} = result.err;
  return {at: text.split('\n', line - 1).reduce((sum, each) => sum + each.length + 1, col - 1), message: msg};
}

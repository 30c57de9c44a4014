/** Checks and indents JSON. The browser parses it. */

const TOKEN = /"(?:[^"\\]+|\\.)*"|\{\s*\}|\[\s*\]|[{}[\],:]|[^\s{}[\],:"]+/g;
/** Otherwise a short text with deep nesting would fill the memory with spaces. */
const INDENT_MAX = 50;

/**
 * Returns the first mistake in a text, or undefined if it is JSON. Browsers state the position of most mistakes.
 *
 * @param {string} text
 * @returns {{at: number | undefined, message: string} | undefined}
 */
export function jsonMistake(text) {
  try {
    JSON.parse(text);
    return undefined;
  } catch (mistake) {
    const [reason, position] = String(mistake).replace(/^\w+: /, '').split(/ (?:in JSON )?at position (\d+)/);
    return {at: position === undefined ? undefined : Number(position), message: `${reason}.`};
  }
}

/**
 * Returns JSON with one field or item on each line, or undefined for any other text. It changes only the white space:
 * printing the parsed value would round long numbers, reorder numeric names and drop repeated ones.
 *
 * @param {string} text
 */
export function indentedJson(text) {
  if (jsonMistake(text)) {
    return undefined;
  }
  let depth = 0;
  const line = () => `\n${'  '.repeat(Math.min(depth, INDENT_MAX))}`;
  return (text.match(TOKEN) ?? []).map(token => {
    switch (token) {
      case '{': case '[':
        depth++;
        return token + line();
      case '}': case ']':
        depth--;
        return line() + token;
      case ',':
        return token + line();
      case ':':
        return ': ';
      default:
        return token.replace(/^([{[])\s+/, '$1');
    }
  }).join('');
}

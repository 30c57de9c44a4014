import {Failure} from './failure.js';

const KIB = 1024;
const UNITS = ['bytes', 'KiB', 'MiB', 'GiB', 'TiB'];
const ROW = 16;

/** Returns the bytes of data from the server. */
export function bytesOf({data, encoding}) {
  if (data === null) {
    return new Uint8Array();
  }
  return encoding === 'base64'
    ? Uint8Array.from(atob(data), letter => letter.charCodeAt(0))
    : new TextEncoder().encode(data);
}

/** Returns the words for data without a byte. ZooKeeper's clients distinguish null from empty data. */
export function blankText({data}) {
  return data === null ? 'No data (null)' : 'Empty data';
}

/** Returns whether two znodes have the same data, in whatever encoding. */
export function hasSameData(one, other) {
  const [left, right] = [one, other].map(bytesOf);
  return (one.data === null) === (other.data === null) && left.length === right.length && left.every((byte, at) => byte === right[at]);
}

/** Returns a size for people, such as "1.5 KiB". */
export function size(bytes) {
  if (bytes === 1) {
    return '1 byte';
  }
  let unit = 0;
  let value = bytes;
  while (value >= KIB && unit < UNITS.length - 1) {
    value /= KIB;
    unit++;
  }
  return `${unit === 0 || value >= 100 ? Math.round(value) : value.toFixed(1)} ${UNITS[unit]}`;
}

function hex(number, digits) {
  return number.toString(16).padStart(digits, '0');
}

/** Returns lines with the offset, 16 bytes and their ASCII letters. */
export function hexDump(bytes) {
  const lines = [];
  for (let at = 0; at < bytes.length; at += ROW) {
    const row = [...bytes.subarray(at, at + ROW)];
    const left = row.slice(0, ROW / 2).map(byte => hex(byte, 2)).join(' ');
    const right = row.slice(ROW / 2).map(byte => hex(byte, 2)).join(' ');
    const text = row.map(byte => (byte > 0x1f && byte < 0x7f ? String.fromCharCode(byte) : '·')).join('');
    lines.push(`${hex(at, 6)}  ${left.padEnd(23)}  ${right.padEnd(23)}  ${text}`);
  }
  return lines.join('\n');
}

/** Returns the bytes as digits for editing. */
export function hexDigits(bytes) {
  const lines = [];
  for (let at = 0; at < bytes.length; at += ROW) {
    lines.push([...bytes.subarray(at, at + ROW)].map(byte => hex(byte, 2)).join(' '));
  }
  return lines.join('\n');
}

/** Returns the bytes of digits that the user has edited. Fails if there is anything else. */
export function fromHexDigits(text) {
  const digits = text.replace(/\s/g, '');
  if (digits.length % 2 !== 0 || /[^0-9a-f]/i.test(digits)) {
    throw new Failure('Enter two hexadecimal digits for each byte.');
  }
  return Uint8Array.from(digits.match(/../g) ?? [], pair => parseInt(pair, 16));
}

/** Returns data from the server for a comparison: its text, or else its digits. */
export function textOf(znode) {
  return znode.encoding === 'base64' ? hexDigits(bytesOf(znode)) : znode.data ?? '';
}

import assert from 'node:assert/strict';
import {test} from 'node:test';
import {aclText, parseAcl} from '../../main/resources/io/paddock/server/http/console/acl.js';
import {fromHexDigits, hasSameData, hexDigits, size} from '../../main/resources/io/paddock/server/http/console/bytes.js';
import {compare} from '../../main/resources/io/paddock/server/http/console/diff.js';
import {Failure} from '../../main/resources/io/paddock/server/http/console/failure.js';
import {bestFormat, FORMATS} from '../../main/resources/io/paddock/server/http/console/formats.js';
import {LANGUAGES, languageOf} from '../../main/resources/io/paddock/server/http/console/languages.js';
import {comparePaths, isWithin} from '../../main/resources/io/paddock/server/http/console/paths.js';
import {duration} from '../../main/resources/io/paddock/server/http/console/units.js';

const text = data => ({data, encoding: 'text'});

test('every kind of data has a format', () => {
  assert.deepEqual([text(null), text(''), text('[1]'), {data: '/w==', encoding: 'base64'}].map(bestFormat), ['Text', 'Text', 'JSON', 'Hex']);
});

test('null differs from empty data, and the encoding makes no difference', () => {
  assert.ok(!hasSameData(text(null), text('')));
  assert.ok(hasSameData(text('a'), {data: 'YQ==', encoding: 'base64'}));
});

test('JSON and YAML are shown as each other with all digits', async () => {
  assert.equal(await FORMATS.YAML(text('{"a": 9007199254740993}')), 'a: 9007199254740993');
  assert.equal(await FORMATS.JSON(text('1: 9007199254740993')), '{\n  "1": 9007199254740993\n}');
  assert.equal(await FORMATS.JSON(text('literal: a')), '{\n  "literal": "a"\n}');
});

test('YAML that cannot be shown fails with a message for the user', async () => {
  for (const data of ['a: [', 'a: &x [*x]', 'a: 1\n---\nb: 2']) {
    await assert.rejects(FORMATS.JSON(text(data)), Failure);
  }
});

test('each language is recognized, and finds its mistake', async () => {
  for (const [name, good, bad] of [['JSON', '[1]', '[1,]'], ['YAML', 'a: 1', 'a: ['], ['XML', '<a/>', '<a></b>'], ['Properties', 'a=1', 'a=\\u']]) {
    assert.equal(languageOf('/a', bad), name);
    assert.equal(await LANGUAGES[name].mistake(good), undefined);
    assert.ok((await LANGUAGES[name].mistake(bad)).message);
  }
});

test('hexadecimal digits keep every byte', () => {
  const bytes = Uint8Array.from(Array(256).keys());

  assert.deepEqual(fromHexDigits(hexDigits(bytes)), bytes);
  assert.throws(() => fromHexDigits('f'), Failure);
});

test('a comparison keeps the common lines', () => {
  assert.deepEqual(compare('a\nb\nc', 'b\nc\nd').map(({kind}) => kind), ['removed', 'same', 'same', 'added']);
});

test('the name in a certificate may contain commas', () => {
  assert.deepEqual(parseAcl('x509:CN=a,OU=b:wr, ip:::1:'), [{scheme: 'x509', id: 'CN=a,OU=b', permissions: 'rw'}, {scheme: 'ip', id: '::1', permissions: ''}]);
});

test('any name in an ACL is written as the shell writes it, and is read back', () => {
  const entry = id => ({scheme: 'sasl', id, permissions: 'r'});
  assert.equal(aclText([entry('a:r,world:anyone'), entry('"\n')]), String.raw`"sasl:a:r\u002cworld:anyone":r,"sasl:\"\u000a":r`);
  const parts = ['a', ':r,world:anyone', ',', ':', ',OU=x', '\\', '"', ' ', '\n', '\u001b', '\u2028', '\u{e0041}', '\\u002c'];
  for (const id of parts.flatMap(one => parts.flatMap(two => parts.map(three => one + two + three)))) {
    const text = aclText([entry(id), entry(id)]);
    assert.deepEqual(parseAcl(text), [entry(id), entry(id)]);
    assert.doesNotMatch(text, /[\p{C}\p{Zl}]/u);
  }
});

test('a sibling with a longer name is not a descendant', () => {
  assert.deepEqual(['/a-b', '/a/b', '/a'].sort(comparePaths), ['/a', '/a/b', '/a-b']);
  assert.ok(!isWithin('/a', '/a-b'));
});

test('times and sizes have suitable units', () => {
  assert.deepEqual([999, 60_000, 11_520_000].map(duration), ['999 ms', '1 min', '3 h 12 min']);
  assert.deepEqual([1, 1536].map(size), ['1 byte', '1.5 KiB']);
});

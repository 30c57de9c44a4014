import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {test} from 'node:test';
import {aclText} from '../../main/resources/io/paddock/server/http/console/acl.js';
import {fromHexDigits, hasSameData, hexDigits, size} from '../../main/resources/io/paddock/server/http/console/bytes.js';
import {compare} from '../../main/resources/io/paddock/server/http/console/diff.js';
import {Failure} from '../../main/resources/io/paddock/server/http/console/failure.js';
import {bestFormat, FORMATS} from '../../main/resources/io/paddock/server/http/console/formats.js';
import {indentedJson} from '../../main/resources/io/paddock/server/http/console/json.js';
import {LANGUAGES, languageOf} from '../../main/resources/io/paddock/server/http/console/languages.js';
import {rowsOf} from '../../main/resources/io/paddock/server/http/console/log-rows.js';
import {commonRoot, isWithin} from '../../main/resources/io/paddock/server/http/console/paths.js';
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

test('any name in an ACL is written as the shell writes it', () => {
  const entry = id => ({scheme: 'sasl', id, permissions: 'r'});
  assert.equal(aclText([entry('a:r,world:anyone'), entry('"\n')]), String.raw`"sasl:a:r\u002cworld:anyone":r,"sasl:\"\u000a":r`);
});

test('a sibling with a longer name is not a descendant', () => {
  assert.equal(commonRoot(['/a/b/c', '/a/b-c']), '/a');
  assert.ok(!isWithin('/a', '/a-b'));
});

test('times and sizes have suitable units', () => {
  assert.deepEqual([999, 60_000, 11_520_000].map(duration), ['999 ms', '1 min', '3 h 12 min']);
  assert.deepEqual([1, 1536].map(size), ['1 byte', '1.5 KiB']);
});

test('the tests use the versions of the libraries that the server bundles', () => {
  const {devDependencies} = JSON.parse(readFileSync('package.json', 'utf8'));

  for (const name of ['js-yaml', 'diff', 'fast-xml-parser']) {
    assert.ok(readFileSync('pom.xml', 'utf8').includes(`<${name}.version>${devDependencies[name]}<`), name);
  }
});

test('indenting JSON changes only its white space', () => {
  assert.equal(indentedJson('{"b":1.10,"2":[ ],"b":"\\",: [ "}'), '{\n  "b": 1.10,\n  "2": [],\n  "b": "\\",: [ "\n}');
  assert.equal(indentedJson('{a: 1}'), undefined);
});

test('a run of deletions is one row for each subtree, whatever other sessions do meanwhile', () => {
  const rows = (...lines) => rowsOf(lines.map((line, index) => {
    const [session, operation, path, time = 0] = line.split(' ');
    return {session, operation, path, time: Number(time), zxid: `0x${index + 1}`, user: '', address: ''};
  })).map(({root, changes}) => `${root} ${changes[0].zxid} ${changes.length}`);

  assert.deepEqual(rows('a delete /k/x/1', 'b set /other', 'a delete /k/x', 'a delete /k/y', 'a delete /k'), ['/k 0x1 4', '/other 0x2 1']);
  assert.deepEqual(rows('a delete /k/x', 'a delete /k/y'), ['/k 0x1 2']);
  assert.deepEqual(rows('a delete /k/x', 'a delete /k', 'a delete /l'), ['/l 0x3 1', '/k 0x1 2']);
  assert.deepEqual(rows('a delete /k/x', 'b delete /k'), ['/k 0x2 1', '/k/x 0x1 1']);
  assert.deepEqual(rows('a delete /k/x', 'a delete /k 600000'), ['/k 0x2 1', '/k/x 0x1 1']);
  assert.deepEqual(rows('a delete /k/x', 'a create /k/y', 'a delete /k/y'), ['/k/y 0x3 1', '/k 0x2 1', '/k/x 0x1 1']);
});

import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {test} from 'node:test';
import {OPEN, parseAcl} from '../../main/resources/io/paddock/server/http/console/acl.js';
import {FILE_FORMATS, fileOf} from '../../main/resources/io/paddock/server/http/console/export-file.js';
import {Failure} from '../../main/resources/io/paddock/server/http/console/failure.js';
import {checkOwners, guardedRestore, ownerWarnings, planOf, stepOf} from '../../main/resources/io/paddock/server/http/console/plan.js';
import {recordsIn} from '../../main/resources/io/paddock/server/http/console/records.js';
import {znodesIn} from '../../main/resources/io/paddock/server/http/console/source.js';

const znode = (path, more = {}) =>
  ({path, data: null, encoding: 'text', acl: parseAcl(OPEN), kind: 'persistent', nextSequence: 0, stat: {version: 3, aversion: 5}, ...more});
const subtree = (...znodes) => ({znodes, records: recordsIn(znodes)});
const failureWith = part => thrown => thrown instanceof Failure && thrown.message.includes(part);

test('the tests use the version of js-yaml that the server bundles', () => {
  const version = JSON.parse(readFileSync('package.json', 'utf8')).devDependencies['js-yaml'];

  assert.ok(readFileSync('pom.xml', 'utf8').includes(`<js-yaml.version>${version}<`));
});

for (const format of Object.keys(FILE_FORMATS)) {
  for (const hasAcls of [true, false]) {
    test(`an export as ${format} ${hasAcls ? 'with' : 'without'} ACLs reads back with the same names and data`, async () => {
      const names = ['<<', '~', '$a', '__proto__', '“a”', 'a:\u200bb', '[object Object]', '? a', 'n'.repeat(2000)];
      const texts = [null, '', 'null', '\x80\x85\u2028\uffff', '$${a} ${b}', 'a:\n\tb\n', 'a\nb', 'a\n\nb\n', '--- a', ' '];
      const znodes = [znode('/a'), ...names.flatMap(name => [znode(`/a/${name}`), ...texts.map((data, at) => znode(`/a/${name}/${at}`, {data}))])];
      const byPath = all => new Map(all.map(({path, data}) => [path, data]));

      const read = await znodesIn(fileOf(subtree(...znodes), {format, hasAcls}).text, '/a');

      assert.deepEqual(byPath(read), byPath(znodes));
    });
  }

  test(`no beginning of an export as ${format} is a source`, async () => {
    const {text} = fileOf(subtree(znode('/a'), znode('/a/b', {data: 'x\n# end of export\ny'}), znode('/a/c')), {format, hasAcls: true});

    for (let length = 0; length < text.trimEnd().length; length++) {
      await assert.rejects(znodesIn(text.slice(0, length), '/a'), Failure);
    }
  });
}

test('an export names ephemerals and secrets, and never drops the ACL of a secret', () => {
  const tree = subtree(znode('/a'), znode('/a/.provisioned', {data: '{"source":"s","secrets":["key"]}'}), znode('/a/key'), znode('/a/me', {kind: 'ephemeral'}));

  const {text, warnings} = fileOf(tree, {format: 'json', hasAcls: true});

  assert.deepEqual(JSON.parse(text), {$exact: true, key: {$sensitive: true}});
  assert.deepEqual(warnings, ['The file leaves out 1 ephemeral znode.', 'The file contains the secret /a/key.']);
  assert.throws(() => fileOf(tree, {format: 'json', hasAcls: false}), failureWith('is a secret'));
});

test('a znode that the user may not read stops an export and a plan', async () => {
  const tree = subtree(znode('/a'), {path: '/a/b', error: 'NoAuth'});
  const wanted = await znodesIn('{}', '/a');

  assert.throws(() => fileOf(tree, {format: 'json', hasAcls: true}), failureWith('may not read /a/b'));
  assert.throws(() => planOf(wanted, tree, true), failureWith('may not read /a/b'));
});

for (const [text, reason] of [
  ['a: |\n  b', 'no line break'],
  ['a: "\x80"', 'U+0080'],
  ['a: b\u2028c', 'U+2028'],
  ['a:\tb', 'a tab'],
  ['a: b\u00a0', 'unusual space'],
  ['a: “b”', 'typographic'],
  ['---a: b', 'text after ---'],
  ['{a: b?c}', 'needs quotes'],
  ['[a]: b', 'no ordinary name'],
  ['a: !!binary AA==', 'tag'],
  ['a: &x {b: *x}', 'contains it'],
  [`${'n'.repeat(1100)}: a`, 'long key'],
  ['a: [b]', 'must be a string'],
  ['a: {$acl: null}', 'must be a string'],
  ['a: {$acl: "world:anyone:x"}', 'not an ACL entry'],
  ['a: {$base64: "A"}', 'not base64'],
  ['a: {$data: b, $base64: AA==}', 'both'],
  ['a: {$container: true, $ttl: 1}', 'both'],
  ['a: {$ttl: 0}', 'a number from 1'],
  ['a: {$exact: true}', 'cannot import $exact'],
  ['a: {$secret: "env:A"}', 'cannot import $secret'],
  ['$exact: yes', 'true or false'],
  ['..: a', 'not the name'],
  ['{"$data": "a", "$data": "b"}', 'twice'],
]) {
  test(`the source ${JSON.stringify(text.slice(0, 40))} is rejected`, () => assert.rejects(znodesIn(text, '/'), failureWith(reason)));
}

test('each step on an existing znode expects the version that the plan has seen', async () => {
  const {changes} = planOf(await znodesIn('{$data: x, $acl: "world:anyone:r"}', '/a'), subtree(znode('/a'), znode('/a/b')), true);

  assert.deepEqual(changes.map(stepOf), [
    {set: '/a', data: 'x', encoding: 'text', version: 3},
    {setAcl: '/a', acl: parseAcl('world:anyone:r'), version: 5},
    {delete: '/a/b', version: 3},
  ]);
});

test('a time in a name is not taken for a sequence number', async () => {
  const {changes, warnings} = planOf(await znodesIn('at-1798113600: x', '/a'), subtree(), false);

  assert.equal(changes[0].after.nextSequence, undefined);
  assert.match(warnings[0], /do not continue after 1798113600/);
});

test('a restore keeps later znodes and passwords', () => {
  const state = (czxid, id) => ({path: '/a', stat: {czxid}, acl: [{scheme: 'digest', id, permissions: 'r'}]});
  const before = state('0x1', 'shop:new');
  const guard = (action, after, restoresAcls = false) =>
    guardedRestore({changes: [{action, path: '/a', before, after}], warnings: []}, [after], [before], restoresAcls).changes.length;

  assert.throws(() => guard('set', state('0x2', 'shop:new')), failureWith('has taken the name of /a'));
  assert.throws(() => guard('create', state('0x1', 'shop:old')), failureWith('a password of shop'));
  assert.equal(guard('set', state('0x1', 'shop:old')), 1);
  assert.equal(guard('setAcl', state('0x1', 'shop:old')), 0);
  assert.equal(guard('setAcl', state('0x1', 'shop:old'), true), 1);
});

test('a restore keeps a later job whole, and names leftover passwords and new readers', () => {
  const znode = (path, id, czxid = '0x1') => ({path, stat: {czxid}, acl: [{scheme: 'digest', id, permissions: 'r'}]});
  const warningsOf = (changes, earlier, present) => guardedRestore({changes, warnings: []}, earlier, present, false).warnings.join();
  const job = '/job-0000000000';
  const child = {action: 'create', path: `${job}/a`, after: znode(`${job}/a`, 'shop:old')};
  const mixed = [znode(job, 'shop:new'), znode('/planted', 'shop:old')];

  assert.throws(() => warningsOf([child], [znode(job, 'shop:old', '0x2')], mixed), failureWith(`has taken the name of ${job}`));
  assert.match(warningsOf([child], [], mixed), /earlier password of shop/);
  assert.throws(() => warningsOf([child, {action: 'delete', path: '/planted'}], [], mixed), failureWith('a password of shop'));
  assert.match(warningsOf([{action: 'set', path: job, before: znode(job, 'other:1'), after: mixed[0]}], [], []), /digest:other can read/);
});

const record = (root, fields) => znode(`${root}/.provisioned`, {data: JSON.stringify({source: 's', ...fields})});

test('a record at the top claims only the children that it lists', () => {
  const check = (root, owns) => () => checkOwners([{path: '/app/a'}], {znodes: [znode(root)], records: recordsIn([record('', {owns})])});

  assert.doesNotThrow(check('/app', ['other']));
  assert.doesNotThrow(check('/app', {later: 'format'}));
  [check('/app', ['app']), check('/app', 'all'), check('/app', undefined), check('/', ['other'])]
    .forEach(refused => assert.throws(refused, failureWith('the source “s” owns /')));
});

test('a new subtree is in danger only from a source that may prune it', () => {
  const warnings = (root, owns) => ownerWarnings('/a/new', [{action: 'create'}], subtree(record(root, {owns}))).join();

  assert.equal(warnings('', ['b']), '');
  assert.match(warnings('', ['a']), /--prune deletes/);
  assert.match(warnings('/a', ['b']), /--prune fails/);
});

test('pruning keeps the whole subtree of another source, whatever that owns', () => {
  const tree = subtree(znode('/a'), znode('/a/b'), record('/a/b', {owns: []}), znode('/a/b/stranger'), znode('/a/old'));

  assert.deepEqual(planOf([{path: '/a', hasSubtreeAcl: false}], tree, true).changes.map(({path}) => path), ['/a/old']);
});

test('a restore hides the secrets of a record that it brings back, also of a copied one', () => {
  const earlier = [znode('/a'), record('/a', {root: '/original', secrets: ['key', 7], later: {}}), znode('/a/key'), znode('/a/url')];

  const {changes} = planOf(earlier.map(each => ({...each, isRestored: true, hasSubtreeAcl: false})), subtree(), false);

  assert.deepEqual(changes.filter(({isSecret}) => isSecret).map(({path}) => path), ['/a/key']);
});

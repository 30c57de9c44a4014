import {aclText, OPEN} from './acl.js';
import {dryRun} from './api.js';
import {bytesOf, size} from './bytes.js';
import {CodeField} from './code.js';
import {consent, field, notify, openDialog, warningList} from './dialog.js';
import {dataChanges} from './diff.js';
import {button, element, fill, saveFile} from './dom.js';
import {Failure, messageOf} from './failure.js';
import {childOf, isName, nameOf} from './paths.js';
import {checkOwners, kindText, ownerWarnings, planOf, stepOf} from './plan.js';
import {rollbackFileOf} from './rollback-file.js';
import {znodesIn} from './source.js';
import {readSubtree} from './subtree.js';
import {counted} from './units.js';

const STEPS_MAX = 1000;
const FILE_BYTES_MAX = 8 << 20;
const PREVIEW_LENGTH_MAX = 40;
const USE_THE_SHELL = 'The shell’s plan and apply handle more than the console.';
const OVERTAKEN = 'The tree has changed since the plan. Go back, and show it again.';
const KINDS = {create: 'Create', change: 'Change', delete: 'Delete'};

/** Makes a subtree equal to a file. Shows the plan first. `done` gets the root. A file does not name its root, so the user must. */
export async function openImport(path, done) {
  const root = element('input', {name: 'root', placeholder: childOf(path, '…'), required: true, pattern: '/|(/[^\\/]+)+', autocomplete: 'off', spellcheck: 'false'});
  const file = element('input', {type: 'file', accept: '.json,.yaml,.yml', onchange: () => load(file.files[0])});
  const prunes = element('input', {type: 'checkbox', name: 'prunes'});
  const text = await CodeField.create('', () => file.files[0]?.name ?? '');
  const source = element('div.content', {},
    element('div.pair', {}, field('Path of the file’s top znode', root, 'To bring back an export of /prod/app, enter /prod/app, not its parent.'), field('A JSON or YAML file, or paste it below', file)),
    text.place,
    element('label.check', {}, prunes, 'Delete the znodes that the file lacks'));
  const review = element('div.review');
  let plan;
  let loaded;

  const {send, back, message} = openDialog({
    title: 'Import',
    content: [source, review],
    submit: (form, attempt) => (plan ? applyPlan(plan, attempt) : prepare(attempt.signal)),
    done,
    back: {text: 'Back', go: () => show(undefined)},
    hasDraft: () => text.value !== (loaded?.text ?? ''),
    style: 'wide',
  });
  show(undefined);

  async function load(chosen) {
    fill(message);
    try {
      loaded = chosen && {name: chosen.name, text: await textIn(chosen)};
    } catch (failure) {
      loaded = undefined;
      fill(message, `${messageOf(failure)} ${USE_THE_SHELL}`);
    }
    if (chosen) {
      text.editor.setValue(loaded?.text ?? '');
    }
  }

  function show(next) {
    plan = next;
    source.hidden = Boolean(plan);
    back.hidden = review.hidden = !plan;
    send.textContent = plan ? `Apply ${counted(plan.changes.length, 'change')}` : 'Show the plan';
    fill(message);
    fill(review, plan && describePlan(plan, message));
    if (!plan) {
      text.shown({hasFocus: true});
    }
  }

  async function prepare(signal) {
    if (root.value !== '/' && !root.value.split('/').slice(1).every(isName)) {
      throw new Failure(`${root.value} is not the path of a znode.`);
    }
    const next = await znodesIn(text.value, root.value, loaded?.text === text.value ? loaded.name : '')
      .then(wanted => checkedPlan(wanted, prunes.checked, signal))
      .catch(failure => Promise.reject(new Failure(`${messageOf(failure)} ${USE_THE_SHELL}`)));
    signal.throwIfAborted();
    if (next.changes.length === 0) {
      throw new Failure([`Nothing to do: ${next.root} matches the file already.`, ...next.warnings].join(' '));
    }
    show(next);
    return false;
  }
}

/** Executes a plan that the user has seen, and returns its root. */
export async function applyPlan(plan, attempt) {
  await checkExisting(plan, attempt.signal);
  await sendChanges([...plan.parents, ...plan.changes], attempt.write);
  notify(`Applied ${counted(plan.changes.length, 'change')} to ${plan.root}`);
  return plan.root;
}

async function saveRollbackFile(plan, message) {
  fill(message);
  try {
    saveFile(`paddock-backup-${nameOf(plan.root) || 'root'}.json`, await rollbackFileOf(plan));
  } catch (failure) {
    fill(message, messageOf(failure));
  }
}

/** Returns the text of a file with the line ends of the editor. */
async function textIn(file) {
  if (file.size > FILE_BYTES_MAX || !/\.(?:json|ya?ml)$/i.test(file.name)) {
    throw new Failure(`${file.name} is not a JSON or YAML file of at most ${size(FILE_BYTES_MAX)}.`);
  }
  try {
    return new TextDecoder('utf-8', {fatal: true}).decode(await file.arrayBuffer()).replace(/\r\n?/g, '\n');
  } catch {
    throw new Failure(`${file.name} cannot be read as UTF-8.`);
  }
}

async function checkedPlan(wanted, prunes, signal) {
  const root = wanted[0].path;
  const subtree = await readSubtree(root, signal);
  const plan = await tried(root, planOf(wanted, subtree, prunes), subtree, signal);
  checkOwners(plan.changes, subtree);
  return {...plan, warnings: [...plan.warnings, ...ownerWarnings(root, plan.changes, subtree)]};
}

/** Returns a plan that the server has accepted in a dry run. */
export async function tried(root, plan, subtree, signal) {
  const parents = subtree.missingParents.map(path => ({action: 'create', path}));
  const all = [...parents, ...plan.changes];
  if (all.length > STEPS_MAX) {
    throw new Failure(`${counted(all.length, 'change')} are too many for one transaction.`);
  }
  const {unchanged = []} = all.length > 0 ? await sendChanges(all, dryRun, signal) : {};
  const changes = plan.changes.filter((change, index) => !unchanged.includes(parents.length + index));
  return {root, clusterId: subtree.clusterId, parents, changes, warnings: plan.warnings};
}

/** A write can only require a version, which shows neither a new ACL nor that the znode was created again. */
async function checkExisting({root, changes}, signal) {
  const existing = changes.filter(({before}) => before);
  const znodes = existing.length > 0 ? (await readSubtree(root, signal)).znodes : [];
  const stats = Object.fromEntries(znodes.map(({path, stat}) => [path, stat]));
  const changed = existing.find(({action, path, before}) =>
    (action === 'delete' ? ['mzxid', 'aversion', 'cversion'] : ['czxid']).some(name => stats[path]?.[name] !== before.stat[name]));
  if (changed) {
    throw new Failure(`Nothing was changed, because of ${changed.path}. ${OVERTAKEN}`);
  }
}

/** @param request `dryRun`, or the `write` of an attempt */
function sendChanges(changes, request, signal = undefined) {
  const isDryRun = request === dryRun;
  return request('POST', 'imports', {json: {steps: changes.map(stepOf)}, isSlow: true, signal}).catch(failure => {
    const isOvertaken = !isDryRun && failure.step !== undefined && [404, 409, 412].includes(failure.status);
    const cause = isOvertaken ? OVERTAKEN : messageOf(failure);
    const outcome = isDryRun ? 'The plan cannot be applied' : 'Nothing was changed';
    throw new Failure(failure.step === undefined ? cause : `${outcome}, because of ${changes[failure.step].path}. ${cause}`);
  });
}

const kindOf = ({action}) => (action in KINDS ? action : 'change');

/** Returns the elements that show a plan. `message` takes the failure of its download. */
export function describePlan(plan, message) {
  const {parents, changes, warnings, isRestore} = plan;
  const counts = Object.keys(KINDS).map(kind => `${changes.filter(change => kindOf(change) === kind).length} to ${kind}`);
  return [
    element('p', {}, element('strong', {}, `${counts.join(', ')}.`), ' Znodes and data change in one transaction. ACLs follow.'),
    parents.length > 0 && element('p', {}, `Missing parents are created with an open ACL: ${parents.map(({path}) => path).join(', ')}`),
    warningList(warnings),
    warnings.length > 0 && consent('Apply in spite of this'),
    element('div.steps', {}, ...changes.map(change => step(change, changes.length <= 5))),
    element('p.hint', {},
      'To be able to undo this with the shell, ', button('download the rollback file', () => saveRollbackFile(plan, message), {class: 'link'}),
      ' first.', !isRestore && ' Unlike the shell, the console records no owner.'),
  ];
}

/** The comparison of the data waits until the user opens a step. */
function step(change, isOpen) {
  const {action, path, before, after} = change;
  const summary = [
    element(`span.kind.${kindOf(change)}`, {}, KINDS[kindOf(change)]),
    element('span.name', {}, path),
    element('code', {}, detail(change)),
  ];
  if (action === 'setAcl' || action === 'advance' || change.isSecret) {
    return element('div.plain', {}, summary);
  }
  const body = element('div');
  return element('details', {open: isOpen && action === 'set', ontoggle: () => fill(body, dataChanges(before, after))},
    element('summary', {}, summary), body);
}

/** Describes a change in the words of the shell. */
function detail({action, before, after, isSecret = false}) {
  const preview = isSecret ? () => '(secret)' : shortData;
  switch (action) {
    case 'create':
      return [preview(after), after.acl && aclText(after.acl) !== OPEN && `acl ${aclText(after.acl)}`, kindText(after) !== 'persistent' && kindText(after)]
        .filter(part => part).join(' ');
    case 'set':
      return `${preview(before)} -> ${preview(after)}`;
    case 'setAcl':
      return `acl ${aclText(before.acl)} -> ${aclText(after.acl)}`;
    case 'advance':
      return `sequence ${before.nextSequence} -> ${after.nextSequence}`;
    default:
      return preview(before);
  }
}

function shortData(znode) {
  return znode.encoding === 'base64' || znode.data?.length > PREVIEW_LENGTH_MAX ? `(${size(bytesOf(znode).length)})` : JSON.stringify(znode.data);
}

// Takes a lock again and again with the manual's recipe, and loses replies.
// Usage: node contender.mjs RECIPE JOURNAL SEED
import {appendFileSync} from 'node:fs';
import {setTimeout} from 'node:timers/promises';
import {pathToFileURL} from 'node:url';

const [recipe, journal, seed] = process.argv.slice(2);
const send = fetch;
let requests = Number(BigInt.asUintN(16, BigInt(seed)));

/** @param {string} line */
const note = line => appendFileSync(journal, `${line}\n`);

// A round has four requests, so each of them is hit in turn. A reply is lost after it has arrived, or while the call still runs.
globalThis.fetch = async (url, options) => {
  const draw = requests++ % 11;
  if (draw !== 0 && draw !== 5) {
    return send(url, options);
  }
  const reply = Promise.allSettled([send(url, options).then(arrived => arrived.text())]);
  if (draw === 0) {
    await reply;
  }
  note('lost node');
  throw new TypeError('the reply is lost');
};

/** @param {bigint} fence */
async function work(fence) {
  note(`enter node ${fence}`);
  await setTimeout(20);
  note(`leave node ${fence}`);
}

const {runLocked} = await import(pathToFileURL(recipe).href);
while (true) {
  await runLocked('/contested', [work]);
}

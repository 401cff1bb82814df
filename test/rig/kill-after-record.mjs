// Preloaded into hlb with NODE_OPTIONS=--import. Kills the process with SIGKILL as soon as its journal has KILL_AFTER records, or
// at the first record of a change that is not yet listed in the file KILL_ONCE, and adds it there. With this, a test can try every
// state in which a run can die.
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';

const most = Number(process.env['KILL_AFTER'] ?? Number.POSITIVE_INFINITY);
const once = process.env['KILL_ONCE'];
const { openSync, writeSync } = fs;
const tried = new Set(once !== undefined && fs.existsSync(once) ? fs.readFileSync(once, 'utf8').split('\n') : []);
/** @type {Set<number>} */
const journals = new Set();
let records = 0;

/** A task whose arguments contain the time is a new change in every run. Without this limit, no run would get past it. */
const mostKillsOfTask = 3;

/** @param {string} change */
const withoutArguments = (change) => change.replaceAll(/"arguments":"\w*"/g, '');

/** @param {string} line */
function isNew(line) {
  if (once === undefined || line === '') return false;
  const { kind, host, task, tasks } = JSON.parse(line);
  const change = JSON.stringify([kind, host, task ?? tasks]);
  if (!['intent', 'result'].includes(kind) || tried.has(change)) return false;
  const kills = [...tried].filter((one) => withoutArguments(one) === withoutArguments(change));
  if (kills.length >= mostKillsOfTask) return false;
  fs.appendFileSync(once, `${change}\n`);
  return true;
}

fs.openSync = (path, ...rest) => {
  const file = openSync(path, ...rest);
  if (String(path).endsWith('/journal.ndjson')) journals.add(file);
  return file;
};

fs.writeSync = (/** @type {number} */ file, /** @type {any} */ data, /** @type {any[]} */ ...rest) => {
  if (!journals.has(file)) return writeSync(file, data, ...rest);
  const lines = String(data.subarray(rest[0])).split(/(?<=\n)/);
  const at = lines.findIndex(isNew);
  const allowed = lines.slice(0, Math.min(most - records, at < 0 ? lines.length : at + 1));
  records += allowed.length;
  const written = writeSync(file, allowed.join(''));
  if (at >= 0 || records >= most) process.kill(process.pid, 'SIGKILL');
  return written;
};

syncBuiltinESMExports();

// Runs all suites. Only one lab is busy at a time: the tests on doubles, then the story on real Kubernetes. The tests on doubles
// mostly wait, so the suites without labs start beside them, at a lower priority. The suite "measured" runs alone at the end, since
// other load would change its times. `--results DIR` writes the results of each run to DIR, in the format of vitest's reporter "json".
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { parseArgs } from 'node:util';

const { values } = parseArgs({ options: { results: { type: 'string' } } });
const vitest = join(import.meta.dirname, '..', 'node_modules', 'vitest', 'vitest.mjs');

/** @param {string} name @param {readonly string[]} projects @param {readonly string[]} before words before the command, such as "nice" */
function run(name, projects, before = []) {
  const { results } = values;
  const json = results === undefined ? [] : ['--reporter=json', `--outputFile.json=${join(results, `${name}.json`)}`];
  const words = [process.execPath, vitest, 'run', ...projects.map((one) => `--project=${one}`), '--reporter=default'];
  const [program = '', ...args] = [...before, ...words, ...json];
  const colors = process.stdout.isTTY ? { FORCE_COLOR: '1' } : {};
  const child = spawn(program, args, { stdio: ['ignore', 'pipe', 'pipe'], env: { ...process.env, ...colors } });
  // Write whole lines, since two runs print at the same time.
  createInterface({ input: child.stdout }).on('line', (line) => process.stdout.write(`${line}\n`));
  createInterface({ input: child.stderr }).on('line', (line) => process.stderr.write(`${line}\n`));
  return new Promise((resolve, reject) => {
    child.on('error', reject);
    child.on('close', (code) => resolve(code ?? 1));
  });
}

const rest = run('rest', ['cli', 'oracle', 'property', 'ssh', 'unit'], ['nice', '-n', '10']);
const codes = [await run('lab', ['lab']), await run('k8s', ['k8s']), await rest];
codes.push(await run('measured', ['measured']));
process.exitCode = Math.max(...codes);

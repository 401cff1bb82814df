import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { isAlive } from '../../src/lab/processes.ts';
import { type GroupLine, GroupSpec, startGroup } from './group.ts';

/**
 * Runs one group of clients. Reads its spec from the first line of stdin, which keeps the token out of the process list.
 * Prints the totals and ends when stdin ends, when the owner of its network ends, or after `lifetimeMs`.
 */
const lifetimeMs = 3 * 60 * 60 * 1000;

function report(line: GroupLine): void {
  process.stdout.write(`${JSON.stringify(line)}\n`);
}

async function run(spec: GroupSpec): Promise<void> {
  const group = startGroup(spec);
  void group.answered.then(() => report({ type: 'answered' }));
  const due = Date.now() + lifetimeMs;
  const checking = setInterval(() => {
    if (Date.now() > due || !isAlive(spec.owner)) input.close();
  }, 500);
  await once(input, 'close');
  clearInterval(checking);
  process.stdin.destroy();
  report({ type: 'end', totals: await group.stop() });
}

// Nobody reads the totals if the parent has died.
process.stdout.on('error', () => undefined);
const input = createInterface({ input: process.stdin });
input.once('line', (line) => void run(GroupSpec.parse(JSON.parse(line))));

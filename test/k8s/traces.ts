import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from 'vitest';
import { selection } from '../rig/selection.ts';
import { traceOf } from '../rig/trace.ts';
import { journalOf, logFile, runsOf } from './operator.ts';

/** Runs a story. If it has a file in traces, `npm run test:all` expects that it makes the changes in that file. */
export async function expectTraceOf(playbook: string, work: () => Promise<void>): Promise<void> {
  const ids = await runsOf(work);
  const file = join(import.meta.dirname, 'traces', `${playbook}.txt`);
  if (selection.tier !== 'all' || !existsSync(file)) return;
  const trace = traceOf(ids.map(journalOf));
  if (process.env['HLB_WRITE_TRACES'] === '1') writeFileSync(file, trace);
  const expected = readFileSync(file, 'utf8');
  const found = join(dirname(logFile), 'traces', `${playbook}.txt`);
  mkdirSync(dirname(found), { recursive: true });
  writeFileSync(found, trace);
  expect.soft(trace, `the trace; if the difference is intended, copy ${found} to ${file}`).toBe(expected);
}

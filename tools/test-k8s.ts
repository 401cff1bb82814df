// Runs the stories of test/k8s on real Kubernetes, and writes their rows to docs/track-record.md:
//
//   npm run test:k8s -- [--keep] [NAME...]
//   npm run test:k8s -- --rows FILE
//
// NAME is a playbook, such as "reboot-nodes"; without one, all stories run, and the test that follows the first guide.
// --keep uses the lab of an earlier run, and leaves it.
// --rows runs nothing, and takes the rows that `HLB_TRACK_RECORD=FILE npm test` has written.
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { readRows, saveRows, shippedPlaybooks, trackRecordPage } from '../test/k8s/track-record.ts';

const { values, positionals } = parseArgs({
  options: { keep: { type: 'boolean' }, rows: { type: 'string' } },
  allowPositionals: true,
});
const project = process.cwd();
const rowsFile = join(project, 'docs', 'track-record.json');
const playbooks = shippedPlaybooks(project);

function runStories(): number {
  const nameOf = (playbook: string): string => playbook.replace(/\.yml$/, '');
  const known = playbooks.map(nameOf);
  const names = positionals.length > 0 ? positionals.map(nameOf) : known;
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined) {
    process.stderr.write(`Expected one of the playbooks ${known.join(', ')}, found "${unknown}"\n`);
    return 5;
  }
  const env = {
    ...process.env,
    HLB_STORIES: names.join(','),
    HLB_TRACK_RECORD: rowsFile,
    HLB_REQUIRE_K8S: '1',
    ...(values.keep === true ? { HLB_KEEP_LAB: '1' } : {}),
  };
  const projects = ['--project=k8s', ...(positionals.length === 0 ? ['--project=guide'] : [])];
  const args = [
    join(project, 'node_modules', 'vitest', 'vitest.mjs'),
    'run',
    ...projects,
    '--maxWorkers=1',
    '--reporter=verbose',
  ];
  // Ctrl-C ends vitest. This process goes on, so that the page gets the stories that have finished.
  process.on('SIGINT', () => undefined);
  return spawnSync(process.execPath, args, { stdio: 'inherit', env }).status ?? 1;
}

if (values.rows === undefined) process.exitCode = runStories();
else saveRows(rowsFile, readRows(values.rows));
writeFileSync(join(project, 'docs', 'track-record.md'), trackRecordPage(playbooks, readRows(rowsFile)));

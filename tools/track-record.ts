// `npm run track-record` counts the age of every row again, writes the page, and fails if a row forbids a release.
import { expectedRows, writeRecord } from '../test/runner/page.ts';
import { readRows, releaseObstacles } from '../test/runner/record.ts';
import { project } from '../test/runner/suites.ts';

writeRecord(project, readRows(project));
const obstacles = releaseObstacles(expectedRows(project), readRows(project));
const verdict =
  obstacles.length === 0
    ? 'Every suite has passed on this code.'
    : 'This commit cannot be released. Run "npm run test:all" on it, and commit the track record.';
process.stdout.write(`${[...obstacles, verdict].join('\n')}\n`);
process.exitCode = obstacles.length === 0 ? 0 : 1;

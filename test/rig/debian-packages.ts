import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { sourcesFor } from '../../src/lab/apt-sources.ts';
import { cached } from '../../src/lab/cache.ts';
import { put } from '../../src/lab/files.ts';
import { labPlaces } from '../../src/lab/places.ts';
import { must } from '../../src/lab/run.ts';

/** Returns a folder with packages of a Debian suite that this machine does not run, without their dependencies. */
export function debianPackages(suite: string, names: readonly string[]): Promise<string> {
  const [source = ''] = sourcesFor(suite);
  return cached(labPlaces(process.env), 'debs', [source, names], async (folder) => {
    const work = join(folder, 'work');
    mkdirSync(join(work, 'lists/partial'), { recursive: true });
    put(work, 'sources.list', `${source}\n`);
    const options = [
      `Dir::Etc::SourceList=${work}/sources.list`,
      'Dir::Etc::SourceParts=-',
      `Dir::State::Lists=${work}/lists`,
      'Dir::State::Status=/dev/null',
      `Dir::Cache=${work}`,
      'Acquire::Languages=none',
    ].flatMap((option) => ['-o', option]);
    await must('apt-get', [...options, 'update']);
    await must('env', ['--chdir', folder, 'apt-get', ...options, 'download', ...names]);
    rmSync(work, { recursive: true });
  });
}

import { mkdtempSync, rmSync, utimesSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { sourcesFor } from './apt-sources.ts';
import { cached } from './cache.ts';
import { put } from './files.ts';
import type { LabIo } from './options.ts';
import type { LabPlaces } from './places.ts';
import type { Recipe } from './recipe.ts';
import { must } from './run.ts';

/** Returns the root file system that hosts of this recipe share below their overlays. */
export function hostImage(places: LabPlaces, recipe: Recipe, say: LabIo['say']): Promise<string> {
  const sources = sourcesFor(recipe.suite);
  return cached(places, 'base', [recipe, sources], async (image) => {
    say(`Building the host image from Debian ${recipe.suite} (about 45 s, once)`);
    const work = mkdtempSync(join(tmpdir(), 'hlb-image-'));
    for (const { path, mode, text } of recipe.files) put(join(work, 'files'), path, text, mode);
    put(work, 'setup.sh', recipe.script);
    // Outside a mount namespace, a killed build would leave /dev/pts and /proc mounted, and its folder could not be removed.
    await must('unshare', [
      '--mount',
      'mmdebstrap',
      '--variant=apt',
      '--mode=root',
      '--quiet',
      // Do not sync each file to disk: that would only protect against a power failure right after the build.
      '--dpkgopt=force-unsafe-io',
      '--dpkgopt=path-exclude=/usr/share/doc/*',
      '--dpkgopt=path-exclude=/usr/share/man/*',
      '--dpkgopt=path-exclude=/usr/share/locale/*',
      `--include=${recipe.packages.join(',')}`,
      `--customize-hook=sync-in ${work}/files /`,
      `--customize-hook=chroot "$1" /bin/sh -c "$(cat ${work}/setup.sh)"`,
      recipe.suite,
      image,
      ...sources,
    ]).finally(() => rmSync(work, { recursive: true }));
    // The index of packages is empty, and must not look as if it had just been updated.
    for (const dir of ['var/lib/apt/lists', 'var/lib/apt/lists/partial', 'var/cache/apt'])
      utimesSync(join(image, dir), 0, 0);
  });
}

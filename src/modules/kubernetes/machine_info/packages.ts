import type { Packages } from '../../../cluster/machine/packages.ts';
import { heldPackages } from '../../../cluster/package-repository.ts';
import { bytesOf } from '../../../core/bytes.ts';
import { file } from '../../../host/ask.ts';
import { publicKeysIn } from '../../lib/openpgp.ts';
import { aptManager } from '../../lib/package-manager/apt.ts';
import { managerOf, managerQueries } from '../../lib/package-manager/detect.ts';
import { dnfManager } from '../../lib/package-manager/dnf.ts';
import { textAt, textQuery } from '../../lib/package-manager/text-file.ts';
import { needrestartFile, needrestartProgram } from '../../lib/reboot-required.ts';
import type { Part } from './part.ts';

const restarters = [needrestartProgram, file('/usr/bin/unattended-upgrade')];
const exceptions = file(needrestartFile);

/** Asks both package managers, which saves the round trip that would find out which one the host has. */
const queries = [aptManager({ env: {} }), dnfManager({ env: {} })].flatMap((manager) => [
  ...manager.installed(heldPackages).ask,
  ...manager.held.ask,
  textQuery(manager.ownKey),
]);

export const packages: Part<Packages> = {
  observe: () => [...managerQueries, ...queries, ...restarters, exceptions],
  read: (p, seen, { now }) => {
    const manager = managerOf(p.cluster, seen);
    const held = manager?.held.read(seen) ?? [];
    const versions = [...(manager?.installed(heldPackages).read(seen) ?? [])];
    const key = manager === undefined ? undefined : textAt(manager.ownKey, seen);
    const expires = publicKeysIn(bytesOf(key ?? ''))?.expires ?? Number.POSITIVE_INFINITY;
    return {
      kubernetes: versions.map(([name, version]) => ({ name, version, held: held.includes(name) })),
      own_repository: key !== undefined,
      key_days: Number.isFinite(expires) ? Math.floor((expires - now) / 86_400) : null,
      restarts_services: restarters.some((query) => seen(query).exists) && !seen(exceptions).exists,
    };
  },
};

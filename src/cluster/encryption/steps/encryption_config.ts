import { posix } from 'node:path';
import { z } from 'zod';
import { phases, providersFor } from '../keys.ts';
import { file } from '../../../host/ask.ts';
import type { Change } from '../../../host/change.ts';
import { choice, filledText, required } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { fileQuery, pathParam, providersOf, writeProviders } from '../host/encryption-file.ts';
import { defineStep } from '../../model/step.ts';

const params = z.strictObject({
  path: pathParam,
  phase: required(
    choice(phases),
    '`decrypt`: adds the key after the others; `encrypt`: makes it the first one; `only`: removes all other keys',
  ),
  name: required(filledText(), 'Name of the key'),
  secret: required(filledText(), 'The key: 32 bytes as base64', { secret: true }),
});

const folderQuery = (path: string) => file(posix.dirname(path), { follow: true });

/** Give the task `no_log`, since `--diff` shows the file with its other keys. */
export default defineStep({
  name: 'encryption_config',
  summary: 'Writes the encryption configuration of a control plane for one phase of a key rotation',
  params,
  convergence: () => 'converges',
  observe: (p) => [fileQuery(p.path), folderQuery(p.path)],
  plan: (p, seen) => {
    const present = providersOf(seen(fileQuery(p.path)));
    if (!present.ok) return refuse(`${p.path} has another form: ${present.error}`);
    const wanted = providersFor(p.phase, present.value, p);
    // Before Kubernetes 1.34, hlb would wait in vain for the reload of a file that was written again with the same keys.
    if (JSON.stringify(wanted) === JSON.stringify(present.value)) return plan([], { why: 'the file has these keys' });
    const folder = seen(folderQuery(p.path));
    const path = posix.dirname(p.path);
    const prepare: readonly Change[] = folder.exists
      ? []
      : [{ kind: 'make-directory', path, parents: true, mode: 0o700 }];
    return plan([...prepare, writeProviders(p.path, wanted)]);
  },
});

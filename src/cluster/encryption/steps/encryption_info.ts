import { z } from 'zod';
import { AnyConfiguration, encryptionWork, keyDigests, ProviderSummary, summaryOf } from '../keys.ts';
import { documentIn } from '../../kubeadm-config/fields.ts';
import { encryptionFlag, keysPathOfManifest } from '../../kubeadm-config/keys-path.ts';
import { Finding } from '../../model/finding.ts';
import { hashOf } from '../../../host/content.ts';
import type { FileFact } from '../../../host/observation.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { bool, optional, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { flagIn, manifestQueryOf, manifestText, stoppedQueryOf } from '../../control-plane/host/control-plane.ts';
import { fileQuery, pathParam, providersOf } from '../host/encryption-file.ts';
import { defineStep } from '../../model/step.ts';

const params = z.strictObject({
  path: pathParam,
  must_encrypt: optional(bool(), 'The setting `encrypt_secrets`, if the inventory has it'),
  must_run: withDefault(bool(), true, 'Whether to fail on a host without the manifest of an API server'),
});

const manifestQuery = manifestQueryOf('kube-apiserver');
const manifests = [manifestQuery, stoppedQueryOf('kube-apiserver')];

function usedPath(seen: Seen): string | undefined {
  const manifest = manifestText('kube-apiserver', seen) ?? '';
  // A damaged manifest may still have the flag.
  return keysPathOfManifest(manifest) ?? (flagIn(manifest, encryptionFlag) || undefined);
}

/** A file that cannot be parsed counts as one key. */
function digestsOf(fact: FileFact): string[] {
  if (!fact.exists) return [];
  const text = new TextDecoder().decode(fact.content);
  const configuration = documentIn(text, AnyConfiguration);
  return configuration === undefined ? [hashOf('sha256', text)] : keyDigests(configuration);
}

/** Its result holds no key, so a task needs no `no_log`. */
export default defineStep({
  name: 'encryption_info',
  summary: 'Reports how a control plane encrypts Secrets, without its keys',
  params,
  returns: z.object({
    host: z.string().meta({ description: 'Name of the host in the inventory' }),
    file: z.string().meta({ description: 'The file of the host that its API server reads; without one, `path`' }),
    used: z.boolean().meta({ description: 'Whether the API server reads that file' }),
    exists: z.boolean().meta({ description: 'Whether the host has that file' }),
    key_digests: z.array(z.string()).meta({ description: 'A short hash of each key that the API server reads' }),
    providers: z.array(ProviderSummary).meta({ description: 'The providers in their order; the first one encrypts' }),
    reloads: z.boolean().meta({ description: 'Whether the API server has the flags to read and to reload the file' }),
    problem: z.string().meta({ description: 'Why hlb cannot replace the key here; empty if it can' }),
    findings: z.array(Finding).meta({ description: 'What is due, for the module `due`' }),
  }),
  observe: (p, seen) => {
    const used = manifests.every((one) => seen.maybe(one) !== undefined) ? usedPath(seen) : undefined;
    return [...manifests, ...[...new Set([p.path, used ?? p.path])].map(fileQuery)];
  },
  plan: (p, seen) =>
    seen(manifestQuery).exists || !p.must_run
      ? plan([], { why: 'asking changes nothing' })
      : refuse(`The host has no "${manifestQuery.path}"`, { help: 'Run this task on a control plane that has joined' }),
  result: (p, seen, _plan, _done, _inputs, { host }) => {
    const manifest = manifestText('kube-apiserver', seen) ?? '';
    const used = usedPath(seen);
    const file = used ?? p.path;
    const fact = seen(fileQuery(file));
    const keys = {
      host,
      file,
      used: used !== undefined,
      exists: fact.exists,
      key_digests: used === undefined ? [] : digestsOf(fact),
    };
    const unsupported = (problem: string) => ({ ...keys, providers: [], reloads: false, problem, findings: [] });
    if (used !== undefined && used !== p.path)
      return unsupported(`its API server reads ${used}, and "encryption_file" is ${p.path}`);
    // A new file would replace the keys that the API server still has in its memory.
    if (keys.used && !keys.exists)
      return unsupported(
        `its API server reads ${file}, which is missing. Copy it from another control plane or a backup`,
      );
    const found = providersOf(fact);
    if (!found.ok) return unsupported(`${p.path} has another form: ${found.error}`);
    const providers = found.value.map(summaryOf);
    const work = encryptionWork(providers, p.must_encrypt);
    return {
      ...keys,
      providers,
      reloads: used !== undefined && flagIn(manifest, 'encryption-provider-config-automatic-reload') === 'true',
      problem: '',
      findings: work === undefined ? [] : [{ host, kind: 'due', ...work }],
    };
  },
});

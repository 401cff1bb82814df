import { z } from 'zod';
import { encryptionDue, ProviderSummary, summaryOf } from '../../cluster/encryption.ts';
import { Finding } from '../../cluster/rules/finding.ts';
import { defineModule } from '../../module/define.ts';
import { plan, refuse } from '../../module/plan.ts';
import { flagIn, manifestQueryOf } from '../lib/control-plane.ts';
import { fileQuery, pathParam, providersOf } from '../lib/encryption-file.ts';

const params = z.strictObject({ path: pathParam });

const manifestQuery = manifestQueryOf('kube-apiserver');

/** Its result holds no key, so a task needs no `no_log`. */
export default defineModule({
  name: 'encryption_info',
  summary: 'Reports how a control plane encrypts Secrets, without its keys',
  examples: ['encryption_info:\n  path: /etc/kubernetes/enc/config.yaml'],
  params,
  returns: z.object({
    host: z.string().meta({ description: 'Name of the host in the inventory' }),
    providers: z.array(ProviderSummary).meta({ description: 'The providers in their order; the first one encrypts' }),
    reloads: z.boolean().meta({ description: 'Whether the API server has the flags to read and to reload the file' }),
    problem: z.string().meta({ description: 'Why hlb cannot replace the key here; empty if it can' }),
    findings: z.array(Finding).meta({ description: 'What is due if Secrets must be encrypted, for the module `due`' }),
  }),
  convergence: () => 'reads',
  observe: (p) => [manifestQuery, fileQuery(p.path)],
  plan: (_p, seen) =>
    seen(manifestQuery).exists
      ? plan([], { why: 'asking changes nothing' })
      : refuse(`The host has no "${manifestQuery.path}"`, { help: 'Run this task on a control plane that has joined' }),
  result: (p, seen, _plan, _done, _inputs, { host }) => {
    const fact = seen(manifestQuery);
    const manifest = new TextDecoder().decode(fact.exists ? fact.content : undefined);
    const used = flagIn(manifest, 'encryption-provider-config');
    const unsupported = (problem: string) => ({ host, providers: [], reloads: false, problem, findings: [] });
    if (used !== undefined && used !== p.path)
      return unsupported(`its API server reads ${used}, and "encryption_file" is ${p.path}`);
    const found = providersOf(seen(fileQuery(p.path)));
    if (!found.ok) return unsupported(`${p.path} has another form: ${found.error}`);
    const providers = found.value.map(summaryOf);
    const reason = encryptionDue(providers);
    return {
      host,
      providers,
      reloads: used !== undefined && flagIn(manifest, 'encryption-provider-config-automatic-reload') === 'true',
      problem: '',
      findings: reason === undefined ? [] : [{ host, kind: 'due', playbook: 'rotate-encryption-key.yml', reason }],
    };
  },
});

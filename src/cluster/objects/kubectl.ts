import { z } from 'zod';
import { err, ok, type Result } from '../../core/result.ts';
import { command } from '../../host/ask.ts';
import type { Run } from '../../host/change.ts';
import { parseGoJson } from '../../host/go-json.ts';
import type { CommandFact, CommandQuery } from '../../host/observation.ts';
import { run } from '../../modules/contract/change.ts';
import { path, withDefault } from '../../modules/contract/params.ts';
import { adminKubeconfig } from '../../modules/contract/kubernetes.ts';

/** The kubeconfig parameter of every module that runs kubectl. */
export const kubeconfigParam = withDefault(
  path(),
  adminKubeconfig,
  'Path on the host of the kubeconfig; only control planes have the default',
);

export function kubectlWords(kubeconfig: string, argv: readonly string[]): readonly string[] {
  return ['kubectl', `--kubeconfig=${kubeconfig}`, ...argv];
}

/** Returns a kubectl query. It gives up after 20 s if the API server does not answer. */
export function kubectlQuery(kubeconfig: string, argv: readonly string[]): CommandQuery {
  return command(kubectlWords(kubeconfig, ['--request-timeout=20s', ...argv]), {
    timeoutMs: 60_000,
    answers: 'any',
  });
}

/** Returns a kubectl run that changes the cluster, but no file of the host and no balancer. */
export function kubectlRun(kubeconfig: string, argv: readonly string[], options: Partial<Run> = {}): Run {
  return run(kubectlWords(kubeconfig, argv), { touches: ['kubernetes'], timeoutMs: 60_000, ...options });
}

/**
 * Parses the object that kubectl printed; undefined for the empty output of `--ignore-not-found`. Returns an error if
 * kubectl failed or printed something else, because a missing answer never means that the object does not exist.
 */
export function kubectlObject<T>(fact: CommandFact, schema: z.ZodType<T>): Result<T | undefined, string> {
  if (fact.code !== 0) return err(complaintOf(fact));
  if (fact.stdout.trim() === '') return ok(undefined);
  const read = schema.safeParse(parseGoJson(fact.stdout));
  if (read.success) return ok(read.data);
  const [issue] = read.error.issues;
  return err(`its answer is not as expected (${issue?.path.join('.') || 'no JSON'}: ${issue?.message ?? ''})`);
}

/** Parses a list that kubectl printed. An empty list has its JSON too, so no output is an error. */
export function kubectlList<T>(fact: CommandFact, schema: z.ZodType<T>): Result<T, string> {
  const read = kubectlObject(fact, schema);
  if (!read.ok) return read;
  return read.value === undefined ? err('it printed nothing') : ok(read.value);
}

/** Parses the answer to a `get` of several names with `--ignore-not-found`: a list, a single object or nothing. */
export function kubectlItems<T>(fact: CommandFact, schema: z.ZodType<T>): Result<readonly T[], string> {
  const list = z.object({ items: z.array(schema) }).transform(({ items }) => items);
  const read = kubectlObject(fact, z.union([list, schema.transform((one) => [one])]));
  return read.ok ? ok(read.value ?? []) : read;
}

/** Log lines, and the advice after an error message. */
const noise = /^[EIW]\d{4} |^\{"level"|(^|msg=")execing |^To see the stack trace|^See 'kube/;

/** Returns the error message of a Kubernetes tool without its log lines. */
export function complaintOf({ code, stderr }: CommandFact): string {
  const lines = stderr.split('\n').filter((line) => line.trim() !== '' && !noise.test(line));
  return lines.at(-1)?.trim() ?? `exit code ${code} without a word`;
}

export const serverSideApply = (manager = 'hlb'): readonly string[] => [
  'apply',
  '--server-side',
  `--field-manager=${manager}`,
  '--force-conflicts=true',
  '--filename=-',
];

/** Writes these keys of a ConfigMap, and leaves those of other managers. */
export function applyConfigMap(
  metadata: { readonly name: string; readonly namespace: string },
  data: Readonly<Record<string, string>>,
  options: Partial<Run>,
): Run {
  const stdin = JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata, data });
  return kubectlRun(adminKubeconfig, serverSideApply(), { stdin, ...options });
}

/** Writes one of hlb's ConfigMaps in kube-system. */
export const storeRecord = (name: string, data: Readonly<Record<string, string>>): Run =>
  applyConfigMap({ name, namespace: 'kube-system' }, data, { summary: `write the ConfigMap ${name}`, quiet: true });

import { z } from 'zod';
import { perObject } from '../../../core/memo.ts';
import { someOf } from '../../../core/some-of.ts';
import { isJsonObject, type JsonObject } from '../../../core/value.ts';
import type { Run } from '../../../host/change.ts';
import type { CommandFact, CommandQuery } from '../../../host/observation.ts';
import { filledLines } from '../../../host/observe/sections.ts';
import { clusterEnvironment } from '../../../host/proxy.ts';
import { adminKubeconfig } from '../../../modules/contract/kubernetes.ts';
import { parseJson } from '../../objects/kube-objects.ts';
import { complaintOf, kubectlQuery, kubectlRun, serverSideApply } from '../../objects/kubectl.ts';
import { type Find, idOf, indexBy, type ObjectId, streamOf, stubOf } from '../ids.ts';
import { type Ask, fail } from '../inquiry.ts';

/** The task may have a proxy for its downloads, and no proxy reaches the API. */
export const withoutProxy = { ...clusterEnvironment, NO_PROXY: '*' };
export const direct = (query: CommandQuery): CommandQuery => ({ ...query, env: withoutProxy });
export const get = (...words: readonly string[]): CommandQuery =>
  direct(kubectlQuery(adminKubeconfig, ['get', ...words]));

export const sending = (words: readonly string[], objects: readonly JsonObject[], options: Partial<Run>): Run =>
  kubectlRun(adminKubeconfig, words, { env: withoutProxy, stdin: streamOf(objects), ...options });

/** Reads an answer in text. `what` completes "kubectl did not list". */
export function askLines(ask: Ask, what: string, query: CommandQuery): () => readonly string[] {
  const answer = ask(query);
  return () => {
    const fact = answer();
    return fact.code === 0 ? filledLines(fact.stdout) : fail(`kubectl did not list ${what}: ${complaintOf(fact)}`);
  };
}

/** All that `JSON.parse` returns is JSON, so no walk through megabytes needs to prove it. */
const AnyObject = z.custom<JsonObject>((value) => typeof value === 'object' && value !== null && !Array.isArray(value));

/** kubectl prints a list, or for names a single object or nothing. */
const printedBy = perObject(({ stdout }: CommandFact): readonly JsonObject[] | false => {
  if (stdout.trim() === '') return [];
  const printed = parseJson(stdout, AnyObject);
  if (printed === undefined) return false;
  const { kind, items } = printed;
  return kind === 'List' && Array.isArray(items) ? items.filter(isJsonObject) : [printed];
});

/** An object cannot exist if the cluster does not serve its kind. kubectl reports each one, and prints all others. */
function lacksOnlyKinds({ stderr }: CommandFact): boolean {
  const lines = filledLines(stderr).filter((line) => !/^([EIW]\d{4} |Warning: |ensure CRDs are installed)/.test(line));
  return lines.length > 0 && lines.every((line) => /no matches for kind/.test(line));
}

export function askObjects(ask: Ask, what: string, query: CommandQuery): () => readonly JsonObject[] {
  const answer = ask(query);
  return () => {
    const fact = answer();
    if (fact.code !== 0 && !lacksOnlyKinds(fact)) fail(`kubectl did not list ${what}: ${complaintOf(fact)}`);
    return printedBy(fact) || fail(`kubectl did not list ${what}: it printed no JSON`);
  };
}

/** The schema of a custom kind may come with the same run, so only those of Kubernetes count. */
const isBuiltIn = (group: string): boolean =>
  /^(\w*|(rbac\.authorization|networking|storage|scheduling|admissionregistration)\.k8s\.io)$/.test(group);

/** Returns the fields that the API does not know, or that have the wrong type. It leaves out their values, which may be secret. */
function schemaErrors({ stderr }: CommandFact): readonly string[] {
  const errors = stderr.matchAll(/typed patch object \(\/?(\S+); (\S*)\/\w+, Kind=(\w+)\): (?:errors:\s+)?(.*)/g);
  return [...errors].flatMap(([, name, group = '', kind, said = '']) =>
    isBuiltIn(group) ? `${kind} ${name}: ${said.replace(/, got .*/, '')}` : [],
  );
}

/** Asks what the API would make of objects, with its defaults. It fails on a mistake in a field, and leaves out other rejected objects. */
export function askDryRun(ask: Ask, manager: string, objects: readonly JsonObject[]): () => readonly JsonObject[] {
  const query = direct(
    kubectlQuery(adminKubeconfig, [...serverSideApply(manager), '--dry-run=server', '--output=json']),
  );
  const answer = ask({ ...query, stdin: streamOf(objects), timeoutMs: 300_000 });
  return () => {
    const errors = schemaErrors(answer());
    if (errors.length > 0) fail(`The API rejects ${someOf(errors, '; ')}. Correct the manifest`);
    return printedBy(answer()) || [];
  };
}

const indexOf = perObject((objects: readonly JsonObject[]) => indexBy(objects, (one) => idOf(one)));

/** Reads objects of any kinds with one call of kubectl. */
export function askLive(ask: Ask, ids: readonly ObjectId[]): () => Find<JsonObject> {
  if (ids.length === 0) return () => () => undefined;
  const query = get('--filename=-', '--ignore-not-found', '--show-managed-fields', '--output=json');
  const objects = askObjects(ask, 'the objects of the add-ons', {
    ...query,
    stdin: streamOf(ids.map(stubOf)),
    timeoutMs: 300_000,
  });
  return () => indexOf(objects());
}

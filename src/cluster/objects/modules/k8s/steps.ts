import { isDeepStrictEqual } from 'node:util';
import { err, ok, type Result } from '../../../../core/result.ts';
import type { JsonObject } from '../../../../core/value.ts';
import type { Run } from '../../../../host/change.ts';
import type { CommandFact } from '../../../../host/observation.ts';
import { quote, quoteAll } from '../../../../host/quote.ts';
import type { Inputs } from '../../../../modules/contract/need.ts';
import { type Access, kubectlAccess, scriptQuery, scriptRun } from '../../kube-access.ts';
import { apiPathOf, findKind, groupOf, type Kind, kindsQuery, resourceOf, servedKinds } from '../../kube-kinds.ts';
import {
  isSecret,
  itemsOf,
  objectAt,
  objectDiff,
  ParsedObject,
  parseJson,
  textAt,
  titleOf,
  unquotedSecretIn,
  without,
  withoutBookkeeping,
} from '../../kube-objects.ts';
import { readinessOf, waitLimitMs, waitScript } from '../../kube-readiness.ts';
import { complaintOf } from '../../kubectl.ts';
import type { Ask } from '../../manifest-source.ts';
import { definitionsOf, hasLabels } from './definitions.ts';
import type { Params } from './params.ts';

export const methods = ['create', 'update', 'replace', 'apply', 'delete'] as const;
type Method = (typeof methods)[number];

/** What the task does with one object. */
export interface Step {
  readonly method?: Method;
  /** The object as it is expected afterwards. */
  readonly object: JsonObject;
  /** The change and the wait, as far as they are needed. Each prints the object. */
  readonly runs: readonly Run[];
  readonly error?: string;
  /** Set if the error is that the cluster does not serve the kind. */
  readonly isUnserved?: true;
  readonly warning?: string;
}

interface Task {
  readonly p: Params;
  readonly access: Access;
  readonly ask: Ask;
  readonly check: boolean;
  readonly diff: boolean;
}

interface Target {
  readonly object: JsonObject;
  readonly kind: Kind;
  /** Whether an earlier object of the task defines the kind. */
  readonly isNewKind: boolean;
}

/** Returns a step for each object. While answers are missing, the list is incomplete. */
export function stepsOf(
  p: Params,
  inputs: Inputs,
  ask: Ask,
  { check, diff }: { readonly check: boolean; readonly diff: boolean },
): Result<readonly Step[], string> {
  const task: Task = { p, access: kubectlAccess(p), ask, check, diff };
  const kinds = ask(kindsQuery(task.access));
  const definitions = definitionsOf(p, inputs, ask);
  if (definitions?.ok === false) return definitions;
  if (definitions === undefined || kinds === undefined) return ok([]);
  const steps: Step[] = [];
  for (const [at, object] of definitions.value.entries()) {
    if (p.state !== 'absent' && !hasLabels(object, p.label_selectors ?? [])) {
      steps.push({ object: {}, runs: [] });
      continue;
    }
    const [name, apiVersion] = [textAt(object, 'kind'), textAt(object, 'apiVersion')];
    if (name === '') return err(`Object ${at + 1} of the definition has no "kind"`);
    const served = findKind(kinds, name, apiVersion);
    if (!served.ok) return served;
    const kind = served.value ?? definedKind(definitions.value, object);
    if (kind === undefined) {
      steps.push({ ...failed(`The cluster does not serve the kind ${name} in ${apiVersion}`), isUnserved: true });
      continue;
    }
    const target = { object: placed(object, kind), kind, isNewKind: served.value === undefined };
    steps.push(...(p.state === 'absent' ? deletions(task, target, object) : writes(task, target, steps)));
  }
  return ok(steps);
}

const failed = (error: string): Step => ({ object: {}, runs: [], error });

function definedKind(definitions: readonly JsonObject[], object: JsonObject): Kind | undefined {
  const [kind, apiVersion] = [textAt(object, 'kind'), textAt(object, 'apiVersion')];
  const spec = definitions
    .filter((one) => one['kind'] === 'CustomResourceDefinition')
    .map((one) => objectAt(one, 'spec'))
    .find((one) => textAt(one, 'names', 'kind') === kind && one['group'] === groupOf(apiVersion));
  return spec && { kind, apiVersion, plural: textAt(spec, 'names', 'plural'), namespaced: spec['scope'] !== 'Cluster' };
}

function placed(object: JsonObject, { kind, apiVersion, namespaced }: Kind): JsonObject {
  const metadata = without(objectAt(object, 'metadata'), 'namespace');
  const namespace = namespaced ? { namespace: namespaceOf(object) || 'default' } : {};
  return { ...object, kind, apiVersion, metadata: { ...metadata, ...namespace } };
}

const nameOf = (object: JsonObject): string => textAt(object, 'metadata', 'name');
const namespaceOf = (object: JsonObject): string => textAt(object, 'metadata', 'namespace');

/** Returns a call of kubectl on objects of the target's kind and namespace. `rest` is shell text. */
function call(verb: string, { kind, object }: Target, rest: string): string {
  const scope = kind.namespaced ? [`--namespace=${namespaceOf(object)}`] : [];
  return `kubectl ${verb} ${quoteAll([resourceOf(kind), ...scope])} ${rest}`;
}

const aboutOf = ({ object }: Target): string => `kubernetes:${titleOf(object)}`;
const Printed = ParsedObject.refine((object) => typeof object['kind'] === 'string');

function printed(fact: CommandFact): Result<JsonObject, string> {
  if (fact.code !== 0) return err(complaintOf(fact));
  const object = parseJson(fact.stdout, Printed);
  return object === undefined ? err('it printed no object') : ok(object);
}

/** Returns the objects that a name or a selector finds; undefined while the host has not answered. */
function liveObjects(task: Task, target: Target, which: string): Result<readonly JsonObject[], string> | undefined {
  if (target.isNewKind) return ok([]);
  const script = call('get', target, `${which} --ignore-not-found --output=json`);
  // What a selector finds depends on all objects.
  const fact = task.ask(scriptQuery(task.access, script, nameOf(target.object) ? { about: aboutOf(target) } : {}));
  if (fact === undefined) return undefined;
  if (fact.code === 0 && fact.stdout.trim() === '') return ok([]);
  const found = printed(fact);
  return found.ok ? ok(itemsOf(found.value)) : err(`kubectl did not read ${titleOf(target.object)}: ${found.error}`);
}

function runOf(task: Task, target: Target, script: string, options: Partial<Run>): Run {
  const definesKinds = ['CustomResourceDefinition', 'APIService'].includes(target.kind.kind);
  return scriptRun(task.access, script, {
    touches: [aboutOf(target), ...(definesKinds ? [servedKinds] : [])],
    timeoutMs: 300_000,
    ...(task.p.continue_on_error ? { allowed: 'any' } : {}),
    ...options,
  });
}

const diffsOf = ({ p, diff }: Task, before: JsonObject | undefined, after: JsonObject | undefined) =>
  diff ? { diffs: [objectDiff(before, after, p.hidden_fields)] } : {};

/** Returns the script that waits for an object and prints it. `name` is a shell word. */
function waiting({ p }: Task, target: Target, name: string): string {
  const get = call('get', target, `${name} --ignore-not-found`);
  const state = p.state === 'absent' ? 'is not gone' : 'is not ready';
  const message = `${titleOf(target.object)} ${state} after ${p.wait_timeout} s`;
  return `${waitScript(p, get, p.state === 'absent' ? 'gone' : target.kind)}
${get} --output=json || exit
[ $late = 0 ] || { echo ${quote(message)} >&2; exit $late; }`;
}

function needsWait({ p, check }: Task, { kind }: Target): boolean {
  return p.wait && !check && (p.state === 'absent' || readinessOf(p, kind.kind) !== undefined);
}

function waits(task: Task, target: Target): readonly Run[] {
  if (!needsWait(task, target)) return [];
  const script = waiting(task, target, quote(nameOf(target.object)));
  const summary = `wait for ${titleOf(target.object)}`;
  return [runOf(task, target, script, { summary, quiet: true, timeoutMs: waitLimitMs(task.p) })];
}

/** Returns the script that sends the definition on its standard input, and prints the object. */
function sending(p: Params, target: Target, method: Method, flags: string): string {
  const validate = `--validate=${p.validate?.fail_on_error && p.validate.strict ? 'strict' : 'warn'}`;
  const server = method === 'apply' ? p.server_side_apply : undefined;
  const serverFlags =
    server === undefined
      ? ''
      : ` --server-side ${quote(`--field-manager=${server.field_manager}`)} --force-conflicts=${server.force_conflicts}`;
  // A custom resource takes no strategic patch.
  const patches = (p.merge_type?.length ? p.merge_type : ['strategic-merge', 'merge']).map((type) => {
    const how = `--type=${type === 'merge' ? type : 'strategic'} --patch-file=/dev/stdin ${flags}`;
    return `printf %s "$object" | ${call('patch', target, `${quote(nameOf(target.object))} ${how}`)}`;
  });
  const script =
    method === 'update'
      ? `object=$(cat); ${patches.join(' 2>/dev/null || ')}`
      : `kubectl ${method}${serverFlags} ${validate} --filename=- ${flags}`;
  if (!isSecret(target.object)) return script;
  // An error may quote what was sent.
  return `{ said=$({ ${script}; } 2>&1 >&3) || { printf '%s\\n' "$said" | sed -e 's/[{].*/(hidden)/' -e 's/map\\[.*/(hidden)/' -e 's/"&[{]*.*/(hidden)/' >&2; exit 1; }; } 3>&1`;
}

function writes(task: Task, target: Target, earlier: readonly Step[]): readonly Step[] {
  const { p } = task;
  const { object } = target;
  const title = titleOf(object);
  const name = nameOf(object);
  const unquoted = unquotedSecretIn(object);
  if (unquoted !== undefined) return [failed(`The definition is invalid: ${unquoted}. Put the value in quotes`)];
  if (name === '')
    return [
      textAt(object, 'metadata', 'generateName') === ''
        ? failed(`A ${target.kind.kind} has no name`)
        : generation(task, target),
    ];
  const found = liveObjects(task, target, quote(name));
  if (found === undefined) return [];
  if (!found.ok) return [failed(found.error)];
  const [live] = found.value;
  const isRepeated = earlier.some(
    (step) => titleOf(step.object) === title && step.object['apiVersion'] === object['apiVersion'],
  );
  const exists = live !== undefined || isRepeated;
  if (!exists && p.state === 'patched')
    return [{ object: {}, runs: [], warning: `${title} does not exist, and "state: patched" does not create it` }];
  const method = p.apply ? 'apply' : !exists ? 'create' : p.force ? 'replace' : 'update';
  const stdin = JSON.stringify(object);
  const after = live === undefined ? ok(object) : dryRun(task, target, method, stdin);
  if (after === undefined) return [];
  if (!after.ok) return [failed(`The API server does not accept ${title}: ${after.error}`)];
  if (live !== undefined && isDeepStrictEqual(withoutBookkeeping(live), withoutBookkeeping(after.value)))
    return [{ method, object: live, runs: waits(task, target) }];
  const script = `${untilServed(target)}${sending(p, target, method, '--output=json')}`;
  const change = runOf(task, target, script, {
    stdin,
    summary: `${method} ${title}`,
    ...diffsOf(task, live, after.value),
  });
  return [{ method, object: after.value, runs: [change, ...waits(task, target)] }];
}

/** The API server says what an object would become, with its defaults and the work of webhooks. */
function dryRun(task: Task, target: Target, method: Method, stdin: string): Result<JsonObject, string> | undefined {
  const script = sending(task.p, target, method, '--dry-run=server --output=json');
  const fact = task.ask(scriptQuery(task.access, script, { stdin, about: aboutOf(target) }));
  return fact && printed(fact);
}

/** The API server serves a kind a moment after it has received its definition. */
function untilServed(target: Target): string {
  if (!target.isNewKind) return '';
  const get = call('get', target, '--output=name </dev/null >/dev/null 2>&1');
  return `tries=0; until ${get} || [ $((tries += 1)) -gt 60 ]; do sleep 1; done\n`;
}

/** Creates an object whose name the API server chooses, so the wait must be in the same script. */
function generation(task: Task, target: Target): Step {
  const { object } = target;
  const script = needsWait(task, target)
    ? `name=$(${sending(task.p, target, 'create', "'--output=jsonpath={.metadata.name}'")}) || exit\n${waiting(task, target, '"$name"')}`
    : sending(task.p, target, 'create', '--output=json');
  const run = runOf(task, target, `${untilServed(target)}${script}`, {
    stdin: JSON.stringify(object),
    summary: `create ${titleOf(object)}`,
    timeoutMs: waitLimitMs(task.p),
    ...diffsOf(task, undefined, object),
  });
  return { method: 'create', object, runs: [run] };
}

function deletions(task: Task, target: Target, given: JsonObject): readonly Step[] {
  const { p } = task;
  const name = nameOf(target.object);
  const selector = (p.label_selectors ?? []).join(',');
  const nothing: Step = { method: 'delete', object: {}, runs: [] };
  if (name === '' && selector === '' && !p.delete_all) return [nothing];
  if (name === '' && target.kind.namespaced && namespaceOf(given) === '')
    return [failed(`Deleting several objects of the kind ${target.kind.kind} needs "namespace"`)];
  const found = liveObjects(task, target, quote(name === '' ? `--selector=${selector}` : name));
  if (found === undefined) return [];
  if (!found.ok) return [failed(found.error)];
  if (found.value.length === 0) return [nothing];
  return found.value.map((live) => {
    const one = { ...target, object: live };
    const path = quote(`--raw=${apiPathOf(target.kind, namespaceOf(live), nameOf(live))}`);
    // The deletion of an earlier object, such as its Namespace, may have taken this one along.
    const isGone = `left=$(${call('get', one, `${quote(nameOf(live))} --ignore-not-found --output=name`)}) && [ -z "$left" ]`;
    const change = runOf(task, one, `kubectl delete ${path} --filename=- || { ${isGone}; }`, {
      stdin: JSON.stringify({ apiVersion: 'v1', kind: 'DeleteOptions', ...p.delete_options }),
      summary: `delete ${titleOf(live)}`,
      ...diffsOf(task, live, undefined),
    });
    const isLeaving = textAt(live, 'metadata', 'deletionTimestamp') !== '' && p.delete_options === undefined;
    return { ...nothing, runs: [...(isLeaving ? [] : [change]), ...waits(task, one)] };
  });
}

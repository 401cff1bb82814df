import { resolve } from 'node:path';
import { type Diagnostic, hasErrors } from '../../core/diagnostic.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { placeJson } from '../../core/place-json.ts';
import { placeText } from '../../core/source.ts';
import { didYouMean } from '../../core/suggest.ts';
import type { JsonObject } from '../../core/value.ts';
import type { Answer, Request } from '../../language/expr/api.ts';
import { createModelVariables } from '../../project/inventory/cluster/model-variables.ts';
import { inventoryScope, type Surroundings } from '../../project/inventory/host-scope.ts';
import { hostLayers } from '../../project/inventory/layers.ts';
import { isInternal } from '../../project/inventory/print.ts';
import { type SetByRun, wouldBeFact } from '../../project/playbook/check/set-by-run.ts';
import { answersBeforeRun } from '../../project/playbook/check/setting-lookups.ts';
import { inOrder } from '../../project/playbook/precedence.ts';
import type { System } from '../../system/system.ts';
import type { Scope } from '../../language/vars/scope.ts';
import type { Variables } from '../../language/vars/term.ts';
import { printProblems } from '../diagnostics.ts';
import { secretVariables } from '../input/connection-secrets.ts';
import { type Input, loadInput } from '../input/load.ts';
import type { InputOptions, OutputOptions } from '../option-values.ts';
import { noInventory, problem, unknownHost } from '../problem.ts';
import { explain, type Explained, explainedJson, explainedText } from './explained.ts';
import { findSetting, type PlaySetting } from './play-setting.ts';

/** The information about a variable that only a run can determine. */
export interface KnownInRun {
  readonly name: string;
  /** True if the variable has a value before the run, which the run may replace. */
  readonly isDefined: boolean;
  readonly isFact: boolean;
  readonly places: readonly SetByRun[];
}

/** Returns the places that set a variable during a run. Returns undefined if a run adds nothing to the known value. */
export function knownInRun(name: string, scope: Scope, setting: PlaySetting | undefined): KnownInRun | undefined {
  const places = setting?.setByRun(name) ?? [];
  const isDefined = scope.explain(name).length > 0;
  const isFact = !isDefined && wouldBeFact(name);
  const isSet = places.some((one) => !one.perhaps);
  if (!isSet && !isFact && (isDefined || places.length === 0)) return undefined;
  return { name, isDefined, isFact, places };
}

export function inRunText({ name, isDefined, isFact, places }: KnownInRun): readonly string[] {
  const isSet = places.some((one) => !one.perhaps);
  const head = isDefined
    ? '  a run sets it again:'
    : isFact && !isSet
      ? `${name}: a fact, which only the host knows; "hlb facts" asks it`
      : isSet
        ? `${name}: known only while a play runs`
        : `${name}: nothing that is known before a run defines it; these may:`;
  const lines = places.map((one) => `  ${one.perhaps ? 'perhaps ' : ''}${one.how}, ${placeText(one.at)}`);
  return [head, ...lines];
}

export function inRunJson({ isFact, places }: KnownInRun): JsonObject {
  return {
    ...(isFact ? { fact: true } : {}),
    whileRunning: places.map(({ how, at, perhaps }) => ({ how, perhaps, place: { ...placeJson(at) } })),
  };
}

/**
 * Creates the scope of a host before any play: the inventory, variable files beside it and beside playbooks, and `-e`.
 * With a place in a playbook, adds the variables defined there. As in Ansible, `hostvars` contains only the former.
 */
function hostScope(
  { inventory, extraVars: extra, loadOptions }: Input,
  host: string,
  system: System,
  at?: PlaySetting,
): Scope {
  const around: Surroundings = {
    extra,
    workingDirectory: resolve('.'),
    answer: (request) => answer(request, system.env),
    now: () => system.clock.now(),
    random: system.random,
  };
  const none: Variables = new Map();
  const model = createModelVariables(around);
  const ofSettings = answersBeforeRun(loadOptions);
  return inventoryScope(inventory, host, around, {
    layers: inOrder({
      roles: at?.play.roles ?? [],
      role: at?.task?.role,
      inventory: hostLayers(inventory, host, at?.play.baseDir),
      facts: none,
      play: at?.play ?? { vars: none },
      files: at?.files ?? [],
      own: at?.task?.keywords.vars ?? [],
      includeVars: none,
      setFacts: none,
      extra,
    }),
    magic: (name) =>
      model(name, { inventory, host, answer: (request) => ofSettings(request) ?? around.answer(request) }),
  });
}

/** Answers lookups of environment variables. Files and commands depend on a running play. */
function answer(request: Request, env: NodeJS.ProcessEnv): Answer {
  if (request.kind === 'env') return { kind: 'text', text: env[request.name] ?? '' };
  return { kind: 'error', message: 'A lookup of a file or command is answered only while a play runs' };
}

export interface VarsOptions extends InputOptions, OutputOptions {
  /** Playbooks whose variables are included, with the group_vars and host_vars beside them. */
  readonly playbook?: readonly string[];
  /** The name of a task in the playbooks. */
  readonly task?: string;
  readonly json?: true;
  readonly showSecrets?: true;
}

/** Runs `hlb vars HOST [NAME]`. Writes diagnostics to stderr, so that stdout contains only JSON with `--json`. */
export async function showVars(
  host: string,
  name: string | undefined,
  options: VarsOptions,
  system: System,
): Promise<number> {
  const input = await loadInput(options.playbook ?? [], options, system);
  const { inventory, redactor } = input;
  const at = options.playbook === undefined ? undefined : findSetting(input, host, options.task);
  const scope = hostScope(input, host, system, at?.setting);
  const inRun = name === undefined ? undefined : knownInRun(name, scope, at?.setting);
  const missing = !inventory.hosts.has(host)
    ? [input.hasInventory ? unknownHost(host, inventory.hosts.keys()) : noInventory()]
    : inRun === undefined
      ? unknownName(name, host, scope)
      : [];
  const diagnostics = [...input.inventoryDiagnostics, ...(at?.diagnostics ?? []), ...missing];
  printProblems(diagnostics, system, { ...options, redactor });
  if (hasErrors(diagnostics)) return exitCodes.badInput;
  const names = name === undefined ? declared(scope) : [name];
  const all = names.flatMap((one) => explain(one, scope) ?? []);
  for (const secret of all.flatMap(secretsIn)) redactor.register(secret);
  const lines = [...all.flatMap(explainedText), ...(inRun === undefined ? [] : inRunText(inRun))];
  const text = options.json === true ? asJson(all, inRun) : lines.map((line) => `${line}\n`).join('');
  system.out.write(options.showSecrets === true ? text : redactor.text(text));
  return exitCodes.ok;
}

/**
 * Returns the variables that a user has defined. Omits magic variables, since they are many and the same for all hosts.
 */
function declared(scope: Scope): readonly string[] {
  return [...scope.names()].filter((name) => !isInternal(name) && scope.explain(name)[0]?.level !== 'magic').sort();
}

function unknownName(name: string | undefined, host: string, scope: Scope): readonly Diagnostic[] {
  if (name === undefined || scope.explain(name).length > 0) return [];
  const help = didYouMean(name, [...scope.names()]) ?? 'Plays, roles and tasks may define it while they run';
  return [problem('cli/unknown-variable', `Nothing in the inventory defines "${name}" for "${host}"`, help)];
}

/** Returns the passwords among the connection variables, to redact them even if they are not encrypted. */
function secretsIn({ name, value, from, shadows }: Explained): readonly string[] {
  if (!secretVariables.includes(name)) return [];
  return [value, from.written, ...shadows.map((one) => one.written)].filter((one) => typeof one === 'string');
}

function asJson(all: readonly Explained[], inRun: KnownInRun | undefined): string {
  const known = new Map(all.map((one) => [one.name, explainedJson(one)]));
  if (inRun !== undefined) known.set(inRun.name, { ...known.get(inRun.name), ...inRunJson(inRun) });
  const json = Object.fromEntries(known);
  return `${JSON.stringify(json, null, 2)}\n`;
}

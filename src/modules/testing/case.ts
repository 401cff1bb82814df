import { createHash } from 'node:crypto';
import { z } from 'zod';
import { isJsonObject, type JsonObject, jsonFields } from '../../core/value.ts';
import type { Change, ChangeOutcome } from '../../host/change.ts';
import type { Known } from '../../host/facts.ts';
import { keyOf } from '../../host/key.ts';
import type { Observation } from '../../host/observation.ts';
import { canonicalArguments } from '../contract/arguments.ts';
import type { Context, Module, Plan, Seen, Stage } from '../contract/define.ts';
import type { Inputs, Need, NeedTable } from '../contract/need.ts';
import { seenIn } from '../contract/seen.ts';
import { answer, isPart, type KnownFact } from './facts.ts';
import { inputSchemas } from './input-schemas.ts';

const Facts = z.array(
  z.strictObject({ ask: z.record(z.string(), z.unknown()), fact: z.record(z.string(), z.unknown()).default({}) }),
);
const Records = z.array(z.record(z.string(), z.unknown()));

const ran = {
  code: z.int().default(0),
  stdout: z.string().default(''),
  stderr: z.string().default(''),
  durationMs: z.number().default(10),
};
/** The outcome of a change. Default: done, without output. */
const Outcome: z.ZodType<ChangeOutcome> = z.union([
  z.strictObject({
    status: z.literal('done').default('done'),
    ...ran,
    noop: z.boolean().exactOptional(),
    backup: z.string().exactOptional(),
  }),
  z.strictObject({
    status: z.literal('failed'),
    ...ran,
    reason: z.enum(['exit-code', 'timeout', 'verify', 'validate', 'not-started', 'no-directory']),
  }),
  z.strictObject({ status: z.literal('stale'), message: z.string() }),
  z.strictObject({ status: z.literal('skipped') }),
]);

/** A stage that is planned after the changes before it were made. */
const Later = z.strictObject({
  host: Facts.default([]),
  changes: Records.default([]),
  why: z.string().optional(),
  refuse: z.string().optional(),
});

/** A test case of a module as data: the parameters, the facts of the host and the expected result. */
export const Case = z.strictObject({
  /** The reason for the expected result. Required in a case without changes. */
  why: z.string().optional(),
  params: z.json(),
  now: z.number().default(1_700_000_000),
  check: z.boolean().default(false),
  verbosity: z.number().default(0),
  host: Facts.default([]),
  inputs: z
    .array(z.strictObject({ need: z.record(z.string(), z.unknown()), input: z.record(z.string(), z.unknown()) }))
    .default([]),
  /** The expected number of observation rounds. Default: 1. */
  rounds: z.int().default(1),
  changes: Records.default([]),
  effects: Records.optional(),
  unknown: z.string().optional(),
  skip: z.boolean().optional(),
  /** The stages that follow after the changes were made. */
  later: z.array(Later).default([]),
  disrupts: z.array(z.string()).optional(),
  done: z.array(Outcome).default([]),
  result: z.record(z.string(), z.unknown()).optional(),
  /** A part of the expected reason for a refusal. */
  refuse: z.string().optional(),
  /** A part of the expected message about invalid parameters. */
  invalid: z.string().optional(),
});
export type Case = z.output<typeof Case>;

/** Collects facts as the engine does, until the module asks for nothing new. Returns the number of rounds. */
function observeAll(
  observe: (seen: Seen) => readonly Observation[],
  facts: Map<string, Known>,
  host: readonly KnownFact[],
): number {
  for (let rounds = 0; rounds < 5; rounds++) {
    const missing = observe(seenIn(facts)).filter((one) => !facts.has(keyOf(one)));
    if (missing.length === 0) return rounds;
    for (const one of missing) facts.set(keyOf(one), { observation: one, fact: answer(one, host) });
  }
  throw new Error('The module asks in more than four rounds');
}

function inputsOf(one: Case): Inputs {
  return <const N extends Need>(need: N): NeedTable[N['kind']] => {
    const known = one.inputs.find((entry) => isPart(entry.need, need));
    if (known === undefined) throw new Error(`The case has no input for ${JSON.stringify(need)}`);
    const kind: N['kind'] = need.kind;
    const read = inputSchemas[kind].safeParse(completeInput(kind, known.input));
    if (read.success) return read.data;
    throw new Error(`No input of the kind "${kind}" is so: ${z.prettifyError(read.error)}`);
  };
}

const path = '/controller/file';

/** Fills in the defaults of an input: an empty folder for a tree, and mode 0644 for a file. */
function completeInput(kind: Need['kind'], input: Record<string, unknown>): Record<string, unknown> {
  if (kind === 'vars') return { path, ...input };
  if (kind !== 'tree') return completeFile(input);
  const files = Records.parse(input['files'] ?? []);
  const directories = Records.parse(input['directories'] ?? []);
  const links = Records.parse(input['links'] ?? []);
  return {
    path,
    isDirectory: true,
    ...withOrigin(input),
    mode: typeof input['mode'] === 'string' ? modeOf(input) : 0o755,
    files: files.map((one) => completeFile(withOrigin(one))),
    directories: directories.map((one) => ({ ...withOrigin(one), mode: modeOf(one) })),
    links: links.map(withOrigin),
  };
}

const usualOrigin = { mtime: 1_700_000_000, uid: 0, gid: 0, owner: 'root', group: 'root' };

function withOrigin(given: Record<string, unknown>): Record<string, unknown> {
  const { origin } = given;
  return { ...given, origin: typeof origin === 'object' ? { ...usualOrigin, ...origin } : usualOrigin };
}

/** Replaces the string in `content` by the bytes and their hashes. */
function completeFile(input: Record<string, unknown>): Record<string, unknown> {
  const { content, ...given } = input;
  const data = new TextEncoder().encode(typeof content === 'string' ? content : '');
  const hash = (name: string): string => createHash(name).update(data).digest('hex');
  const made = {
    content: { kind: 'bytes', bytes: data, sha256: hash('sha256') },
    sha1: hash('sha1'),
    md5: hash('md5'),
  };
  return { path, ...given, mode: modeOf(input), ...made };
}

function modeOf({ mode }: Record<string, unknown>): number {
  return typeof mode === 'string' ? Number.parseInt(mode, 8) : 0o644;
}

/**
 * Converts a change to the form used in cases: contents as strings, modes as octal strings, and no fields with default
 * values.
 */
export function shownChange(change: Change): Record<string, unknown> {
  const shown = Object.entries(change).flatMap(([key, value]): [string, unknown][] => {
    if (value === undefined || value === false || (key === 'recursive' && change.kind === 'remove')) return [];
    if (key === 'env' && Object.keys(value).length === 0) return [];
    if (key === 'mode') return [[key, Number(value).toString(8).padStart(4, '0')]];
    if (key === 'content' && change.kind === 'write-file') {
      const { content } = change;
      return [[key, content.kind === 'bytes' ? new TextDecoder().decode(content.bytes) : content.localPath]];
    }
    if (key === 'command' && change.kind === 'run') {
      const { command } = change;
      if ('argv' in command) return [['argv', command.argv]];
      return [
        ['shell', command.shell],
        ...(command.executable === undefined ? [] : [['executable', command.executable] as [string, unknown]]),
      ];
    }
    if (key === 'guard' || key === 'predicts' || key === 'script') return [];
    if (change.kind === 'transaction' && Array.isArray(value)) return [[key, value.map(shownChange)]];
    return [[key, value]];
  });
  return Object.fromEntries(shown);
}

export interface Came {
  readonly invalid?: string;
  readonly rounds?: number;
  readonly plan?: Plan;
  readonly changes?: readonly Record<string, unknown>[];
  readonly later?: readonly { readonly changes: readonly Record<string, unknown>[]; readonly plan: Plan }[];
  readonly disrupts?: readonly string[];
  readonly result?: JsonObject;
}

/** Runs a case through a module as the engine would. */
export function runCase(module: Module, one: Case): Came {
  const given = one.params;
  const parsed = module.params.safeParse(isJsonObject(given) ? canonicalArguments(module, given) : given);
  if (!parsed.success) {
    return { invalid: parsed.error.issues.map((issue) => `${issue.path.join('.')}: ${issue.message}`).join('; ') };
  }
  const params: unknown = parsed.data;
  const context: Context = {
    host: 'node1',
    check: one.check,
    diff: false,
    verbosity: one.verbosity,
    now: one.now,
  };
  const inputs = inputsOf(one);
  const facts = new Map<string, Known>();
  const rounds = observeAll((seen) => module.observe(params, seen, inputs, context), facts, one.host);
  const plan = module.plan(params, seenIn(facts), inputs, context);
  if (plan.kind === 'refuse') return { rounds, plan };
  const later: { changes: readonly Record<string, unknown>[]; plan: Plan }[] = [];
  let stage: Stage | undefined = plan.then;
  for (const expected of one.later) {
    if (stage === undefined) break;
    const current: Stage = stage;
    const after = new Map(expected.host.length > 0 ? [] : facts);
    observeAll((seen) => current.observe(seen), after, [...expected.host, ...one.host]);
    for (const [key, fact] of after) facts.set(key, fact);
    const next = current.plan(seenIn(facts), { now: one.now, outcomes: later.length === 0 ? one.done : [] });
    later.push({ plan: next, changes: next.kind === 'plan' ? next.changes.map(shownChange) : [] });
    stage = next.kind === 'plan' ? next.then : undefined;
  }
  if (stage !== undefined && !one.check) throw new Error('The plan has a stage more than the case');
  const result = jsonFields(module.result(params, seenIn(facts), plan, one.done, inputs, context));
  return {
    rounds,
    plan,
    changes: plan.changes.map(shownChange),
    later,
    disrupts: module.disrupts?.(params, plan, seenIn(facts), context) ?? ['nothing'],
    result,
  };
}

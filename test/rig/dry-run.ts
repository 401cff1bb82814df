import { join, resolve } from 'node:path';
import { z } from 'zod';
import { shippedFolder } from '../../src/cli/shipped-playbooks.ts';
import { exitCodes } from '../../src/core/exit-codes.ts';
import { jsonOf } from '../../src/core/json-of.ts';
import type { System } from '../../src/system/system.ts';
import type { Ran } from './hlb.ts';
import { ranHere } from './hlb-here.ts';

/** Returns the arguments of hlb for a shipped playbook with its options. */
export const playOf = ([playbook = '', ...options]: readonly string[], inventory: string): readonly string[] => [
  'play',
  resolve(shippedFolder, playbook),
  '-i',
  inventory,
  '--yes',
  ...options,
];

export const dryRunOf = (command: readonly string[], inventory: string): readonly string[] => [
  ...playOf(command, inventory),
  '--check',
  '--json',
];

const Line = z.looseObject({ type: z.string(), name: z.unknown().optional(), message: z.unknown().optional() });
const Plan = z.object({
  visits: z.array(z.object({ host: z.string() })),
  findings: z.array(z.looseObject({ kind: z.string() })),
});

const typeOf = (line: string): string | undefined => Line.safeParse(jsonOf(line)).data?.type;
export const isPlanLine = (line: string): boolean => typeOf(line) === 'operation-plan';

export interface DryRun {
  /** Whether there is a plan, and neither it nor the gate has refused. */
  readonly isAdmitted: boolean;
  /** The visited hosts, sorted; undefined without a plan. */
  readonly visits: readonly string[] | undefined;
  /** The names of the tasks that started before the plan. */
  readonly tasksBefore: readonly unknown[];
  /** The plan, the warnings and the errors, for the message of a failed test. */
  readonly text: string;
}

/** Reads the output of a command with `--check --json`. */
export function outcomeOf({ code, stdout, stderr }: Ran): DryRun {
  const events = stdout.split('\n').flatMap((line) => Line.safeParse(jsonOf(line)).data ?? []);
  const at = events.findIndex(({ type }) => type === 'operation-plan');
  const plan = at < 0 ? undefined : Plan.parse(events[at]);
  const said = events.filter(({ type }, index) => type === 'warning' || index === at);
  return {
    isAdmitted: code !== exitCodes.refused && plan?.findings.every(({ kind }) => kind !== 'refused') === true,
    visits: plan && [...new Set(plan.visits.map(({ host }) => host))].sort(),
    tasksBefore: events.slice(0, Math.max(at, 0)).flatMap(({ type, name }) => (type === 'task-start' ? [name] : [])),
    text: [`exit code ${code}`, ...said.map((one) => JSON.stringify(one)), stderr].join('\n'),
  };
}

/**
 * Makes a dry run in this process, in the folder of a project. Ctrl-C ends it at the first play after the plan, when the gate
 * has had its last chance to refuse.
 */
export async function dryRunHere(
  project: string,
  command: readonly string[],
  replaced: Partial<System>,
  env: Readonly<Record<string, string>> = {},
  onEnd?: () => void,
): Promise<DryRun> {
  let stdout = '';
  let hasPlan = false;
  let interrupt: (() => void) | undefined;
  const write = (text: string | Uint8Array): void => {
    stdout += String(text);
    hasPlan ||= isPlanLine(String(text));
    if (!hasPlan || typeOf(String(text)) !== 'play-start') return;
    if (interrupt !== undefined) onEnd?.();
    interrupt?.();
    interrupt = undefined;
  };
  const { code, err } = await ranHere(project, dryRunOf(command, join(project, 'inventory.yml')), env, {
    ...replaced,
    out: { write, isTerminal: false, color: false },
    onSignal: (_, handler) => (interrupt = handler),
  });
  return outcomeOf({ code, stdout, stderr: err });
}

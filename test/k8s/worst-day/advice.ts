import { expect } from 'vitest';
import { z } from 'zod';
import { wordsOf } from '../../../src/language/python/shell-words.ts';
import { hlb } from '../operator.ts';

const Work = z.array(
  z.object({
    kind: z.string(),
    command: z.string().nullable(),
    hosts: z.array(z.object({ host: z.string(), reason: z.string() })),
  }),
);
export type Work = z.output<typeof Work>;

/** Returns what is broken, or else what is due. */
export async function planned(): Promise<Work> {
  const { code, stdout, stderr } = await hlb(['plan', '--json']);
  expect([0, 3], stdout + stderr).toContain(code);
  const { due } = z.object({ due: Work }).parse(JSON.parse(stdout));
  const broken = due.filter(({ kind }) => kind === 'broken');
  return broken.length > 0 ? broken : due;
}

export async function status(): Promise<{ readonly works: boolean; readonly broken: Work }> {
  const { code, stdout } = await hlb(['status', '--json']);
  return { works: code === 0, ...z.object({ broken: Work }).parse(JSON.parse(stdout)) };
}

export const linesOf = (work: Work): readonly string[] =>
  work.flatMap(({ hosts }) => hosts.map(({ host, reason: text }) => `${host}: ${text}`));
export const commandsOf = (work: Work): readonly (string | null)[] => work.map(({ command }) => command);

/**
 * Expects that `hlb plan` and `hlb status` both list exactly these causes, each as "host: reason", with the same commands.
 * A wrong diagnosis fails the test without ending it, so that the repair still leaves a cluster for the next one.
 */
export async function expectCauses(causes: readonly RegExp[]): Promise<Work> {
  const [work, seen] = await Promise.all([planned(), status()]);
  const lines = causes.map((cause): unknown => expect.stringMatching(cause));
  expect.soft(linesOf(work), 'hlb plan').toEqual(lines);
  expect.soft(linesOf(seen.broken), 'hlb status').toEqual(lines);
  expect.soft([seen.works, commandsOf(seen.broken)], 'hlb status').toEqual([false, commandsOf(work)]);
  return work;
}

/** Types a command that hlb has printed, confirms it, and expects that it succeeds. */
export async function runAdvised(command: string, more: readonly string[] = []): Promise<void> {
  const words = wordsOf(command);
  if (!words.ok) throw new Error(`A shell cannot read ${command}: ${words.error}`);
  const { code, stdout, stderr } = await hlb([...words.value.slice(1), '--yes', ...more]);
  expect(code, `${command}\n${stdout}${stderr}`).toBe(0);
}

/** `refusals` are arguments of `hlb play`, each with the reason for which hlb must refuse them. */
export async function expectRefusals(refusals: Readonly<Record<string, RegExp>> = {}): Promise<void> {
  for (const [args, why] of Object.entries(refusals)) {
    const { code, stdout, stderr } = await hlb(['play', '--yes', ...args.split(' ')]);
    expect.soft(stdout + stderr, args).toMatch(why);
    expect.soft(code, args).not.toBe(0);
  }
}

import { createHmac, randomBytes } from 'node:crypto';
import { z } from 'zod';
import { textOf } from '../../core/bytes.ts';
import type { Redactor } from '../../core/redact.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { hostShell } from '../../engine/connection/open-shell.ts';
import type { RunContext } from '../../engine/context.ts';
import { openPlay } from '../../engine/play/open-play.ts';
import { planSecretStep } from '../../host/plan-secret.ts';
import { changedInputs } from '../runs/inputs.ts';

/**
 * The inputs of a saved plan. They may be secrets, so their digests are keyed: the key comes from a secret that stays on
 * `host`, which the job that plans and the job that applies both reach.
 */
const BoundInputs = z.object({ host: z.string(), salt: z.string(), digests: z.record(z.string(), z.string()) });
export type BoundInputs = z.output<typeof BoundInputs>;

export const SavedPlan = z.object({ id: z.string(), inputs: BoundInputs });
export type SavedPlan = z.output<typeof SavedPlan>;

/** Computes the digests of inputs, with the host and the salt of a saved plan if there is one to compare with. */
export async function bindInputs(
  inputs: ReadonlyMap<string, string>,
  run: RunContext,
  saved: BoundInputs | undefined,
): Promise<Result<BoundInputs, string>> {
  const found = await findSecret(run, saved?.host);
  if (!found.ok) return found;
  const { host, secret } = found.value;
  const salt = saved?.salt ?? randomBytes(16).toString('hex');
  const digests = [...inputs].map(([name, content]) => {
    const digest = createHmac('sha256', secret).update(JSON.stringify([salt, name, content]));
    return [name, digest.digest('hex')] as const;
  });
  return ok({ host, salt, digests: Object.fromEntries(digests.toSorted(([one], [other]) => (one < other ? -1 : 1))) });
}

/** Asks the hosts of the first play in turn, or only the host `wanted`. */
async function findSecret(
  run: RunContext,
  wanted: string | undefined,
): Promise<Result<{ readonly host: string; readonly secret: string }, string>> {
  const [play] = run.options.playbooks.flatMap(({ plays }) => plays);
  const opened = play && (await openPlay(run, play));
  const context = opened?.ok === true ? opened.value?.context : undefined;
  let problem = wanted === undefined ? 'the plan has no host' : `"${wanted}" is no host of this cluster`;
  for (const host of context?.hosts ?? []) {
    if (context === undefined || host.name !== (wanted ?? host.name)) continue;
    const session = await hostShell(host, { play: context, hosts: [host], size: 1 }).session();
    const results = session.ok ? await session.value.run([planSecretStep], { signal: run.options.signal }) : session;
    const [result] = results.ok ? results.value : [];
    const secret = result?.status === 'done' ? textOf(result.stdout).trim() : '';
    if (/^[\da-f]{64}$/.test(secret)) return ok({ host: host.name, secret });
    problem = results.ok ? `${host.name} cannot write to /var/lib/hlb or ~/.hlb` : results.error.message;
  }
  return err(`Cannot get the key that protects the secrets of a saved plan: ${problem}`);
}

/** Lists what differs between a saved plan and the present one. */
export function changesSince(saved: SavedPlan, id: string, inputs: BoundInputs | undefined): readonly string[] {
  return [
    ...(saved.id === id ? [] : ['the pending work']),
    ...changedInputs(saved.inputs.digests, inputs?.digests ?? {}),
  ];
}

/** Redacts the JSON of a plan, and adds what is compared. That is not redacted: a digest may contain a short secret by chance. */
export function savedText(
  json: string,
  {
    id,
    inputs,
    redactor,
  }: { readonly id: string; readonly inputs: BoundInputs | undefined; readonly redactor: Redactor },
): string {
  const shown = z.looseObject({}).parse(redactor.json(JSON.parse(json)));
  return `${JSON.stringify({ ...shown, id, inputs }, null, 2)}\n`;
}

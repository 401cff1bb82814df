import { z } from 'zod';
import { command } from '../../../host/ask.ts';
import { parseGoJson } from '../../../host/go-json.ts';
import type { CommandFact } from '../../../host/observation.ts';
import { type Answer, answered, unanswered } from '../../model/snapshot.ts';
import { complaintOf } from '../../objects/kubectl.ts';

const Certificate = z.looseObject({
  name: z.string(),
  expirationDate: z.string().optional(),
  externallyManaged: z.boolean().default(false),
  caName: z.string().default(''),
  missing: z.boolean().default(false),
});
export type Certificate = z.output<typeof Certificate>;
const Expiration = z.looseObject({
  certificates: z.array(Certificate).min(1),
  certificateAuthorities: z.array(Certificate),
});
export type Expiration = z.output<typeof Expiration>;

export const expirationWords = ['kubeadm', 'certs', 'check-expiration', '-o', 'json'];
export const expirationQuery = command(expirationWords, { timeoutMs: 60_000, answers: 'any' });

/** kubeadm waits ten seconds or more for an API that is down, and then takes the defaults that it takes here at once. */
export const offlineExpirationQuery = command([...expirationWords, '--kubeconfig=/dev/null'], {
  timeoutMs: 60_000,
  answers: 'any',
});

/** Parses kubeadm's JSON, which may follow other output. */
export function expirationIn(stdout: string): Expiration | undefined {
  const begin = `\n${stdout}`.lastIndexOf('\n{');
  return Expiration.safeParse(parseGoJson(stdout.slice(Math.max(begin, 0)))).data;
}

export function expirationOf(fact: CommandFact): Answer<Expiration> {
  const found = fact.code === 0 ? expirationIn(fact.stdout) : undefined;
  if (found !== undefined) return answered(found);
  const why = fact.code === 0 ? 'it printed no JSON with certificates' : complaintOf(fact);
  return unanswered(`kubeadm did not report when the certificates expire: ${why}`);
}

export const daysLeft = (one: Certificate, now: number): number =>
  Math.floor((Date.parse(one.expirationDate ?? '') / 1000 - now) / 86_400);

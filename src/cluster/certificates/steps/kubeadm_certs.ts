import { z } from 'zod';
import { quote } from '../../../host/quote.ts';
import { runShell } from '../../../modules/contract/change.ts';
import type { Plan } from '../../../modules/contract/define.ts';
import { bool, int, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import {
  type Certificate,
  daysLeft,
  type Expiration,
  expirationIn,
  expirationOf,
  expirationQuery,
  expirationWords,
} from '../host/certificates.ts';
import { defineStep } from '../../model/step.ts';

const params = z.strictObject({
  renew_within: withDefault(int({ min: 0 }), 0, 'Renew the certificates that expire within this number of days'),
  force: withDefault(bool(), false, 'Renew the certificates regardless of when they expire'),
});
type Params = z.output<typeof params>;

const dayOf = (one: Certificate): string => one.expirationDate?.slice(0, 10) ?? 'an unknown day';

const isDue = (p: Params, one: Certificate, now: number): boolean =>
  !one.missing && (p.force || daysLeft(one, now) <= p.renew_within);

function planFor(p: Params, found: Expiration, now: number): Plan {
  const all = found.certificates.filter((one) => isDue(p, one, now));
  const due = all.filter((one) => !one.externallyManaged);
  const warnings = all
    .filter((one) => one.externallyManaged)
    .map(
      (one) => `${one.name} expires on ${dayOf(one)}, and kubeadm cannot renew it: its CA's key is not on this host`,
    );
  if (due.length === 0) return plan([], { why: 'no certificate has to be renewed', warnings });
  const authorities = found.certificateAuthorities.filter((ca) => due.some((one) => one.caName === ca.name));
  const expired = authorities.find((ca) => daysLeft(ca, now) < 0);
  if (expired !== undefined) {
    return refuse(`The certificate authority "${expired.name}" has expired on ${dayOf(expired)}`, {
      help: 'What it signs is not valid: replace the authority first, see https://kubernetes.io/docs/tasks/tls/manual-rotation-of-ca-certificates/',
    });
  }
  const ending = authorities
    .filter((ca) => daysLeft(ca, now) < 365)
    .map((ca) => `The certificate authority "${ca.name}" expires on ${dayOf(ca)}, and with it all that it has signed`);
  const names = due.map((one) => one.name);
  // Each call of kubeadm waits more than ten seconds for an API that is down, as it is after an expiry.
  const calls = found.certificates.every((one) => one.missing || due.includes(one)) ? ['all'] : names;
  const each = `for n in ${calls.map(quote).join(' ')}; do kubeadm certs renew "$n" || exit; done`;
  return plan(
    [
      runShell(`${each}\n${expirationWords.join(' ')}`, {
        summary: `renew ${names.join(', ')}`,
        detach: true,
        timeoutMs: calls.length * 120_000,
        touches: ['file:/etc/kubernetes'],
      }),
    ],
    { warnings: [...warnings, ...ending] },
  );
}

/** Disrupts nothing: the API server and etcd reload their certificates themselves. */
export default defineStep({
  name: 'kubeadm_certs',
  summary: 'Renews the certificates of a control plane that expire soon; restarts nothing',
  params,
  returns: z.object({ renewed: z.array(z.string()).meta({ description: 'Names of the renewed certificates' }) }),
  convergence: (p) => (p.force ? 'always' : 'converges'),
  observe: () => [expirationQuery],
  plan: (p, seen, _inputs, context) => {
    const found = expirationOf(seen(expirationQuery));
    if (found.answered) return planFor(p, found.value, context.now);
    return refuse(found.reason, { help: 'Run this on a control plane, with kubeadm 1.30 or later' });
  },
  result: (p, seen, _plan, done, _inputs, context) => {
    const before = expirationIn(seen(expirationQuery).stdout);
    if (before === undefined) return {};
    const [only] = done;
    const now = only?.status === 'done' ? expirationIn(only.stdout) : undefined;
    const due = before.certificates.filter((one) => !one.externallyManaged && isDue(p, one, context.now));
    const isRenewed = ({ name, expirationDate }: Certificate): boolean =>
      now?.certificates.some((one) => one.name === name && one.expirationDate !== expirationDate) ?? false;
    const renewed = due.filter(isRenewed).map((one) => one.name);
    const stale = only?.status === 'done' ? due.filter((one) => !isRenewed(one)).map((one) => one.name) : [];
    return {
      renewed,
      ...(stale.length === 0
        ? {}
        : { failed: true, msg: `kubeadm says that it is done, but ${stale.join(', ')} did not change` }),
    };
  },
});

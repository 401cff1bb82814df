import { z } from 'zod';
import { type Answer, answered, type EtcdStorage, unanswered } from '../../model/snapshot.ts';
import { hostOf } from '../../../core/address.ts';
import { etcdctlComplaint, etcdctlFunction } from '../../control-plane/host/etcdctl.ts';
import { command } from '../../../host/ask.ts';
import { parseGoJson } from '../../../host/go-json.ts';
import type { CommandFact } from '../../../host/observation.ts';
import { flagIn, manifestQueryOf } from '../../control-plane/host/control-plane.ts';

/** Before 3.6, etcd does not report its quota. If a member is down, etcdctl fails after it has printed the others. */
export const storageQuery = command(
  [
    '/bin/sh',
    '-c',
    `${etcdctlFunction()}\ngrep -e --quota-backend-bytes= ${manifestQueryOf('etcd').path}\ne endpoint status --cluster -w json`,
  ],
  { timeoutMs: 30_000, answers: 'any' },
);

/** https://etcd.io/docs/v3.6/dev-guide/limit/ */
export const defaultQuota = 2 * 2 ** 30;

const Statuses = z
  .array(
    z.object({
      Endpoint: z.url(),
      Status: z.object({
        header: z.object({ revision: z.int(), cluster_id: z.number().optional() }),
        dbSize: z.int(),
        dbSizeInUse: z.int(),
        errors: z.array(z.string()).default([]),
      }),
    }),
  )
  .min(1);

export function storageOf({ stdout, stderr }: CommandFact): Answer<EtcdStorage> {
  const { data } = Statuses.safeParse(parseGoJson(/^\[.*/m.exec(stdout)?.[0] ?? ''));
  if (data === undefined) return unanswered(`etcd did not report its size: ${etcdctlComplaint(stderr)}`);
  const quota = Number(flagIn(stdout, 'quota-backend-bytes'));
  return answered({
    quota: quota > 0 ? quota : defaultQuota,
    revision: Math.min(...data.map(({ Status }) => Status.header.revision)),
    no_space: data.some(({ Status }) => Status.errors.some((error) => error.includes('NOSPACE'))),
    clusters: new Set(data.map(({ Status }) => Status.header.cluster_id)).size,
    members: data.map(({ Endpoint, Status }) => ({
      address: hostOf(new URL(Endpoint)),
      size: Status.dbSize,
      used: Status.dbSizeInUse,
    })),
  });
}

import { clusterFaults, type Fault } from './finding-codes.ts';
import type { Operation } from './operation.ts';
import type { Finding } from './rules/finding.ts';
import type { Judged } from './rules/plan.ts';

/** An operation with the hosts of `--limit`, which are undefined for all hosts. */
export interface Request {
  readonly operation: Operation;
  readonly hosts: ReadonlySet<string> | undefined;
}

/** Reports whether a list in the form of `despite` includes a code. */
export function covers(list: readonly string[], code = ''): boolean {
  const names = ['all', code, code.split('/')[0]];
  return names.some((name) => list.includes(`${name}`)) && !names.some((name) => list.includes(`!${name}`));
}

/** The guards judge these for each batch, and a run that was interrupted leaves them behind for the next one. */
const leftByStop: readonly Fault[] = ['api/unavailable', 'api/endpoint', 'node/not-ready'];

const isBroken = ({ kind }: Finding): boolean => kind === 'broken';

const repairs = ({ operation, hosts }: Request, { host, playbook, code }: Finding): boolean =>
  hosts?.has(host) !== false && (playbook === operation.name || covers(operation.repairs, code));

/** The faults of a host leave with it, unless it belongs to a different cluster, whose data the reset would delete. */
const removes = ({ operation, hosts }: Request, { host, code = '' }: Finding): boolean =>
  operation.removes !== undefined &&
  hosts?.has(host) === true &&
  ![...clusterFaults, 'host/other-cluster'].includes(code);

/**
 * Returns the faults that block an operation. The survey lists causes before their effects, so a repair waits only for the
 * faults before its own. The remedy of the first fault is therefore always admitted.
 */
export function blockingFaults(request: Request, findings: readonly Finding[]): readonly Finding[] {
  const { despite, stops } = request.operation;
  const tolerated = [...despite, ...(stops === undefined ? [] : leftByStop)];
  const broken = findings.filter(isBroken);
  const own = broken.findIndex((one) => repairs(request, one));
  return broken
    .slice(0, own === -1 ? undefined : own)
    .filter((one) => one.code === 'host/kubespray' || !(covers(tolerated, one.code) || removes(request, one)));
}

/** Returns the findings that show that an operation has not succeeded: its own work, and the faults that it has caused. */
export function unfinished(
  request: Request,
  before: Pick<Judged, 'findings' | 'working'>,
  after: readonly Finding[],
): readonly Finding[] {
  const keyOf = ({ host, code }: Finding): string => `${host} ${code}`;
  const known = new Set(before.findings.filter(isBroken).map(keyOf));
  return after.filter((one) => {
    if (removes(request, one)) return false;
    // With a "renew_within" beyond their lifetime, even new certificates are due.
    if (!isBroken(one)) return one.kind === 'due' && one.code !== 'certificates/expiring' && repairs(request, one);
    if (known.has(keyOf(one))) return repairs(request, one);
    // A fault hides the other faults of its host, and those of DNS and leaders, so these may be old.
    if (known.size > 0 && (!(one.host in before.working) || covers(['pods', 'api/no-leader'], one.code))) return false;
    // With "network_plugin: none", the operator installs the network afterwards.
    return one.code !== 'pods/no-network' || one.playbook !== undefined;
  });
}

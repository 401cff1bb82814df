import type { Fault } from './finding-codes.ts';
import type { Operation } from './operation.ts';
import type { Finding } from './rules/finding.ts';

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

const removes = ({ operation, hosts }: Request, { host }: Finding): boolean =>
  operation.removes !== undefined && hosts?.has(host) === true;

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
  before: readonly Finding[],
  after: readonly Finding[],
): readonly Finding[] {
  const keyOf = ({ host, code }: Finding): string => `${host} ${code}`;
  const known = new Set(before.filter(isBroken).map(keyOf));
  return after.filter((one) => {
    if (removes(request, one)) return false;
    // With a "renew_within" beyond their lifetime, even new certificates are due.
    if (!isBroken(one)) return one.kind === 'due' && one.code !== 'certificates/expiring' && repairs(request, one);
    // A fault hides its effects and other faults of its host, so one that appears now may be old.
    if (known.size > 0) return known.has(keyOf(one)) && repairs(request, one);
    // With "network_plugin: none", the operator installs the network afterwards.
    return one.code !== 'pods/no-network' || one.playbook !== undefined;
  });
}

import { getOrAdd } from '../../core/memo.ts';
import type { JsonObject } from '../../core/value.ts';
import type { Finding } from '../model/finding.ts';
import { inOrderOfWork } from './order.ts';

/** Work that the module `due` reported, with the hosts and reasons. */
export interface DueWork
  extends Omit<
    Finding,
    'host' | 'reason' | 'change' | 'repair' | 'vars' | 'code' | 'log' | 'has_failed' | 'diffs' | 'gets'
  > {
  /** The playbook that would be the remedy, and that is not advised because it has failed. */
  readonly failed?: string;
  readonly vars: JsonObject;
  readonly hosts: readonly Pick<Finding, 'host' | 'reason' | 'change' | 'code' | 'diffs' | 'gets'>[];
}

function withoutFailedRemedy({ has_failed: hasFailed, ...finding }: Finding): Finding & Pick<DueWork, 'failed'> {
  if (hasFailed !== true) return finding;
  const { playbook, limit: _limit, allow: _allow, vars: _vars, ...rest } = finding;
  if (playbook === undefined) return finding;
  const advice = `${playbook} has not repaired this. Correct the cause first, and only then run it again`;
  return { ...rest, advice, failed: playbook };
}

/** Groups the findings that have the same remedy. */
export function workOf(findings: readonly Finding[]): readonly DueWork[] {
  const groups = new Map<string, DueWork & { readonly hosts: DueWork['hosts'][number][] }>();
  for (const { host, reason, change, code, diffs, gets, repair: _, vars = {}, command, ...rest } of findings.map(
    withoutFailedRemedy,
  )) {
    const key = JSON.stringify([
      rest.kind,
      rest.playbook,
      command || '',
      rest.advice,
      rest.limit,
      rest.allow,
      vars,
      rest.keep,
    ]);
    const work = getOrAdd(groups, key, () => ({ ...rest, ...(command ? { command } : {}), vars, hosts: [] }));
    work.hosts.push({
      host,
      reason,
      ...(code === undefined ? {} : { code }),
      ...(change === undefined ? {} : { change }),
      ...(diffs === undefined ? {} : { diffs }),
      ...(gets === undefined ? {} : { gets }),
    });
  }
  return inOrderOfWork([...groups.values()]);
}

/** Returns what must be dealt with before any other work. In a broken cluster, a refusal may be only a consequence. */
export function blockingIn<Work extends DueWork>(work: readonly Work[]): readonly Work[] {
  const broken = work.filter(({ kind }) => kind === 'broken');
  return broken.length > 0 ? broken : work.filter(({ kind }) => kind === 'refused');
}

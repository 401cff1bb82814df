import { advised } from '../model/advised.ts';
import type { Finding, Work } from '../model/finding.ts';
import { allows } from '../model/finding-codes.ts';
import type { NodeView } from '../model/rule.ts';
import type { OpenOperation } from '../model/snapshot.ts';
import { withShutdown } from '../shutdown/rules.ts';

function finishing(open: Exclude<OpenOperation, { kind: 'shutdown' }>): Work {
  switch (open.kind) {
    case 'restore':
      return {
        code: 'etcd/no-quorum',
        playbook: 'etcd-restore.yml',
        vars: { snapshot: open.file },
        ...(!open.file.endsWith('.age') && { allow: 'backup/unverified' }),
        reason: `the restore of ${open.file} has not finished. It needs every control plane, so delete a dead one from the inventory`,
      };
    case 'recovery':
      return {
        code: 'etcd/no-quorum',
        playbook: 'recover-quorum.yml',
        ...(open.lost.length > 0 && { allow: `host/lost=${open.lost.join(',')}` }),
        reason: 'the recovery of etcd from its data has not finished',
      };
    case 'downgrade':
      return {
        kind: 'refused',
        command: advised`hlb upgrade ${open.version} --allow upgrade/downgrade`,
        reason: `the downgrade to ${open.version} has not finished`,
      };
  }
}

/** What a restore or a recovery leaves until its end. The usual remedies of these faults would start etcd on mixed data. */
const isLeftOpen = ({ code = '', host }: Finding, lost: readonly string[]): boolean =>
  /^(api|etcd|pods|node)\//.test(code) || lost.includes(host);

/** Puts an interrupted operation before the findings of the survey. */
export function withOpenOperations(
  controlPlanes: readonly Pick<NodeView, 'node' | 'state'>[],
  findings: readonly Finding[],
): readonly Finding[] {
  const open = controlPlanes.flatMap(({ node, state: { open_operation: record } }) =>
    record === undefined || record.kind === 'shutdown' ? [] : { host: node.name, record },
  );
  const first = open.map(({ host, record }): Finding => ({ host, kind: 'broken', ...finishing(record) }));
  const isAllowed = controlPlanes.every(({ node }) => allows(node, 'etcd/no-quorum'));
  if (isAllowed || !first.some(({ kind }) => kind === 'broken'))
    return [...first, ...withShutdown(controlPlanes, findings)];
  const lost = open.flatMap(({ record }) => (record.kind === 'recovery' ? record.lost : []));
  return [...first, ...findings.filter((one) => !isLeftOpen(one, lost))];
}

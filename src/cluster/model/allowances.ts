import type { Finding } from './finding.ts';
import type { RuleCluster, RuleNode } from './rule.ts';

export type IsAllowed = (finding: Finding) => boolean;

/**
 * Returns the test for findings that `--allow` or the setting `allow` covers. A fault is allowed by its code, and an obstacle
 * only by its field `allow`. An obstacle of the whole cluster is allowed on any control plane.
 */
export function allowancesOf(
  cluster: Pick<RuleCluster, 'allowed'>,
  nodes: readonly Pick<RuleNode, 'name' | 'allow' | 'is_control_plane'>[],
): IsAllowed {
  const byHost = new Map(nodes.map(({ name, allow }) => [name, allow]));
  byHost.set(
    '',
    nodes.flatMap((node) => (node.is_control_plane ? node.allow : [])),
  );
  return ({ host, kind, code, allow }) => {
    const word = (kind === 'refused' ? allow : code) ?? '';
    return (byHost.get(host)?.includes(word) ?? cluster.allowed[word]?.includes(host)) === true;
  };
}

/** Turns each allowed finding into a warning, and leaves all others as they are. */
export const withAllowances = (findings: readonly Finding[], isAllowed: IsAllowed): readonly Finding[] =>
  findings.map((one) =>
    isAllowed(one) ? { host: one.host, kind: 'warning', reason: `${one.code} is allowed: ${one.reason}` } : one,
  );

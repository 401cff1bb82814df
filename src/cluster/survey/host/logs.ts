import { quote } from '../../../host/quote.ts';
import { type Probe, probe } from '../../../modules/lib/probe.ts';
import { fatalLine } from '../../control-plane/host/control-plane.ts';
import type { Finding } from '../../model/finding.ts';

type Log = NonNullable<Finding['log']>;

const exits = `${fatalLine}|level=fatal|^containerd: |service: Failed (to|at) `;

/** A running kubelet logs harmless errors all the time, so each fault has its own pattern. */
const patterns: Readonly<Record<Log, string>> = {
  containerd: exits,
  kubelet: exits,
  'node-status': '^E.*([Nn]ode status|ensure lease|update lease|register node)',
  'static-pods': '^E.*(Error syncing pod|[Mm]anifest|[Mm]ount).*(kube-apiserver|etcd)',
};

export const unitOf = (log: Log): string => (log === 'containerd' ? log : 'kubelet');

/** Prints the last matching error among the newest lines of a unit's log. */
export function lastErrorQuery(log: Log): Probe {
  const journal = `journalctl --unit=${unitOf(log)} --lines=300 --no-pager --output=cat`;
  return probe('/bin/sh', '-c', `${journal} | grep -E ${quote(patterns[log])} | tail -n 1`);
}

/** Leaves out the time and the place of a line of a log, and the stack of one that etcd has written as JSON. */
export function errorText(line: string): string {
  const fields = [...line.matchAll(/"(?:msg|error)":"((?:[^"\\]|\\.)*)"/g)].map(([, text]) => text);
  const plain = line.trim().replace(/^[EF]\d{4} .*?\] |^time="[^"]*" /, '');
  return (fields.length > 0 ? fields.join(': ') : plain).slice(0, 300);
}

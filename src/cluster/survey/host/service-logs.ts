import { err, ok, type Result } from '../../../core/result.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { type Probe, probe } from '../../../modules/lib/probe.ts';
import { defaultPlace } from '../../model/balancer-place.ts';
import { componentsIn } from '../../model/components.ts';
import type { ClusterModel, NodeModel } from '../../model/settings/model.ts';

// The ends of the logs of a host. They come from the journal and from files, so neither the API nor containerd must work.

export interface ServiceLog {
  readonly name: string;
  readonly query: Probe;
}

/** With this average, a log has all the lines that were asked for. */
const bytesPerLine = 512;

const mostLogBytes = (lines: number): number => Math.max(lines, 128) * bytesPerLine;

const ofUnit = (unit: string, lines: number): string =>
  `journalctl --unit=${unit} --lines=${lines} --no-pager --utc --output=short-iso-precise | sed '/^-- No entries --$/d'`;

/** kubelet keeps the file of the previous container too, which has the cause of a crash. Compressed files are older. */
const ofContainer = (name: string, lines: number): string =>
  `[ ! -e /var/log/pods ] || ls /var/log/pods >/dev/null
ls -dtr /var/log/pods/kube-system_*/${name}/*.log /var/log/pods/kube-system_*/${name}/*.log.*[0-9] 2>/dev/null |
while IFS= read -r file; do tail -n ${lines} "$file"; done`;

/** Lists the logs of the programs that the inventory gives a host. */
export function serviceLogs(cluster: ClusterModel, node: NodeModel, lines: number): readonly ServiceLog[] {
  const log = (name: string, ...scripts: readonly string[]): ServiceLog => ({
    name,
    query: probe('/bin/sh', '-c', `{ ${scripts.join('\n')}\n} | tail -n ${lines} | tail -c ${mostLogBytes(lines)}`),
  });
  const pods = [...componentsIn(cluster), ...(cluster.lb_placement === 'kube_vip' ? ['kube-vip'] : [])];
  const { container, unit } = defaultPlace;
  return [
    ...(node.is_node ? ['kubelet', 'containerd'].map((name) => log(name, ofUnit(name, lines))) : []),
    ...(node.is_control_plane ? pods.map((name) => log(name, ofContainer(name, lines))) : []),
    // Both placements, since a host may be between them.
    ...(node.runs_balancer ? [log('haproxy', ofUnit(unit, lines), ofContainer(container, lines))] : []),
  ];
}

/**
 * Keeps the whole lines within the limit, which a host may have ignored. Half a line could hold half a secret, which nothing
 * recognizes. For the same reason, this joins the parts into which containerd splits a long line.
 */
export function wholeLines(log: string, lines: number): string {
  const bytes = Buffer.from(log);
  const all = bytes.subarray(-mostLogBytes(lines)).toString().trimEnd().split('\n');
  const whole = all.slice(bytes.length < mostLogBytes(lines) ? 0 : 1).slice(-lines);
  const isContinued = (at: number): boolean => /^\S+ std(out|err) P /.test(whole[at - 1] ?? '');
  return whole
    .map((line, at) => (isContinued(at) ? line.replace(/^\S+ std(out|err) [PF] /, '') : `\n${line}`))
    .join('')
    .slice(1);
}

/** Returns the text of a log, or why there is none. */
export function logOf(seen: Seen, { query }: ServiceLog, lines: number): Result<string, string> {
  const answer = seen(query);
  if (!answer.answered) return err(answer.reason);
  const text = wholeLines(answer.fact.stdout, lines);
  return text === '' ? err(wholeLines(answer.fact.stderr, 1) || 'it is empty') : ok(text);
}

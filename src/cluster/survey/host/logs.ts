import { quote } from '../../../host/quote.ts';
import { type Probe, probe } from '../../../modules/lib/probe.ts';
import { fatalLine } from '../../control-plane/host/control-plane.ts';

/** Prints the last error among the newest lines of a unit's log. A program that exits prints its reason last. */
export function lastErrorQuery(unit: string): Probe {
  const errors = `${fatalLine}|^E[0-9]{4} |level=(error|fatal)|^containerd: |Failed (to|at) `;
  const script = `journalctl --unit=${unit} --lines=60 --since=-10min --no-pager --output=cat | grep -E ${quote(errors)} | tail -n 1`;
  return probe('/bin/sh', '-c', script);
}

/** Leaves out the time and the place of a line of a log, and the stack of one that etcd has written as JSON. */
export function errorText(line: string): string {
  const fields = [...line.matchAll(/"(?:msg|error)":"((?:[^"\\]|\\.)*)"/g)].map(([, text]) => text);
  const plain = line.trim().replace(/^[EF]\d{4} .*?\] |^time="[^"]*" /, '');
  return (fields.length > 0 ? fields.join(': ') : plain).slice(0, 300);
}

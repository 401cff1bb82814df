import { commandOf, type PreviewedWork } from './text.ts';

/** `given` are the operator's options, for the command. */
export function dueJson(one: PreviewedWork, given: string): object {
  const { playbook, vars, kind, hosts, keep, margin } = one;
  return {
    playbook: playbook ?? null,
    vars,
    kind,
    hosts,
    keep: keep ?? null,
    lowest: margin?.lowest ?? null,
    refused: margin?.refused ?? null,
    ...(margin?.impact && { impact: margin.impact }),
    command: commandOf(one, given) ?? null,
    ...(one.advice !== undefined && { advice: one.advice }),
  };
}

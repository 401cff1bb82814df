import { z } from 'zod';
import type { JsonObject } from '../../core/value.ts';
import type { ChangeOutcome } from '../../host/change.ts';
import type { CommandFact } from '../../host/observation.ts';
import type { Plan } from '../../modules/contract/define.ts';
import { outcomeFields, outputFields, outputReturns } from '../../modules/contract/output.ts';
import { complaintOf } from './kubectl.ts';

/** What a change of helm's list of repositories touches. */
export const helmRepositories = 'helm:repositories';

/** Says why helm gave no answer. */
export function helmComplaint(fact: CommandFact): string {
  if (fact.code === 127) return 'the host has no helm; install it, or set "binary_path"';
  if (fact.code === 0) return 'it printed something else';
  // helm's errors may have several lines, and follow its warnings.
  return /^Error: (.*)/ms.exec(fact.stderr)?.[1]?.trim().replaceAll(/\s+/g, ' ') ?? complaintOf(fact);
}

export const helmReturns = {
  command: z.string().meta({ description: 'The command of helm that makes the change; empty without a change' }),
  ...outputReturns,
};

/** Returns the command and the output of the change. The command is the last line of its script, after the prelude. */
export function helmFields(planned: Plan, done: readonly ChangeOutcome[]): JsonObject {
  const changes = planned.kind === 'plan' ? planned.changes : [];
  const at = changes.findIndex((one) => one.quiet !== true);
  const change = changes[at];
  const script = change?.kind === 'run' && 'shell' in change.command ? change.command.shell : '';
  return { command: /^helm .*/ms.exec(script)?.[0] ?? '', ...outputFields('', ''), ...outcomeFields(done[at]) };
}

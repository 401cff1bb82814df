import type { Play } from '../../project/playbook/tree.ts';
import type { RunContext } from '../context.ts';
import { isOut } from '../host-state.ts';

/**
 * Returns the index of the play after the one at `index`. After the last play of a playbook that has begun a step of an
 * upgrade, that is its first play again, unless a host has failed.
 */
export function nextPlay(run: RunContext, plays: readonly Play[], index: number): number {
  const { step } = run;
  const isOwn = (play: Play): boolean => play.at.source.path === step?.playbook;
  if (step === undefined || plays.findLastIndex(isOwn) !== index) return index + 1;
  if ([...run.states.values()].some(isOut)) return plays.length;
  run.finishedSteps.add(step.version);
  run.step = undefined;
  // What was computed from the inventory is computed again.
  run.inventory = { ...run.inventory };
  return plays.findIndex(isOwn);
}

import type { LoneStory, Story } from '../story.ts';
import { adoption } from './adoption.ts';
import { backups } from './backups.ts';
import { essentials } from './essentials.ts';
import { maintenance } from './maintenance.ts';
import { membership } from './membership.ts';
import { powerOff } from './power-off.ts';
import { recoverQuorum } from './recovery.ts';
import { rotateCa } from './rotate-ca.ts';

/** In this order, one cluster serves all stories. */
export const stories: readonly Story[] = [
  ...essentials.filter((one) => !membership.includes(one)),
  ...maintenance,
  rotateCa,
  ...powerOff,
  recoverQuorum,
  ...backups,
  ...membership,
];

export const loneStories: readonly LoneStory[] = [adoption];

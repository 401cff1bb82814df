import { z } from 'zod';
import type { Work } from '../model/finding.ts';

export const JoinTokens = z.strictObject({
  /** The Secrets that hlb has created for a join, and has not deleted. */
  left: z.array(z.string()),
});

export const leftJoinTokens = ({ left }: z.output<typeof JoinTokens>): Work | undefined =>
  left.length > 0
    ? {
        playbook: 'add-worker.yml',
        reason: 'an interrupted run has left a join token or uploaded certificates, which this playbook deletes',
      }
    : undefined;

import { type Answer, answered, unanswered } from '../../model/snapshot.ts';
import type { AttemptFact, CommandFact } from '../../../host/observation.ts';

/** Returns the output of a command that has succeeded, or else its first complaint. */
export function printed(ran: AttemptFact<CommandFact>): Answer<string> {
  if (!ran.answered) return unanswered(ran.reason);
  const { code, stdout, stderr } = ran.fact;
  if (code === 0) return answered(stdout);
  return unanswered(stderr.trim().split('\n')[0] || `the download ended with exit code ${code}`);
}

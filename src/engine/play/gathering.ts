import { gatherId } from '../../project/playbook/select.ts';
import type { Task } from '../../project/playbook/tree.ts';
import type { PlayContext } from '../context.ts';

/** Creates the task that gathers facts at the start of a play. Returns undefined with `gather_facts: false`. */
export function gatherTask(play: PlayContext): Task | undefined {
  const { keywords, at } = play.play;
  if (!play.settings.gatherFacts) return undefined;
  const module = play.run.options.module('setup');
  if (module === undefined) return undefined;
  return {
    kind: 'task',
    id: gatherId(play.play),
    at,
    name: { kind: 'constant', value: 'Gathering Facts', at },
    keywords: { ...keywords, tags: [...new Set([...keywords.tags, 'always'])] },
    file: at.source.path,
    action: 'setup',
    module,
    args: play.play.gathering,
    until: [],
    notify: [],
  };
}

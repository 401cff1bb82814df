import { isList } from '../../core/value.ts';
import { matchHosts } from '../../project/inventory/patterns.ts';
import { listTasks } from '../../project/playbook/select.ts';
import type { Play } from '../../project/playbook/tree.ts';
import { constantOf } from '../../language/vars/constant.ts';
import type { Input } from '../input/load.ts';
import type { PlayOptions } from './options.ts';

/**
 * Returns the output of `--list-hosts`, `--list-tasks` and `--list-tags` in Ansible's format; undefined if none of them
 * is set.
 */
export function listing(
  { playbooks, inventory }: Input,
  options: PlayOptions,
  limit: ReadonlySet<string> | undefined,
): string | undefined {
  const { listHosts, listTasks: tasks, listTags: tags } = options;
  if (listHosts === undefined && tasks === undefined && tags === undefined) return undefined;
  const choice = { only: options.tags ?? [], skip: options.skipTags ?? [] };
  const lines = playbooks.flatMap((playbook) => {
    const plays = listTasks(playbook, choice).flatMap((one, index) => {
      const pattern = patternOf(one.play);
      const allTags = [...new Set(one.tasks.flatMap((task) => task.tags))].sort();
      return [
        '',
        `  play #${index + 1} (${pattern ?? '{{ … }}'}): ${one.name}`,
        ...(listHosts === undefined ? [] : hostLines(pattern, inventory, limit)),
        ...(tasks === undefined
          ? []
          : [
              '    tasks:',
              ...one.tasks.map(({ name, role, tags: own }) => {
                const full = role === undefined ? name : `${role} : ${name}`;
                return `      ${full}\tTAGS: [${own.join(', ')}]`;
              }),
            ]),
        ...(tags === undefined ? [] : [`    TASK TAGS: [${allTags.join(', ')}]`]),
      ];
    });
    return ['', `playbook: ${playbook.path}`, ...plays];
  });
  return `${lines.join('\n')}\n`;
}

function hostLines(
  pattern: string | undefined,
  inventory: Input['inventory'],
  limit: ReadonlySet<string> | undefined,
): readonly string[] {
  if (pattern === undefined) return ['    hosts: known when the play begins'];
  const hosts = matchHosts(pattern, inventory).hosts.filter((host) => limit?.has(host) !== false);
  return [`    hosts (${hosts.length}):`, ...hosts.map((host) => `      ${host}`)];
}

/** Returns the host pattern of a play; undefined if it is a template. */
export function patternOf(play: Play): string | undefined {
  const value = constantOf(play.hosts);
  const parts = isList(value) ? value : [value];
  return parts.every((part) => typeof part === 'string') ? parts.join(',') : undefined;
}

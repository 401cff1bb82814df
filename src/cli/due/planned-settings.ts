import type { PlannedSetting } from '../../cluster/model/finding.ts';
import type { DueWork } from '../../cluster/rules/work.ts';
import { getOrAdd } from '../../core/memo.ts';
import type { Paint } from '../../core/paint.ts';
import { printableLine } from '../../core/printable.ts';
import { inOrder, someNames } from '../../report/counted.ts';

function block(heading: string, settings: readonly PlannedSetting[], paint: Paint): readonly string[] {
  if (settings.length === 0) return [];
  const width = Math.max(...settings.map(({ name }) => name.length));
  const line = ({ name, value, is_fixed: isFixed }: PlannedSetting): string =>
    `  ${printableLine(`${name.padEnd(width)}  ${value}`)}${isFixed ? paint('yellow', '  (can never change)') : ''}`;
  return [heading, ...settings.map(line)];
}

/** Formats what a new cluster and new nodes get. Hosts that differ only in their Node share one block. */
export function plannedSettingLines({ hosts }: Pick<DueWork, 'hosts'>, paint: Paint): readonly string[] {
  const ofCluster = new Map<string, PlannedSetting>();
  const pools = new Map<string, { readonly names: string[]; readonly settings: PlannedSetting[] }>();
  for (const { host, gets = [] } of hosts) {
    for (const one of gets) if (one.of === 'cluster') ofCluster.set(one.name, one);
    const common = gets.filter((one) => one.of === 'node' && one.is_fixed !== true);
    if (common.length === 0) continue;
    const pool = getOrAdd(pools, JSON.stringify(common), () => ({ names: [], settings: common }));
    pool.names.push(host);
    pool.settings.push(...gets.filter((one) => one.of === 'node' && one.is_fixed === true));
  }
  return [
    ...block('The cluster gets:', [...ofCluster.values()], paint),
    ...[...pools.values()].flatMap(({ names, settings }) =>
      block(`${someNames(inOrder(names), 5)} ${names.length === 1 ? 'gets' : 'get'}:`, settings, paint),
    ),
  ];
}

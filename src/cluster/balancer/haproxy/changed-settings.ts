import type { Tuning } from '../../model/settings/haproxy.ts';
import { extraMarks, hasEarlierDefaults } from './config.ts';
import { type ConfigLine, configLines, shownLine } from './lines.ts';
import { endpointOf } from './parse.ts';

/** The lines that hold the value of a setting: their section, and their words before the value. */
const settingLines: readonly (readonly [name: keyof Tuning, section: string, words: string])[] = [
  ['lb_idle_timeout', 'defaults', 'timeout client '],
  ['lb_idle_timeout', 'defaults', 'timeout server '],
  ['lb_connect_timeout', 'defaults', 'timeout connect '],
  ['lb_check_timeout', 'defaults', 'timeout check '],
  ['lb_hard_stop_after', 'global', 'hard-stop-after '],
  ['lb_max_connections', 'defaults', 'maxconn '],
];

export function settingOf({ section, text }: ConfigLine): { name: keyof Tuning; value: string } | undefined {
  const [name, , words = ''] = settingLines.find((one) => one[1] === section && text.startsWith(one[2])) ?? [];
  return name === undefined ? undefined : { name, value: text.slice(words.length) };
}

/** Reads the settings back from a text that `renderConfig` has written. */
function settingsIn(config: string): { values: ReadonlyMap<string, string>; extra: readonly ConfigLine[] } {
  const own: ConfigLine[] = [];
  const extra: ConfigLine[] = [];
  let into = own;
  for (const line of configLines(config)) {
    if (line.text === extraMarks.begin.trim()) into = extra;
    else if (line.text === extraMarks.end.trim()) into = own;
    else into.push(line);
  }
  const has = (start: string): boolean => own.some(({ text }) => text.startsWith(start));
  const log = has('option dontlog-normal') ? 'errors' : has('log stdout') ? 'connections' : 'none';
  const bind = own.find(({ section, text }) => section === 'frontend metrics' && text.startsWith('bind '));
  const metrics = endpointOf(bind?.text.split(' ')[1] ?? '');
  const values = new Map<string, string>([
    ...own.flatMap((line) => settingOf(line) ?? []).map(({ name, value }) => [name, value] as const),
    ['lb_log', hasEarlierDefaults(config) ? 'connections and health checks' : log],
    ['lb_metrics_port', String(metrics?.port ?? 0)],
  ]);
  if (metrics !== undefined) values.set('lb_metrics_address', metrics.address);
  return { values, extra };
}

/** Lists the settings that differ between two texts of `renderConfig`, such as `lb_idle_timeout: 24h -> 1h`. */
export function changedSettings(before: string, after: string): readonly string[] {
  const [old, next] = [settingsIn(before), settingsIn(after)];
  const keyOf = ({ section, text }: ConfigLine): string => `${section}\n${text}`;
  const only = (lines: readonly ConfigLine[], others: readonly ConfigLine[], verb: string) =>
    lines
      .filter((line) => !others.map(keyOf).includes(keyOf(line)))
      .map(
        ({ section, text }) =>
          `lb_extra_lines: ${verb} "${shownLine(text)}"${text === section ? '' : ` in ${section}`}`,
      );
  const extra = [...only(old.extra, next.extra, 'removes'), ...only(next.extra, old.extra, 'adds')];
  const isReordered = extra.length === 0 && old.extra.map(keyOf).join() !== next.extra.map(keyOf).join();
  // Each host has its own address, which would give the plan a line for each host that turns its metrics on.
  const compared = [...next.values].filter(([name]) => name !== 'lb_metrics_address' || old.values.has(name));
  return [
    ...compared.flatMap(([name, value]) =>
      old.values.get(name) === value ? [] : `${name}: ${shownLine(old.values.get(name) ?? 'none')} -> ${value}`,
    ),
    ...(isReordered ? ['lb_extra_lines: another order'] : extra),
  ];
}

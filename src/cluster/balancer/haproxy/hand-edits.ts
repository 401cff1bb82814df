import { addTo } from '../../../core/lists-by-key.ts';
import { differences } from '../../model/differences.ts';
import { HaproxySettings, type Tuning } from '../../model/settings/haproxy.ts';
import { dataLines } from '../../model/settings/inventory-data.ts';
import { settingOf } from './changed-settings.ts';
import { backendName, isServedLine } from './config.ts';
import { type ConfigLine, configLines, shownLine } from './lines.ts';

export interface HandEdit {
  readonly reason: string;
  /** The line that was added or changed; absent for one that was removed. */
  readonly line?: ConfigLine;
}

const keyOf = ({ section, text }: ConfigLine): string => `${section}\n${text}`;

const linesByKey = (config: string): ReadonlyMap<string, ConfigLine> =>
  new Map(
    configLines(config)
      .filter(({ text }) => text !== '' && !isServedLine(`  ${text}`))
      .map((line) => [keyOf(line), line]),
  );

/** Returns what a line sets, such as `timeout client` in its section. */
const subjectOf = ({ section, text }: ConfigLine): string =>
  `${section}\n${/^(?:(?:timeout|option|server|stats|http-check|http-request|tcp-request) )?\S+/.exec(text)?.[0]}`;

/** Lists the lines of `live` that agree neither with the inventory nor with what hlb wrote last. */
export function handEditsIn(
  path: string,
  texts: { readonly live: string; readonly wanted: string; readonly applied: string | undefined },
): readonly HandEdit[] {
  const [live, wanted] = [linesByKey(texts.live), linesByKey(texts.wanted)];
  const applied = texts.applied === undefined ? undefined : linesByKey(texts.applied);
  const present = (lines: ReadonlyMap<string, ConfigLine>) => new Map([...lines.keys()].map((key) => [key, true]));
  const edited = differences({ live: present(live), wanted: present(wanted), applied: applied && present(applied) })
    .filter((one) => one.edited)
    .map(({ field }) => field);
  const subjectsOnlyIn = (lines: typeof applied, others: typeof applied) =>
    new Set([...(lines ?? [])].flatMap(([key, line]) => (others?.has(key) === true ? [] : subjectOf(line))));
  const [written, replaced] = [subjectsOnlyIn(live, applied), subjectsOnlyIn(applied, live)];
  const added = [...live.values()].filter((line) => edited.includes(keyOf(line)));
  const removed = [...wanted.values()].filter((line) => edited.includes(keyOf(line)) && !written.has(subjectOf(line)));
  return [
    ...added.map((line) => ({
      line,
      reason: `${path}:${line.number} was ${replaced.has(subjectOf(line)) ? 'changed' : 'added'} by hand: ${shownLine(line.text)}`,
    })),
    ...removed.map(({ section, text }) => ({
      reason: `${path} had a line${section === '' || section === text ? '' : ` in "${section}"`} that was removed by hand: ${shownLine(text)}`,
    })),
  ];
}

const places: Readonly<Record<string, keyof Tuning['lb_extra_lines']>> = {
  global: 'global',
  defaults: 'defaults',
  'frontend api': 'frontend',
  [`backend ${backendName}`]: 'backend',
};

/** Returns the lines of inventory that keep those of the edits that a setting can express. */
export function linesThatKeep(edits: readonly HandEdit[]): readonly string[] {
  const lines = edits.flatMap(({ line }) => line ?? []);
  const newSections = lines.filter(({ section, text }) => section === text).map(({ section }) => section);
  const values = new Map<string, string>();
  const extra = new Map<string, string[]>();
  for (const line of lines) {
    const { name, value } = settingOf(line) ?? {};
    const isSetting = name !== undefined && HaproxySettings.safeParse({ [name]: value }).success;
    const place = places[line.section];
    if (isSetting && value !== undefined && (values.get(name) ?? value) === value) values.set(name, value);
    else if (place === undefined && newSections.includes(line.section)) addTo(extra, 'sections', shownLine(line.text));
    else if (place !== undefined && HaproxySettings.safeParse({ lb_extra_lines: { [place]: [line.text] } }).success)
      addTo(extra, place, shownLine(line.text));
  }
  if (values.size + extra.size === 0) return [];
  return dataLines({
    ...Object.fromEntries([...values].map(([name, value]) => [name, /^\d+$/.test(value) ? Number(value) : value])),
    ...(extra.size > 0 && { lb_extra_lines: Object.fromEntries(extra) }),
  });
}

import { addTo } from '../../core/lists-by-key.ts';
import { someOf } from '../../core/some-of.ts';
import { advised } from './advised.ts';
import { type Finding, isRefusal, type Work } from './finding.ts';

/** Returns the reason of a finding, with its remedy on further lines. */
export function withRemedy({ reason, playbook, command, advice }: Work): string {
  const remedy = playbook === undefined ? (command ?? advice) : `hlb play ${playbook}`;
  return [reason, ...(remedy?.split('\n') ?? [])].join('\n  ');
}

/** Returns one text for each finding, with all hosts that have it. */
export function findingTexts(findings: readonly Finding[]): readonly string[] {
  const hosts = new Map<string, string[]>();
  for (const one of findings) addTo(hosts, withRemedy(one), one.host);
  return [...hosts].map(([text, names]) => (names[0] === '' ? text : `${someOf([...new Set(names)])}: ${text}`));
}

/** Each of thousands of nodes may have its own obstacle, and one code must not push the others out of view. */
const mostPerCode = 20;

/** Returns the values of `--allow` that together lift all obstacles; none if one of them cannot be allowed. */
export function allowancesFor(findings: readonly Finding[]): readonly string[] {
  const all = findings.filter(isRefusal).map(({ allow }) => allow);
  return all.includes(undefined) ? [] : [...new Set(all.filter((one) => one !== undefined))];
}

/** Lists the obstacles among the findings; undefined if there is none. */
export function refusalText(findings: readonly Finding[]): string | undefined {
  const byCode = new Map<string | undefined, Finding[]>();
  for (const one of findings.filter(isRefusal)) addTo(byCode, one.code, one);
  const texts = [...byCode].flatMap(([code, some]) => {
    const all = findingTexts(some);
    const more = all.length - mostPerCode;
    return more > 1 ? [...all.slice(0, mostPerCode), `${more} more with the code ${code}, which --json lists`] : all;
  });
  if (texts.length === 0) return undefined;
  const options = allowancesFor(findings).map((code) => advised`--allow ${code}`);
  return [
    `The playbook cannot begin, because of ${texts.length === 1 ? 'this obstacle' : `these ${texts.length} obstacles`}:`,
    ...texts.map((text, index) => `${index + 1}. ${text.replaceAll('\n', '\n ')}`),
    ...(options.length > 1 && options.length <= mostPerCode
      ? [`To accept all of them, add: ${options.join(' ')}`]
      : []),
  ].join('\n');
}

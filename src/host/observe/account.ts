import { escapeRegExp } from '../../core/escape-regexp.ts';
import type { GroupQuery, UserFact, UserQuery } from '../observation.ts';
import { quote, quoteAll } from '../quote.ts';
import { type Answer, type Finished, type Part, asking, together, utf8, failed } from './part.ts';
import { filledLines, type Section, sectionsOf } from './sections.ts';

/**
 * Looks up users and groups with getent, or in the files if the host has no getent. Only the requested password hashes
 * leave the host.
 *
 * Each section ends with a line `. CODE`, which also says whether getent was used. getent exits with 0, or with 2 if a
 * key was not found; other codes are errors (https://man7.org/linux/man-pages/man1/getent.1.html). grep exits with 0 or
 * 1. None of them complains when it answers, so 1 or 2 with a complaint is no answer.
 */
export function observeAccounts(users: readonly UserQuery[], groups: readonly GroupQuery[]): readonly Part[] {
  if (users.length + groups.length === 0) return [];
  // The groups of a user require all groups. A single group may exist only in the name service, so it is looked up by
  // name.
  const sections = [
    ...(users.length > 0
      ? [lookup(`getent passwd ${quoteAll(names(users))}`, '/etc/passwd'), shadow(names(users))]
      : []),
    ...(users.length > 0 ? [lookup('getent group', '/etc/group')] : []),
    ...(groups.length > 0 ? [lookup(`getent group ${quoteAll(names(groups))}`, '/etc/group')] : []),
  ];
  const script = `g=; command -v getent >/dev/null && g=getent\n${sections.map((one) => `${one}; echo ". $? $g"`).join('\n')}`;
  return [together([...users, ...groups], asking(script), (done) => read(users, groups, done))];
}

const lookup = (byService: string, path: string): string => `if [ "$g" ]; then ${byService}; else cat ${path}; fi`;

/** Users without the right to read the shadow file get no password data. This is not an error. */
const shadow = (users: readonly string[]): string =>
  `if [ -r /etc/shadow ]; then grep -E ${quote(`^(${users.map(escapeRegExp).join('|')}):`)} /etc/shadow; fi`;

type Table = readonly (readonly string[])[];

interface Lookup extends Section {
  readonly rows: Table;
}

/** getent exits with 0 only if it found all keys. */
function hasAll({ code, note, rows }: Lookup, names: readonly string[]): boolean {
  return note !== 'getent' || code !== 0 || names.every((name) => rows.some((row) => row[0] === name));
}

const isNumber = (text: string | undefined): boolean => /^\d+$/.test(text ?? '');
/** Lines that start with `+` or `-` are NIS directives, not accounts. */
const isRow = (row: readonly string[], fields: number, numbers: readonly number[]): boolean =>
  /^[+-]/.test(row[0] ?? '') || (row.length >= fields && numbers.every((at) => isNumber(row[at])));

const names = (queries: readonly (UserQuery | GroupQuery)[]): readonly string[] => queries.map((query) => query.name);

function read(users: readonly UserQuery[], groups: readonly GroupQuery[], done: Finished): readonly Answer[] {
  const all = [...users, ...groups];
  const count = (users.length > 0 ? 3 : 0) + (groups.length > 0 ? 1 : 0);
  const sections = sectionsOf(utf8(done.stdout)).map(
    (section): Lookup => ({
      ...section,
      rows: filledLines(section.text).map((line) => line.split(':')),
    }),
  );
  const [passwd, shadowed] = users.length > 0 ? sections : [];
  const group = sections.slice(users.length > 0 ? 2 : 0);
  const isAnswered =
    sections.length === count &&
    (done.stderr.length === 0 || sections.every(({ code }) => code === 0)) &&
    (passwd === undefined || ([0, 2].includes(passwd.code) && passwd.rows.every((row) => isRow(row, 7, [2, 3])))) &&
    (shadowed === undefined || ([0, 1].includes(shadowed.code) && shadowed.rows.every((row) => isRow(row, 8, [])))) &&
    group.every(({ code, rows }) => [0, 2].includes(code) && rows.every((row) => isRow(row, 4, [2]))) &&
    (passwd === undefined || hasAll(passwd, names(users))) &&
    (groups.length === 0 || sections.slice(-1).every((one) => hasAll(one, names(groups))));
  if (!isAnswered)
    return all.map((one) => failed(one, `The host could not look up the ${one.kind} "${one.name}"`, done));
  const members = group.flatMap(({ rows }) => rows);
  return [
    ...users.map((observation) => ({
      observation,
      fact: userFact(observation.name, passwd?.rows ?? [], shadowed?.rows ?? [], members),
    })),
    ...groups.map((observation): Answer => {
      const row = members.find((one) => one[0] === observation.name);
      if (row === undefined) return { observation, fact: { exists: false } };
      return { observation, fact: { exists: true, gid: Number(row[2]), members: membersOf(row) } };
    }),
  ];
}

const membersOf = (row: readonly string[]): readonly string[] => (row[3] ?? '').split(',').filter(Boolean);

function userFact(name: string, passwd: Table, shadow: Table, group: Table): UserFact {
  const row = passwd.find((one) => one[0] === name);
  if (row === undefined) return { exists: false };
  const [, , uid, gid = '', comment = '', home = '', shell = ''] = row;
  const primary = group.find((one) => one[2] === gid)?.[0] ?? gid;
  const others = group.filter((one) => membersOf(one).includes(name)).map((one) => one[0] ?? '');
  const secret = shadow.find((one) => one[0] === name);
  return {
    exists: true,
    uid: Number(uid),
    gid: Number(gid),
    comment,
    home,
    shell,
    groups: [...new Set([primary, ...others])],
    ...(secret === undefined
      ? {}
      : {
          passwordHash: secret[1] ?? '',
          expires: days(secret[7]),
          passwordDays: {
            min: days(secret[3]),
            max: days(secret[4]),
            warn: days(secret[5]),
            inactive: days(secret[6]),
          },
        }),
  };
}

function days(written: string | undefined): number {
  return written === undefined || written === '' ? -1 : Number(written);
}

import { escapeRegExp } from '../../core/escape-regexp.ts';
import type { PackageFact, PackageQuery } from '../observation.ts';
import { quote, quoteAll } from '../quote.ts';
import { type Answer, asking, failed, type Finished, ifAny, type Part, together, utf8 } from './part.ts';
import { filledLines, type Section, sectionsOf } from './sections.ts';

/**
 * Queries all packages with one dpkg-query or rpm. Asks the slow package index only for missing packages, or if
 * requested.
 */
export function observePackages(queries: readonly PackageQuery[]): readonly Part[] {
  const apt = queries.filter((query) => query.manager === 'apt');
  const dnf = queries.filter((query) => query.manager === 'dnf');
  // dnf may have to download the index first.
  return [
    ...ifAny(apt, () => together(apt, asking(aptScript(apt)), (done) => answers(apt, done, 'dpkg-query', aptFact))),
    ...ifAny(dnf, () => together(dnf, asking(dnfScript(dnf), 'reading'), (done) => answers(dnf, done, 'rpm', dnfFact))),
  ];
}

const namesOf = (queries: readonly PackageQuery[]): readonly string[] => [
  ...new Set(queries.map((query) => query.name)),
];
const asked = (queries: readonly PackageQuery[]): string =>
  quoteAll(namesOf(queries.filter((query) => query.candidate === true)));
const withoutArchitecture = (name: string): string => name.replace(/:[a-z0-9-]+$/, '');

/** Where apt notes which packages it installed only for others. */
const marks = '/var/lib/apt/extended_states';

/**
 * Returns the script for apt. Its sections end with a line `. CODE`: the installed packages, the providers of the
 * others, the versions in the index, the packages with marks. dpkg-query exits with 1 if it finds no package of that
 * name, which it then prints, and with 2 if it cannot read its database.
 * https://manpages.debian.org/stable/dpkg/dpkg-query.1.en.html#EXIT_STATUS
 */
function aptScript(queries: readonly PackageQuery[]): string {
  const names = namesOf(queries);
  const missing = names.map((name) => {
    const base = withoutArchitecture(name);
    return `case $o in *${quote(`|${base}|install ok installed|`)}*|*${quote(`|${base}|hold ok installed|`)}*) ;; *) set -- "$@" ${quote(name)};; esac`;
  });
  const provided = names.map((name) => escapeRegExp(withoutArchitecture(name))).join('|');
  return `command -v dpkg-query >/dev/null || exit 127
o=$(dpkg-query -W -f='|\${Package}|\${Status}|\${Version}|\${Architecture}|\\n' -- ${quoteAll(names)}); c=$?
printf '%s\\n. %s\\n' "$o" $c
set --
${missing.join('\n')}
[ $# = 0 ] || { dpkg-query -W -f='\${Status}|, \${Provides},|\${Package}\\n'; echo ". $?"; } | grep -E ${quote(`^(install|hold) ok installed\\|.*, (${provided})[ ,:]|^\\. `)}
[ $# != 0 ] || echo '. 0'
set -- "$@" ${asked(queries)}
[ $# = 0 ] || apt-cache policy -- "$@"
echo ". $?"
set --; [ ! -r ${marks} ] || set -- ${marks}
echo '. 0' | grep -h -A2 -E ${quote(`^Package: (${provided})$|^\\. `)} "$@" - || echo ". $?"`;
}

/**
 * Returns the script for dnf. rpm lists each package that is not installed; dnf exits with 0 if it could read the
 * index, whatever it contains.
 */
function dnfScript(queries: readonly PackageQuery[]): string {
  const names = namesOf(queries);
  const format = quote('|%{NAME}|%|EPOCH?{%{EPOCH}:}:{}|%{VERSION}-%{RELEASE}|%{ARCH}|\\n');
  const missing = names.map(
    (name) =>
      `case $o in *${quote(`|${name}|`)}*) ;; *) p=$(rpm -q --whatprovides --qf ${format} -- ${quote(name)}) && printf '%s\\n%s\\n' ${quote(`?${name}`)} "$p" || { printf '%s\\n' "$p"; set -- "$@" ${quote(name)}; };; esac`,
  );
  return `command -v rpm >/dev/null || exit 127
o=$(rpm -q --qf ${format} -- ${quoteAll(names)})
printf '%s\\n. 0\\n' "$o"
set --
${missing.join('\n')}
echo '. 0'
for f in /etc/dnf/plugins/versionlock.list /etc/yum/pluginconf.d/versionlock.list; do [ ! -e $f ] || cat $f || exit; done
echo '. 0'
set -- "$@" ${asked(queries)}
if [ $# = 0 ]; then :
elif command -v dnf >/dev/null; then dnf -q repoquery --latest-limit 1 --qf '|%{name}|%{evr}|%{arch}|
' -- "$@"
else repoquery -q --qf '|%{name}|%{epoch}:%{version}-%{release}|%{arch}|' -- "$@"; fi
echo ". $?"`;
}

/** Reads the fact of one package; undefined if the sections do not answer the question. */
type FactReader = (query: PackageQuery, sections: readonly Section[], complaints: string) => PackageFact | undefined;

function answers(
  queries: readonly PackageQuery[],
  done: Finished,
  tool: string,
  factOf: FactReader,
): readonly Answer[] {
  if (done.code === 127) {
    return queries.map((query) =>
      failed(query, `This host has no ${tool}`, done, 'Use the module of the package manager that it has'),
    );
  }
  const sections = sectionsOf(utf8(done.stdout));
  return queries.map((query): Answer => {
    const fact = factOf(query, sections, utf8(done.stderr));
    if (fact !== undefined) return { observation: query, fact };
    return failed(query, `The host could not say whether the package "${query.name}" is installed or offered`, done);
  });
}

/** Returns the fields of the lines that are delimited by `|`. */
function rows(section: string | undefined): readonly (readonly string[])[] {
  return (section ?? '')
    .split('\n')
    .filter((line) => line.startsWith('|'))
    .map((line) => line.split('|').slice(1, -1));
}

/**
 * A package that waits for the triggers of other packages is installed
 * (https://manpages.debian.org/stable/dpkg/dpkg.1.en.html#Package_states).
 */
const isInstalled = (status: string | undefined): boolean =>
  / ok (installed|triggers-awaited|triggers-pending)$/.test(status ?? '');

const aptFact: FactReader = (query, sections, complaints) => {
  const [installed, provided, policy, marked] = sections;
  if (installed === undefined || provided === undefined || policy === undefined || marked === undefined)
    return undefined;
  const listed = filledLines(installed.text).every((line) => /^\|.*\|$/.test(line));
  const offered = filledLines(policy.text).every((line) => /^(\S+:$| )/.test(line));
  if (installed.code > 1 || !listed || provided.code !== 0 || policy.code !== 0 || !offered) return undefined;
  // The end of the marks passes through grep, so that a broken grep does not look like one that found nothing.
  if (sections.at(-1)?.code !== 0) return undefined;
  const [name = '', architecture = 'any'] = query.name.split(':');
  const states = rows(installed.text).filter(
    (row) => row[0] === name && (['any', 'native', row[3]].includes(architecture) || row[3] === 'all'),
  );
  const state = states.find((row) => isInstalled(row[1])) ?? states[0];
  // dpkg-query names each package that it does not know.
  if (state === undefined && !complaints.includes(`no packages found matching ${query.name}\n`)) return undefined;
  const isThere = isInstalled(state?.[1]);
  const provider = new RegExp(
    String.raw`^(?:install|hold) ok installed\|.*, ${escapeRegExp(name)}[ ,:].*\|(\S+)$`,
    'm',
  ).exec(provided.text)?.[1];
  const candidate = aptCandidate(query.name, policy.text);
  const ofArchitecture = state?.[3] === 'all' ? String.raw`\S+` : escapeRegExp(state?.[3] ?? '');
  const isAutomatic = new RegExp(
    `^Package: ${escapeRegExp(name)}\nArchitecture: ${ofArchitecture}\nAuto-Installed: 1$`,
    'm',
  ).test(marked.text);
  return {
    installed: isThere,
    held: (state?.[1] ?? '').startsWith('hold '),
    ...(isThere ? { version: state?.[2] ?? '' } : {}),
    ...(candidate === undefined ? {} : { candidate }),
    ...(isThere || provider === undefined ? {} : { providedBy: provider }),
    ...(isThere && isAutomatic ? { automatic: true } : {}),
  };
};

function aptCandidate(name: string, policy: string): string | undefined {
  const [, section] =
    new RegExp(
      String.raw`^(?:${escapeRegExp(name)}|${escapeRegExp(withoutArchitecture(name))}):\n((?: .*\n)*)`,
      'm',
    ).exec(policy) ?? [];
  const candidate = /^ {2}Candidate: (.*)$/m.exec(section ?? '')?.[1];
  return candidate === '(none)' ? undefined : candidate;
}

/** The columns are the name, the version (with an epoch if it has one) and the architecture. */
const dnfFact: FactReader = (query, sections) => {
  const [installed, provided, locks, index] = sections;
  if (installed === undefined || provided === undefined || locks === undefined || index?.code !== 0) return undefined;
  const version = rows(installed.text).findLast((row) => row[0] === query.name)?.[1];
  if (version === undefined && !installed.text.includes(`package ${query.name} is not installed`)) return undefined;
  const providers = new RegExp(String.raw`^\?${escapeRegExp(query.name)}\n((?:\|.*\n)*)`, 'm').exec(provided.text)?.[1];
  const provider = rows(providers)[0]?.[0];
  const isUnheard = provided.text.includes(`no package provides ${query.name}`);
  if (version === undefined && provider === undefined && !isUnheard) return undefined;
  if (filledLines(index.text).some((line) => !line.startsWith('|'))) return undefined;
  const candidate = rows(index.text).find((row) => row[0] === query.name)?.[1];
  // An entry is name-epoch:version-release.architecture; a leading "!" excludes that version.
  const lock = new RegExp(String.raw`^${escapeRegExp(query.name)}-(\d+:)?\d[^-]*-[^-]+$`, 'm');
  return {
    installed: version !== undefined,
    held: lock.test(locks.text),
    ...(version === undefined ? {} : { version }),
    ...(candidate === undefined ? {} : { candidate: candidate.replace(/^0:/, '') }),
    ...(version === undefined && provider !== undefined ? { providedBy: provider } : {}),
  };
};

import type { UnitFact, UnitQuery } from '../observation.ts';
import { quoteAll } from '../quote.ts';
import { type Answer, type Finished, type Part, asking, failed, together, utf8 } from './part.ts';

/** Observes all units of one systemd manager with one `systemctl show`. */
export function observeUnits(queries: readonly UnitQuery[]): readonly Part[] {
  return [undefined, 'user' as const, 'global' as const].flatMap((scope) => {
    const own = queries.filter((query) => query.scope === scope);
    return own.length === 0 ? [] : [together(own, asking(scriptFor(scope, own)), (done) => read(own, done))];
  });
}

/**
 * Adds `is-enabled` where `systemctl show` is not enough. For scripts in /etc/init.d, systemd generates units and
 * reports them as "generated" whether they start at boot or not; only `is-enabled` checks the links of the runlevels.
 * systemd also remembers "enabled" until its next reload, although the link that starts the unit at boot may be gone.
 * For units of all users' managers, only the links are known. The output of `is-enabled` follows as `UNIT=WORD`, each
 * after a NUL.
 * https://www.freedesktop.org/software/systemd/man/latest/systemd-sysv-generator.html
 */
function scriptFor(scope: UnitQuery['scope'], queries: readonly UnitQuery[]): string {
  const names = quoteAll(queries.map((query) => query.name));
  const words = (flag: string, complaints: string): string =>
    `for u in ${names}; do printf '\\0%s=%s' "$u" "$(systemctl ${flag}is-enabled -- "$u"${complaints})"; done`;
  if (scope === 'global') return words('--global ', ' 2>&1');
  const flag = scope === 'user' ? '--user ' : '';
  return `o=$(systemctl ${flag}--no-pager show -- ${names}); c=$?
printf '%s\\n' "$o"
case $o in *UnitFileState=generated* | *UnitFileState=enabled*) ${words(flag, '')};; esac
exit $c`;
}

/**
 * The documented outputs of `systemctl is-enabled`. "not-found" exists since systemd 253; older versions print nothing
 * on stdout.
 */
const words = new Set([
  'enabled',
  'enabled-runtime',
  'linked',
  'linked-runtime',
  'alias',
  'masked',
  'masked-runtime',
  'static',
  'indirect',
  'disabled',
  'generated',
  'transient',
  'bad',
  'not-found',
]);

function read(queries: readonly UnitQuery[], done: Finished): readonly Answer[] {
  const [shown = '', ...said] = utf8(done.stdout).split('\0');
  const states = new Map(said.map((one) => [one.slice(0, one.indexOf('=')), one.slice(one.indexOf('=') + 1)] as const));
  // NeedDaemonReload comes after all other properties that are read, so a block that has it is whole.
  const blocks = shown
    .split(/\n\n(?=[A-Z]\w*=)/)
    .map(propertiesOf)
    .filter((block) => /^(yes|no)$/.test(block['NeedDaemonReload'] ?? ''));
  return queries.map((query, index) => {
    if (query.scope === 'global') return globalAnswer(query, states.get(query.name) ?? '', done);
    // systemctl prints no block for an invalid unit name, so blocks are matched by name before order.
    const block =
      blocks.find((one) => namesOf(one).includes(query.name)) ??
      (blocks.length === queries.length ? blocks[index] : undefined);
    if (block === undefined) {
      const help = done.code === 127 ? 'This needs a host that runs systemd' : undefined;
      return failed(query, `systemd says nothing about "${query.name}"`, done, help);
    }
    const state = states.get(query.name) ?? '';
    if (!isScript(block) && state !== 'disabled') return { observation: query, fact: factOf(block) };
    if (state !== 'enabled' && state !== 'disabled')
      return failed(query, `systemctl does not report whether "${query.name}" starts at boot`, done);
    return { observation: query, fact: { ...factOf(block), unitFileState: state } };
  });
}

function globalAnswer(query: UnitQuery, state: string, done: Finished): Answer {
  const isAbsent = state === 'not-found' || /^Failed to get unit file state .*No such file/.test(state);
  if (!isAbsent && !words.has(state))
    return failed(query, `systemctl does not report whether "${query.name}" is enabled for all users`, done);
  const properties = {
    Id: query.name,
    LoadState: isAbsent ? 'not-found' : 'loaded',
    UnitFileState: isAbsent ? '' : state,
  };
  return { observation: query, fact: factOf(properties) };
}

/** Other generated units, such as mounts from fstab, can be neither enabled nor disabled. */
function isScript(block: Readonly<Record<string, string>>): boolean {
  return block['UnitFileState'] === 'generated' && /(^|\/)init\.d\//.test(block['SourcePath'] ?? '');
}

function propertiesOf(block: string): Readonly<Record<string, string>> {
  const properties = new Map<string, string>();
  let last = '';
  for (const line of block.split('\n')) {
    const [, name, value] = /^([A-Z]\w*)=(.*)$/.exec(line) ?? [];
    if (name === undefined && (last === '' || line === '')) continue;
    last = name ?? last;
    // A property may occur several times, such as ExecStart, and a value may have several lines.
    const before = properties.get(last);
    properties.set(last, before === undefined ? (value ?? '') : `${before}\n${value ?? line}`);
  }
  return Object.fromEntries(properties);
}

const namesOf = (block: Readonly<Record<string, string>>): readonly string[] => [
  block['Id'] ?? '',
  ...(block['Names'] ?? '').split(' '),
];

function factOf(properties: Readonly<Record<string, string>>): UnitFact {
  const text = (name: string): string => properties[name] ?? '';
  return {
    loadState: text('LoadState'),
    activeState: text('ActiveState'),
    subState: text('SubState'),
    unitFileState: text('UnitFileState'),
    needDaemonReload: text('NeedDaemonReload') === 'yes',
    dropInPaths: text('DropInPaths').split(' ').filter(Boolean),
    fragmentPath: text('FragmentPath'),
    mainPid: Number(text('MainPID') || 0),
    properties,
  };
}

import { once } from '../../../core/memo.ts';
import { closest } from '../../../core/suggest.ts';
import { expressionsIn } from '../../../language/expr/check/walk.ts';
import type { Expr } from '../../../language/expr/syntax/ast.ts';
import { systemFactNames } from '../../../host/observe/system.ts';
import type { Formula } from '../evaluated.ts';

const words = (text: string): readonly string[] => text.trim().split(/\s+/);

/** The facts that hlb's modules set, with Ansible's names but without the prefix `ansible_`. */
const names = once((): ReadonlySet<string> => new Set([...systemFactNames(), 'lo', 'packages', 'services']));

const capabilities = 'Run "capsh --print" with the command module';
const ethtool = 'Run ethtool with the command module';

/**
 * The facts of Ansible that hlb does not gather, with what to do instead. `interface.` and `disk.` stand before fields of each
 * interface and of each entry of `devices`. A test compares the list with what Ansible gathers.
 */
export const ungathered: ReadonlyMap<string, string> = new Map([
  ['discovered_interpreter_python', 'Read ansible_facts.python.executable'],
  ['facter', 'Run "facter --json" with the command module'],
  ['lvm', 'Run "lvs --reportformat json", vgs or pvs with the command module'],
  ['ohai', 'Run ohai with the command module'],
  ['selinux_python_present', 'hlb needs no Python to read ansible_facts.selinux'],
  ['system_capabilities', capabilities],
  ['system_capabilities_enforced', capabilities],
  ['date_time.tz_dst', 'Read ansible_facts.date_time.tz'],
  ['disk.host', 'Run lspci with the command module'],
  ['disk.serial', 'Run "lsblk --json -o NAME,SERIAL" with the command module'],
  ...words('features hw_timestamp_filters phc_index timestamping').map(
    (field) => [`interface.${field}`, ethtool] as const,
  ),
  ...words('lacp_rate miimon perm_macaddress').map(
    (field) => [`interface.${field}`, 'Read /sys/class/net with slurp'] as const,
  ),
]);

/** A place where a formula reads a fact that hlb does not gather. */
export interface UngatheredRead {
  readonly fact: string;
  readonly help: string;
  readonly node: Expr;
}

const lastWords = new RegExp([...ungathered.keys()].map((fact) => fact.replace(/^\w+\./, '\\b')).join('|'));

/** Finds such reads, also through `hostvars` and computed names of disks and interfaces. */
export function ungatheredReads({ text, syntax }: Formula): readonly UngatheredRead[] {
  if (!text.includes('ansible_') || !lastWords.test(text)) return [];
  return expressionsIn(syntax).flatMap((node) => {
    const fact = factAt(pathOf(node));
    const help = ungathered.get(fact ?? '');
    return fact === undefined || help === undefined ? [] : [{ fact, help, node }];
  });
}

/** Returns the names along `a.b[c].get(d)`. A computed one is empty. */
function pathOf(node: Expr): readonly string[] {
  if (node.kind === 'name') return [node.name];
  if (node.kind === 'attribute') return [...pathOf(node.object), node.name];
  if (node.kind === 'call' && node.callee.kind === 'attribute' && node.callee.name === 'get')
    return [...pathOf(node.callee.object), keyOf(node.args.positional[0])];
  return node.kind === 'item' ? [...pathOf(node.object), keyOf(node.key)] : [''];
}

const keyOf = (key: Expr | undefined): string => (key?.kind === 'const' ? String(key.value) : '');

function factAt(path: readonly string[]): string | undefined {
  const [first = '', ...rest] = path[0] === 'hostvars' ? path.slice(2) : path;
  if (!first.startsWith('ansible_')) return undefined;
  const [fact, ...fields] = first === 'ansible_facts' ? rest : [first.slice('ansible_'.length), ...rest];
  if (fact === undefined || fields.length === 0) return fact;
  if (fact === 'devices') return `disk.${fields.slice(1).join('.')}`;
  return `${fact === '' || isInterface.test(fact) ? 'interface' : fact}.${fields.join('.')}`;
}

/** Every network interface is a separate fact. */
const isInterface =
  /^(bond|br|cali|cilium|cni|docker|dummy|en|eth|flannel|ib|kube|lo(?!cal)|nodelocaldns|tap|team|tun|veth|virbr|vxlan|wg|wl)[a-z0-9_]*$/;

/** Names with the prefix, for suggestions. */
export const factNames = once((): readonly string[] => [...names()].map((name) => `ansible_${name}`));

/** Names that have the prefix but are not facts. */
export const otherNames: readonly string[] = words(`
  check_mode diff_mode failed_result failed_task facts forks host index_var inventory_sources limit loop loop_var
  managed play_batch play_hosts play_hosts_all play_name play_role_names role_names run_tags skip_tags verbosity version
`);

/**
 * Returns true if a host may have this fact (name without prefix). Other programs and systems can add facts with any
 * name, so only names similar to a known one are treated as misspelt.
 */
export function mayBeFact(name: string): boolean {
  return names().has(name) || ungathered.has(name) || isInterface.test(name) || nearestFact(name) === undefined;
}

export function nearestFact(name: string): string | undefined {
  return closest(name, [...names(), ...otherNames]);
}

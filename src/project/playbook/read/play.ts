import type { Location } from '../../../core/source.ts';
import type { Term, Variables } from '../../../language/vars/term.ts';
import type { YamlMapping, YamlNode } from '../../../language/yaml/node.ts';
import { readArguments } from './arguments/arguments.ts';
import { readVarsSchema } from './arguments/argument-spec.ts';
import { readEntries, readers } from './entries.ts';
import { checkKeys, type Fields, fieldsOf, refuseKeywords, underOwnNames } from './fields.ts';
import { folderOf } from '../../../core/project-files.ts';
import { readHandlers } from './handlers.ts';
import { type Inherited, inherit, noKeywords, type OwnKeywords } from '../inherit.ts';
import type { Loading } from '../loading.ts';
import { ownKeywords } from './own-keywords.ts';
import { readVarsFiles, readVarsPrompt, variablesOfFiles } from './play-variables.ts';
import { readUsedRole } from './role/role.ts';
import { readRoleUse } from './role/role-use.ts';
import { readBatch, readRolling } from './rolling.ts';
import { readDisrupts } from './task.ts';
import { isNothing } from './text.ts';
import { type Args, type Block, type Entry, orders, type Play, type Section, strategies } from '../tree.ts';
import { booleanTerm, numberTerm, textTerm, textTerms, wordTerm, wrongType } from './values.ts';
import { newParts, type Where } from './where.ts';

/** Keywords and variables that a play inherits from import_playbook. */
export interface PlaySetting {
  readonly keywords: OwnKeywords;
  readonly vars: Variables;
  readonly trail: readonly string[];
}

/** Reads one play. `path` is the file of the playbook, `id` the play's key in the journal. */
export function readPlay(loading: Loading, node: YamlMapping, path: string, id: string, setting: PlaySetting): Play {
  loading.options.bridge?.enter(folderOf(path));
  const written = underOwnNames(loading, fieldsOf(node), 'play');
  refuseKeywords(loading, written);
  const fields = checkKeys(loading, written, 'play', ['debugger']);
  const hosts = readHosts(loading, fields, node.at);
  const { vars, ...own } = ownKeywords(loading, fields, 'play', 'play');
  const keywords = inherit(inherit(noKeywords, setting.keywords), own);
  const inherited: Inherited = { keywords, notify: [], disrupts: undefined };
  const parts = newParts();
  const baseDir = folderOf(path);
  const playOwn: Variables = new Map([...(vars?.[0] ?? []), ...setting.vars]);
  const varsFiles = readVarsFiles(loading, fields.get('vars_files'));
  const playVars = [playOwn, ...variablesOfFiles(loading, varsFiles, { file: path, role: undefined, baseDir })];
  const { trail } = setting;
  const where: Where = {
    loading,
    parts,
    inherited,
    role: undefined,
    playVars,
    file: path,
    baseDir,
    id,
    trail,
    depth: 0,
  };
  const disrupts = readDisrupts(where, fields);
  const inside: Where = { ...where, inherited: { ...inherited, disrupts } };

  const roles = readRoles(inside, fields.get('roles'));
  const section = (kind: Section['kind']): Section => ({
    kind,
    entries: kind === 'roles' ? roles : readEntries({ ...inside, id: `${id}/${kind}` }, fields.get(kind), kind),
  });
  const sections = (['pre_tasks', 'roles', 'tasks', 'post_tasks'] as const).map(section);
  const handlers = readHandlers({ ...inside, id: `${id}/handlers` }, fields.get('handlers'), readers);
  const settings = readSettings(loading, fields);
  const varsSchema = readVarsSchema(loading, fields.get('vars_schema'));
  warnOfEmpty(loading, fields);
  return {
    id,
    at: node.at,
    ...settings,
    hosts,
    keywords,
    vars: playOwn,
    ...(varsSchema === undefined ? {} : { varsSchema }),
    varsFiles,
    varsPrompt: readVarsPrompt(loading, fields.get('vars_prompt')),
    roles: parts.roles,
    sections: sections.filter((one) => one.entries.length > 0),
    handlers: [...parts.roleHandlers, ...handlers, ...parts.importedHandlers],
    baseDir,
  };
}

/** Warns about a play that has no tasks and does not gather facts. */
function warnOfEmpty(loading: Loading, fields: Fields): void {
  const parts = ['pre_tasks', 'roles', 'tasks', 'post_tasks'].map(fields.get);
  if (
    parts.some(
      (node) => node !== undefined && !(node.kind === 'sequence' ? node.items.length === 0 : node.kind === 'scalar'),
    )
  )
    return;
  const gather = fields.get('gather_facts');
  if (gather?.kind !== 'scalar' || gather.value !== false) return;
  loading.report.warning(
    'playbook/empty-play',
    fields.at,
    'This play has no tasks and gathers no facts, so it does nothing',
  );
}

/** Reads `hosts`. If it is missing or invalid, which is reported, the play is checked for any hosts. */
function readHosts(loading: Loading, fields: Fields, at: Location): Term {
  const anyHosts: Term = { kind: 'list', items: [], at };
  const node = fields.get('hosts');
  if (node === undefined) {
    const [first] = fields.entries.values();
    loading.report.error(
      'playbook/no-hosts',
      first?.key.at ?? at,
      'This play does not say on which hosts it runs',
      'Add "hosts: ..."',
    );
    return anyHosts;
  }
  const isEmpty =
    node.kind === 'scalar'
      ? node.value === null || node.value === ''
      : node.kind === 'sequence' && node.items.length === 0;
  if (isEmpty) {
    loading.report.error(
      'playbook/no-hosts',
      node.at,
      'hosts is empty, so the play would do nothing',
      'Name a host or group',
    );
    return anyHosts;
  }
  if (node.kind === 'scalar') return textTerm(loading, node, 'hosts') ?? anyHosts;
  return { kind: 'list', items: textTerms(loading, node, 'hosts'), at: node.at };
}

type Settings = Pick<
  Play,
  | 'name'
  | 'order'
  | 'strategy'
  | 'serial'
  | 'rolling'
  | 'maxFailPercentage'
  | 'gatherFacts'
  | 'gathering'
  | 'forceHandlers'
>;

function readSettings(loading: Loading, fields: Fields): Settings {
  const get = <T>(name: string, read: (node: YamlNode) => T | undefined): T | undefined => {
    const node = fields.get(name);
    return node === undefined || isNothing(node) ? undefined : read(node);
  };
  const name = get('name', (node) => textTerm(loading, node, 'name'));
  const maxFail = get('max_fail_percentage', (node) => numberTerm(loading, node, 'max_fail_percentage', 'percentage'));
  const rolling = get('rolling', (node) => readRolling(loading, node).rolling);
  const serial = fields.get('serial');
  if (rolling !== undefined && serial !== undefined && !isNothing(serial)) {
    const message = 'serial has no effect beside rolling, which has batches of its own';
    loading.report.error(
      'playbook/serial-and-rolling',
      serial.at,
      message,
      'Say with "batch" of rolling how many hosts go at once',
    );
  }
  return {
    ...(name === undefined ? {} : { name }),
    order: get('order', (node) => wordTerm(loading, node, 'order', orders)),
    strategy: get('strategy', (node) => readStrategy(loading, node)),
    serial: readBatch(loading, fields, 'serial'),
    ...(rolling === undefined ? {} : { rolling }),
    ...(maxFail === undefined ? {} : { maxFailPercentage: maxFail }),
    gatherFacts: get('gather_facts', (node) => booleanTerm(loading, node, 'gather_facts')),
    gathering: readGathering(loading, fields),
    forceHandlers: get('force_handlers', (node) => booleanTerm(loading, node, 'force_handlers')),
  };
}

/** Reads `gather_subset` as an argument of the module that gathers facts, which knows the names of the subsets. */
function readGathering(loading: Loading, fields: Fields): Args {
  const { at } = fields;
  const entry = fields.entries.get('gather_subset');
  const module = loading.options.registry.find('setup');
  if (entry === undefined || module === undefined || isNothing(entry.value))
    return { kind: 'mapping', entries: new Map(), at };
  // Unlike that of the module, the keyword does not split a text at its commas.
  const { value } = entry;
  const subset: YamlNode = value.kind === 'scalar' ? { kind: 'sequence', items: [value], at: value.at } : value;
  const entries = [{ key: entry.key, name: 'gather_subset', value: subset }];
  return readArguments(loading, module, { at, entries }, { name: 'setup', at: entry.key.at }, new Set());
}

function readStrategy(loading: Loading, node: YamlNode): Term | undefined {
  const prefix = 'ansible.builtin.';
  const short =
    node.kind === 'scalar' && typeof node.value === 'string' && node.value.startsWith(prefix)
      ? { ...node, value: node.value.slice(prefix.length) }
      : node;
  return wordTerm(loading, short, 'strategy', strategies);
}

function readRoles(where: Where, node: YamlNode | undefined): readonly Entry[] {
  if (node === undefined || isNothing(node)) return [];
  if (node.kind !== 'sequence') {
    wrongType(where.loading, node, 'roles', 'a list of roles');
    return [];
  }
  return node.items.flatMap((item, index) => {
    const inside = { ...where, id: `${where.id}/roles/${index}` };
    const use = readRoleUse(inside, item);
    const found = use === undefined ? undefined : readUsedRole(inside, use, where.parts.roleHandlers, readers);
    if (use === undefined || found === undefined) return [];
    where.parts.roles.push(found.role);
    if (use.rolling === undefined || found.entries.length === 0) return found.entries;
    const block: Block = {
      kind: 'block',
      id: inside.id,
      at: use.at,
      entries: found.entries,
      rescue: [],
      always: [],
      rolling: use.rolling,
    };
    return [block];
  });
}

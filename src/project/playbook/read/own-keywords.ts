import { didYouMean } from '../../../core/suggest.ts';
import type { Level, Term, Variables } from '../../../language/vars/term.ts';
import type { YamlNode } from '../../../language/yaml/node.ts';
import { collectionsIn } from './bridged.ts';
import type { Fields } from './fields.ts';
import type { OwnKeywords } from '../inherit.ts';
import type { Loading } from '../loading.ts';
import { readModuleDefaults } from './module-defaults.ts';
import { isNothing, isTemplated, readTerm } from './text.ts';
import { booleanTerm, conditions, kindOf, literalTexts, numberTerm, textTerm } from './values.ts';
import { readVariables } from './variables.ts';

type Mutable<T> = { -readonly [Key in keyof T]: T[Key] };

const booleans = {
  become: 'become',
  ignore_errors: 'ignoreErrors',
  ignore_unreachable: 'ignoreUnreachable',
  any_errors_fatal: 'anyErrorsFatal',
  check_mode: 'checkMode',
  diff: 'diff',
  no_log: 'noLog',
  run_once: 'runOnce',
  delegate_facts: 'delegateFacts',
} as const;

const texts = {
  become_user: 'becomeUser',
  become_method: 'becomeMethod',
  become_flags: 'becomeFlags',
  become_exe: 'becomeExe',
  remote_user: 'remoteUser',
  connection: 'connection',
  delegate_to: 'delegateTo',
} as const;

const numbers = { port: 'port', throttle: 'throttle', timeout: 'timeout' } as const;

type ReadTerm = (loading: Loading, node: YamlNode, what: string) => Term | undefined;

function readers(names: Readonly<Record<string, TermKey>>, read: ReadTerm) {
  return Object.entries(names).map(([name, key]) => [name, { key, read }] as const);
}

/** The keywords whose value is one term. */
const ofOneTerm = new Map([
  ...readers(booleans, booleanTerm),
  ...readers(texts, textTerm),
  ...readers(numbers, (loading, node, what) => numberTerm(loading, node, what, 'integer')),
]);

/** Reads the inheritable keywords of one entry. Keywords that are not allowed there were already reported. */
export function ownKeywords(loading: Loading, fields: Fields, level: Level, origin: string): OwnKeywords {
  const own: Mutable<OwnKeywords> = {};
  for (const [name, { value }] of fields.entries) {
    const keyword = ofOneTerm.get(name);
    if (keyword === undefined || isNothing(value)) continue;
    const term = keyword.read(loading, value, name);
    if (term !== undefined) own[keyword.key] = term;
  }

  const when = fields.get('when');
  if (when !== undefined && isNothing(when))
    loading.report.warning(
      'playbook/empty-condition',
      when.at,
      'when has no condition',
      'Write one or remove the keyword',
    );
  else if (when !== undefined) own.when = conditions(loading, when, 'when');
  const tags = fields.get('tags');
  if (tags !== undefined) own.tags = literalTexts(loading, tags, 'tags', true).map((tag) => tag.text);
  const collections = collectionsIn(fields);
  if (collections.length > 0) own.collections = collections;
  const environment = fields.get('environment');
  if (environment !== undefined) own.environment = environmentTerms(loading, environment);
  const defaults = fields.get('module_defaults');
  if (defaults !== undefined) own.moduleDefaults = readModuleDefaults(loading, defaults);
  const vars = fields.get('vars');
  if (vars !== undefined) own.vars = ownVariables(readVariables(loading, vars, level, origin));
  return own;
}

type TermKey =
  | (typeof booleans)[keyof typeof booleans]
  | (typeof texts)[keyof typeof texts]
  | (typeof numbers)[keyof typeof numbers];

function ownVariables(variables: Variables): readonly Variables[] {
  return variables.size === 0 ? [] : [variables];
}

const words = [
  ['become_method', ['sudo', 'su', 'doas']],
  ['connection', ['ssh', 'openssh', 'local', 'smart', 'paramiko', 'paramiko_ssh', 'auto']],
] as const;

/** Reports a way to reach a host that hlb does not have. */
export function checkWords(loading: Loading, keywords: OwnKeywords): void {
  for (const [name, known] of words) {
    const term = keywords[texts[name]];
    if (term?.kind !== 'constant' || typeof term.value !== 'string') continue;
    const text = term.value.replace(/^ansible\.(builtin|legacy)\./, '').replace(/^community\.general\./, '');
    if (known.some((word) => word === text)) continue;
    loading.report.error(
      'playbook/unknown-value',
      term.at,
      `${name} expects one of ${known.map((word) => `"${word}"`).join(', ')}, found "${term.value}"`,
      didYouMean(text, known),
    );
  }
}

/** Reads an environment: a mapping, a list of mappings, or a template that returns a mapping. */
function environmentTerms(loading: Loading, node: YamlNode): readonly Term[] {
  if (isNothing(node)) return [];
  const nodes = node.kind === 'sequence' ? node.items : [node];
  return nodes.flatMap((item) => {
    if (item.kind === 'mapping' || isTemplated(item)) return [readTerm(loading, item)];
    const message = `environment expects a mapping from names to values, found ${kindOf(item)}`;
    loading.report.warning('playbook/wrong-type', item.at, message, 'As in Ansible, it has no effect');
    return [];
  });
}

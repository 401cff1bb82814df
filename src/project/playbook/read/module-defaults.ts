import { didYouMean } from '../../../core/suggest.ts';
import { parameterName } from '../../../modules/contract/arguments.ts';
import type { Module } from '../../../modules/contract/define.ts';
import type { Term } from '../../../language/vars/term.ts';
import type { YamlNode } from '../../../language/yaml/node.ts';
import { argumentNode, literalOf } from './arguments/argument-node.ts';
import { unknownParameter } from './arguments/arguments.ts';
import type { Loading } from '../loading.ts';
import type { Keywords } from '../tree.ts';
import { isNothing, isTemplated, readTerm } from './text.ts';
import { fieldProblems, isOpen } from './arguments/validate.ts';
import { scalarText, wrongType } from './values.ts';

/** Reads `module_defaults`, which maps module names to arguments. They are checked like the arguments of a task. */
export function readModuleDefaults(loading: Loading, node: YamlNode): readonly ReadonlyMap<string, Term>[] {
  const nodes = node.kind === 'sequence' ? node.items : [node];
  return nodes.flatMap((item) => {
    if (isNothing(item)) return [];
    if (item.kind !== 'mapping') {
      wrongType(loading, item, 'module_defaults', 'a mapping from modules to arguments');
      return [];
    }
    const found = new Map<string, Term>();
    for (const { key, value } of item.entries) {
      const name = scalarText(key);
      const module = moduleNamed(loading, name);
      if (module !== undefined) found.set(module.name, defaultsOf(loading, module, value));
      else if (name.startsWith('group/')) {
        // The members are known only from their tasks.
        if (loading.options.bridge !== undefined)
          found.set(name.replace('/ansible.builtin.', '/'), readTerm(loading, value));
      } else {
        loading.report.warning(
          'playbook/unknown-default',
          key.at,
          `module_defaults names "${name}", which is not a module of hlb`,
          didYouMean(name, loading.options.registry.names()),
        );
      }
    }
    for (const { key, value } of item.entries) {
      for (const module of membersOf(loading, scalarText(key)))
        found.set(module.name, merged(defaultsOf(loading, module, knownTo(module, value)), found.get(module.name)));
    }
    return [found];
  });
}

function moduleNamed({ options: { registry, bridge } }: Loading, name: string): Module | undefined {
  if (name.startsWith('group/')) return undefined;
  const found = registry.find(name) ?? bridge?.find(name, { collections: [], first: undefined });
  return found === undefined || 'because' in found ? undefined : found;
}

/** Makes the defaults of the groups of a bridged module its own. */
export function withGroupDefaults(module: Module, keywords: Keywords): Keywords {
  const innermost = (name: string): Term | undefined =>
    keywords.moduleDefaults.findLast((one) => one.has(name))?.get(name);
  const ofGroups = module.bridged?.groups.flatMap((group) => innermost(group) ?? []) ?? [];
  if (ofGroups.length === 0) return keywords;
  const all = ofGroups.reduceRight<Term | undefined>((own, group) => merged(group, own), innermost(module.name));
  return all === undefined ? keywords : { ...keywords, moduleDefaults: [new Map([[module.name, all]])] };
}

function membersOf({ options: { registry } }: Loading, name: string): readonly Module[] {
  const group = /^group\/(?:(?:kubernetes\.core|community\.kubernetes)\.)?(\w+)$/.exec(name)?.[1];
  if (group === undefined) return [];
  return registry
    .names()
    .flatMap((one) => registry.find(one) ?? [])
    .filter((module) => module.actionGroup === group);
}

/** The defaults of a group may have parameters that only some of its modules take. */
function knownTo(module: Module, node: YamlNode): YamlNode {
  if (node.kind !== 'mapping') return node;
  const entries = node.entries.filter(({ key }) => parameterName(module, scalarText(key)) in module.params.shape);
  return { ...node, entries };
}

/** The defaults of a module override those of its group. */
function merged(group: Term, own: Term | undefined): Term {
  if (own?.kind !== 'mapping' || group.kind !== 'mapping') return own ?? group;
  return { ...own, entries: [...group.entries, ...own.entries] };
}

function defaultsOf(loading: Loading, module: Module, node: YamlNode): Term {
  if (isTemplated(node) || isNothing(node)) return readTerm(loading, node);
  if (node.kind !== 'mapping') {
    wrongType(loading, node, `module_defaults of "${module.name}"`, 'a mapping of arguments');
    return { kind: 'mapping', entries: [], at: node.at };
  }
  const entries = node.entries.flatMap(({ key, value }) => {
    const name = parameterName(module, scalarText(key));
    const schema = module.params.shape[name];
    if (schema === undefined && !isOpen(module)) {
      unknownParameter(loading, module, scalarText(key), key.at, module.name);
      return [];
    }
    const meant = schema === undefined ? value : argumentNode(loading, value, schema, 'bridged' in module);
    fieldProblems(loading, { name, schema, literal: literalOf(meant), node: meant, key: key.at }, module.name);
    const written: Term = { kind: 'constant', value: name, at: key.at };
    return [{ key: written, value: readTerm(loading, meant) }];
  });
  return { kind: 'mapping', entries, at: node.at };
}

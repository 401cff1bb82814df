import type { Diagnostic } from '../../core/diagnostic.ts';
import type { Location } from '../../core/source.ts';
import type { YamlMapping, YamlNode, YamlScalar } from '../yaml/node.ts';
import { isMagicName, isModelName, isReservedName, isVariableName } from './names.ts';
import type { Level, Variable, Variables } from './term.ts';
import { type TermOptions, termOf } from './term-of.ts';

export interface CompiledVariables {
  readonly variables: Variables;
  readonly diagnostics: readonly Diagnostic[];
}

/**
 * Compiles the variables that a mapping declares. A value with an error is kept, so that uses of its name do not count as
 * undefined.
 */
export function variablesOf(
  mapping: YamlMapping,
  level: Level,
  origin: string,
  options: TermOptions = {},
): CompiledVariables {
  const variables = new Map<string, Variable>();
  const diagnostics: Diagnostic[] = [];
  for (const { key, value } of mapping.entries) {
    const name = typeof key.value === 'string' ? key.value : key.text;
    const compiled = termOf(value, options);
    const ofName = nameDiagnostics(name, level, key.at).map((one) =>
      isCutByComma(key, value) ? { ...one, help: `In "{ }" a comma ends the value before it: quote that value` } : one,
    );
    diagnostics.push(...ofName, ...compiled.diagnostics);
    variables.set(name, { term: compiled.term, level, origin });
  }
  return { variables, diagnostics };
}

/** Returns true for a key like `b` in `{tags: a,b}`, which a comma cut off from the value before it. */
function isCutByComma({ at }: YamlScalar, value: YamlNode): boolean {
  return value.kind === 'scalar' && value.text === '' && /[^\s,{]\s*,\s*$/.test(at.source.text.slice(0, at.start));
}

/** Compiles variables like `variablesOf`, from a node that should be a mapping. An empty file has no variables. */
export function variablesOfNode(
  node: YamlNode | undefined,
  level: Level,
  origin: string,
  options: TermOptions = {},
): CompiledVariables {
  if (node?.kind === 'mapping') return variablesOf(node, level, origin, options);
  if (node === undefined || (node.kind === 'scalar' && node.value === null))
    return { variables: new Map(), diagnostics: [] };
  const found = node.kind === 'sequence' ? 'a list' : 'a single value';
  const diagnostic: Diagnostic = {
    code: 'vars/not-a-mapping',
    severity: 'error',
    message: `Expected variables as "name: value", found ${found}`,
    at: node.at,
  };
  return { variables: new Map(), diagnostics: [diagnostic] };
}

/** Returns the diagnostics for the name of a variable. */
export function nameDiagnostics(name: string, level: Level, at: Location): readonly Diagnostic[] {
  if (!isVariableName(name)) {
    return [
      {
        code: 'vars/invalid-name',
        severity: lenient.has(level) ? 'warning' : 'error',
        message: `"${name}" is not a name that an expression can use`,
        at,
        help: `Use letters, digits and "_", such as "${safeName(name)}"`,
      },
    ];
  }
  if (isModelName(name)) return [readOnlyName(name, at)];
  if (isMagicName(name)) {
    return [
      {
        code: 'vars/magic-name',
        severity: 'warning',
        message: `"${name}" is set by hlb, so this value is never read`,
        at,
      },
    ];
  }
  if (isReservedName(name)) {
    return [
      {
        code: 'vars/reserved-name',
        severity: 'warning',
        message: `"${name}" is also a keyword of playbooks, which is easily confused`,
        at,
      },
    ];
  }
  return [];
}

/** Refuses a definition of `hlb_cluster` or `hlb_node`. */
export function readOnlyName(name: string, at: Location): Diagnostic {
  return {
    code: 'vars/read-only',
    severity: 'error',
    message: `"${name}" is read-only: hlb computes it from the inventory`,
    at,
    help: 'Give the setting itself a value, such as "lb_port: 17443"; "hlb doc settings" lists them',
  };
}

/** Levels at which Ansible accepts any name. Such variables can still be read through `hostvars` and `vars`. */
const lenient: ReadonlySet<Level> = new Set<Level>([
  'role-default',
  'inventory-group-all',
  'inventory-group-vars-all',
  'playbook-group-vars-all',
  'inventory-group',
  'inventory-group-vars',
  'playbook-group-vars',
  'inventory-host',
  'inventory-host-vars',
  'playbook-host-vars',
  'fact',
  'vars-file',
  'role',
  'role-param',
  'include-vars',
]);

function safeName(name: string): string {
  const safe = name.replace(/[^A-Za-z0-9_]/g, '_').replace(/^(?=\d)/, '_') || 'name';
  return isVariableName(safe) ? safe : `${safe}_`;
}

/** Joins the parts of one layer, such as the files of a folder. Later ones win. */
export function joinVariables(parts: readonly Variables[]): Variables {
  const joined = new Map<string, Variable>();
  for (const [name, variable] of parts.flatMap((part) => [...part])) {
    const replaces = joined.get(name);
    joined.set(name, replaces === undefined ? variable : { ...variable, replaces });
  }
  return joined;
}

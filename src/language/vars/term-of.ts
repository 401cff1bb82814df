import type { Diagnostic } from '../../core/diagnostic.ts';
import { getOrAdd } from '../../core/memo.ts';
import { compileTemplate, hasTemplate } from '../expr/compile.ts';
import type { YamlEntry, YamlMapping, YamlNode, YamlScalar, YamlSequence } from '../yaml/node.ts';
import type { Term } from './term.ts';
import type { Decrypt } from './vault.ts';
import { plainValue } from './yaml11.ts';

export interface TermOptions {
  /** Decrypts `!vault` values. If absent, each one is a diagnostic. */
  readonly decrypt?: Decrypt | undefined;
  /** True if the text is JSON, where the YAML 1.1 rules do not apply. */
  readonly json?: boolean;
}

export interface CompiledTerm {
  readonly term: Term;
  readonly diagnostics: readonly Diagnostic[];
}

/** Compiled terms by YAML node, so that a file used by many plays is compiled only once. */
const compiledBefore = new WeakMap<
  YamlNode,
  { readonly with: TermOptions['decrypt']; readonly compiled: CompiledTerm }
>();

/** Compiles every string of a YAML tree once. A string that cannot be read is kept as written. */
export function termOf(node: YamlNode, options: TermOptions = {}): CompiledTerm {
  if (options.json === true) return compileTree(node, options);
  const known = compiledBefore.get(node);
  if (known !== undefined && known.with === options.decrypt) return known.compiled;
  const compiled = compileTree(node, options);
  compiledBefore.set(node, { with: options.decrypt, compiled });
  return compiled;
}

function compileTree(node: YamlNode, options: TermOptions): CompiledTerm {
  const diagnostics: Diagnostic[] = [];
  const report = (diagnostic: Diagnostic): void => void diagnostics.push(diagnostic);
  const term = compile(node, { options, unsafe: false, report, compiled: new Map() });
  return { term, diagnostics };
}

interface Context {
  readonly options: TermOptions;
  /** True below an `!unsafe` tag, where no string is a template. */
  readonly unsafe: boolean;
  readonly report: (diagnostic: Diagnostic) => void;
  /** All aliases of a node share its term. */
  readonly compiled: Map<YamlNode, Term>;
}

function compile(node: YamlNode, context: Context): Term {
  return getOrAdd(context.compiled, node, () => compileNode(node, context));
}

function compileNode(node: YamlNode, context: Context): Term {
  if (node.kind === 'scalar') return scalar(node, context);
  if (context.options.json === true && node.kind === 'mapping' && node.entries.length === 1) {
    const marked = markedInJson(node.entries[0], context);
    if (marked !== undefined) return marked;
  }
  const inner = within(node, context);
  if (node.kind === 'sequence')
    return { kind: 'list', items: node.items.map((item) => compile(item, inner)), at: node.at };
  const entries = node.entries.map(({ key, value }) => ({ key: keyTerm(key, inner), value: compile(value, inner) }));
  return { kind: 'mapping', entries, at: node.at };
}

/** Compiles a key as a constant, because Ansible does not evaluate templates in keys. */
function keyTerm(key: YamlScalar, context: Context): Term {
  return constant(key, readAsAnsible(key, context));
}

/** Reads Ansible's JSON form of YAML tags: `{"__ansible_unsafe": "text"}` and `{"__ansible_vault": "text"}`. */
function markedInJson(entry: YamlEntry | undefined, context: Context): Term | undefined {
  if (entry?.value.kind !== 'scalar') return undefined;
  if (entry.key.text === '__ansible_unsafe') return constant(entry.value, entry.value.value);
  return entry.key.text === '__ansible_vault' ? vault(entry.value, context) : undefined;
}

function within(node: YamlSequence | YamlMapping, context: Context): Context {
  return node.tag === '!unsafe' && !context.unsafe ? { ...context, unsafe: true, compiled: new Map() } : context;
}

function scalar(node: YamlScalar, context: Context): Term {
  switch (node.tag ?? '') {
    case '!unsafe':
      return constant(node, typeof node.value === 'string' ? node.value : node.text);
    case '!vault':
    case '!vault-encrypted':
      return vault(node, context);
    default:
      return plain(node, context);
  }
}

function plain(node: YamlScalar, context: Context): Term {
  const value = readAsAnsible(node, context);
  if (typeof value !== 'string' || context.unsafe || !hasTemplate(value)) return constant(node, value);
  const compiled = compileTemplate(value, node.place);
  for (const diagnostic of compiled.ok ? compiled.warnings : compiled.diagnostics) context.report(diagnostic);
  const template = compiled.ok ? compiled.value : compiled.readable;
  return template === undefined ? constant(node, value) : { kind: 'template', template, at: node.at };
}

function readAsAnsible(node: YamlScalar, context: Context): YamlScalar['value'] {
  if (node.style !== 'plain' || node.tag !== undefined || context.options.json === true) return node.value;
  const value = plainValue(node.text);
  if (Object.is(value, node.value)) return value;
  context.report(yaml11Warning(node, value));
  return value;
}

function yaml11Warning(node: YamlScalar, value: YamlScalar['value']): Diagnostic {
  const { text, at } = node;
  if (typeof value === 'boolean') {
    return {
      code: 'vars/yaml11-boolean',
      severity: 'warning',
      message: `"${text}" without quotes is ${value} in Ansible's YAML, and is taken so`,
      at,
      help: `Write ${value}, or "${text}" in quotes where the text is meant`,
    };
  }
  return {
    code: 'vars/yaml11-number',
    severity: 'warning',
    message:
      typeof value === 'string'
        ? `"${text}" without quotes is a text in Ansible's YAML, and is taken so`
        : `"${text}" without quotes is the number ${value} in Ansible's YAML, and is taken so`,
    at,
    help: `Write it in quotes where the text is meant, and in plain decimal where the number is meant`,
  };
}

function vault(node: YamlScalar, context: Context): Term {
  const text = typeof node.value === 'string' ? node.value : node.text;
  const opened = context.options.decrypt?.(text, node.at);
  if (opened?.ok === true) return { kind: 'constant', value: opened.value, at: node.at, ciphertext: text };
  context.report({
    code: 'vars/vault-locked',
    severity: 'error',
    message: opened === undefined ? 'This value is encrypted, and no vault password was given' : opened.error,
    at: node.at,
    help: 'Give the password with --vault-password-file or --ask-vault-pass',
  });
  return { kind: 'unknown', because: 'A value is encrypted, and its vault is not open', at: node.at };
}

function constant(node: YamlScalar, value: YamlScalar['value']): Term {
  const kept = node.style === 'plain' && typeof value !== 'string' && node.text !== '';
  return { kind: 'constant', value, at: node.at, ...(kept && { text: node.text }) };
}

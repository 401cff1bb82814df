import { formatDiagnostics } from '../../core/diagnostic-text.ts';
import { hasErrors } from '../../core/diagnostic.ts';
import { perObject, perText } from '../../core/memo.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { readingText } from '../../core/text-file.ts';
import { fromData, isDataObject, isList, isMapping, type DataObject, toData, type Value } from '../../core/value.ts';
import { compileTemplate, hasTemplate } from '../../language/expr/compile.ts';
import { isNothing } from '../../project/playbook/read/text.ts';
import type { Term, Variable, Variables } from '../../language/vars/term.ts';
import { variablesOf } from '../../language/vars/variables.ts';
import { plainValue } from '../../language/vars/yaml11.ts';
import type { YamlScalar } from '../../language/yaml/node.ts';
import { parseYaml } from '../../language/yaml/parse.ts';
import { toValue } from '../../language/yaml/value.ts';
import type { RunOptions } from '../options.ts';

/** What the files of variables need: a reader, and the passwords for encrypted values. */
type VarsSource = Pick<RunOptions, 'readFile' | 'decrypt'>;

function textAt(path: string, readFile: VarsSource['readFile']): Result<string, string> {
  const text = readingText(() => readFile(path));
  if (!text.ok) return err(text.error.message);
  return text.value === undefined ? err(`Cannot read "${path}"`) : ok(text.value);
}

/** Reads the variables of a YAML or JSON file with their templates and places. Returns errors as readable text. */
export function readVariables(
  path: string,
  origin: string,
  { readFile, decrypt }: VarsSource,
): Result<Variables, string> {
  const text = textAt(path, readFile);
  if (!text.ok) return text;
  const parsed = parseYaml({ path, text: text.value });
  const complain = (diagnostics: typeof parsed.diagnostics): Result<Variables, string> =>
    err(formatDiagnostics(diagnostics, 'text', { color: false }));
  if (hasErrors(parsed.diagnostics)) return complain(parsed.diagnostics);
  if (parsed.root === undefined || isNothing(parsed.root)) return ok(new Map());
  if (parsed.root.kind !== 'mapping') return err(`Expected "${path}" to hold a mapping of variables`);
  const { variables, diagnostics } = variablesOf(parsed.root, 'vars-file', origin, { decrypt });
  return hasErrors(diagnostics) ? complain(diagnostics) : ok(variables);
}

/**
 * Reads the variables of a file as plain data, with templates as text. Text that must not be evaluated, such as a
 * decrypted value, becomes a template that returns it.
 */
export type VarsReader = (path: string) => Result<DataObject, string>;

/** Creates a reader that parses a file again only if its text has changed. */
export function createVarsReader({ readFile, decrypt }: VarsSource): VarsReader {
  const parse = perText(({ path, text }) => parseVars(path, text, decrypt));
  return (path) => {
    const text = textAt(path, readFile);
    return text.ok ? parse({ path, text: text.value }) : text;
  };
}

function parseVars(path: string, text: string, decrypt: VarsSource['decrypt']): Result<DataObject, string> {
  const { root, diagnostics } = parseYaml({ path, text });
  if (hasErrors(diagnostics)) return err(formatDiagnostics(diagnostics, 'text', { color: false }));
  if (root === undefined || isNothing(root)) return ok({});
  let problem: string | undefined;
  const read = (scalar: YamlScalar): Value => {
    const written = typeof scalar.value === 'string' ? scalar.value : scalar.text;
    if (scalar.tag === '!unsafe') return literal(written);
    if (scalar.tag !== '!vault' && scalar.tag !== '!vault-encrypted') return readAsAnsible(scalar);
    const opened = decrypt?.(written, scalar.at) ?? err('no vault password was given');
    if (opened.ok) return literal(opened.value);
    problem ??= `Cannot decrypt a value of "${path}": ${opened.error}`;
    return '';
  };
  const value = toData(toValue(root, read));
  if (problem !== undefined) return err(problem);
  return isDataObject(value) ? ok(value) : err(`Expected "${path}" to hold a mapping of variables`);
}

/** Returns a text whose evaluation results in `text`. */
function literal(text: string): string {
  if (!hasTemplate(text)) return text;
  return `{% raw %}${text.replaceAll('endraw', 'end{% endraw %}{% raw %}raw')}{% endraw %}`;
}

/** Reads a scalar without quotes by the rules of YAML 1.1, so that `0644` and `yes` mean the same as in other variables. */
function readAsAnsible({ style, tag, text, value }: YamlScalar): Value {
  return style === 'plain' && tag === undefined ? plainValue(text) : value;
}

/** Creates the variables of `include_vars` from plain data, once for all hosts, and compiles the templates in it. */
export const includedVariables = perObject((data: DataObject): Variables => {
  const entries = Object.entries(data).map(([name, value]): [string, Variable] => [
    name,
    { term: termOf(fromData(value), name), level: 'include-vars', origin: 'include_vars' },
  ]);
  return new Map(entries);
});

function termOf(value: Value, name: string): Term {
  const source = { path: `(variable ${name})`, text: typeof value === 'string' ? value : '' };
  const at = { source, start: 0, end: source.text.length };
  if (typeof value === 'string' && hasTemplate(value)) {
    const compiled = compileTemplate(value, (start, end) => ({ source, start, end }));
    if (compiled.ok) return { kind: 'template', template: compiled.value, at };
  }
  if (isList(value)) return { kind: 'list', items: value.map((item) => termOf(item, name)), at };
  if (isMapping(value)) {
    return {
      kind: 'mapping',
      entries: [...value].map(([key, item]) => ({ key: termOf(key, name), value: termOf(item, name) })),
      at,
    };
  }
  return { kind: 'constant', value, at };
}

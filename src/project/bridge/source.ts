import { existsSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import type { ModuleFile } from './search.ts';

/**
 * How a module takes its arguments:
 * https://docs.ansible.com/ansible/latest/dev_guide/developing_program_flow_modules.html#types-of-modules
 */
export type Style = 'python' | 'json-inside' | 'json-file' | 'key-value' | 'binary';

/** A module with its content. */
export interface ModuleSource extends ModuleFile {
  readonly bytes: Buffer;
  /** Empty for a binary. */
  readonly text: string;
  readonly style: Style | 'powershell';
}

export function readSource(file: ModuleFile): ModuleSource {
  const read = readFileSync(file.path);
  if (read.subarray(0, 1024).includes(0)) return { ...file, bytes: read, text: '', style: 'binary' };
  // Latin-1 keeps the bytes of any encoding.
  const text = read
    .toString('latin1')
    .replace('#<<INCLUDE_ANSIBLE_MODULE_COMMON>>', 'from ansible.module_utils.basic import *');
  return { ...file, bytes: Buffer.from(text, 'latin1'), text, style: styleOf(text, file.path) };
}

function styleOf(text: string, path: string): ModuleSource['style'] {
  if (/(from|import) +(\.{2,} *|ansible\.|ansible_collections\.\w+\.\w+\.plugins\.)module_utils/.test(text))
    return 'python';
  if (existsSync(`${path.replace(/\.(py|ps1)$/, '')}.ps1`)) return 'powershell';
  if (text.includes('<<INCLUDE_ANSIBLE_MODULE_JSON_ARGS>>')) return 'json-inside';
  return text.includes('WANT_JSON') ? 'json-file' : 'key-value';
}

/** The program in the first line of a script. */
export interface Interpreter {
  /** Such as `bash`, also for `#!/usr/bin/env bash`. */
  readonly name: string;
  readonly words: readonly string[];
  readonly options: readonly string[];
}

/** Returns the interpreter of a module that Python does not run. */
export function interpreterOf({ style, text }: ModuleSource): Interpreter | undefined {
  if (style === 'python' || style === 'binary') return undefined;
  const words = (/^#!(.*\S)/.exec(text)?.[1] ?? '/bin/sh').trim().split(/\s+/);
  const [program = '', ...options] = basename(words[0] ?? '') === 'env' ? words.slice(1) : words;
  return basename(program).startsWith('python') ? undefined : { name: basename(program), words, options };
}

/** A parameter as the Python code of a module declares it. */
export interface Declared {
  readonly aliases: readonly string[];
  readonly isRequired: boolean;
  readonly hasChoices: boolean;
  readonly isSecret: boolean;
}

const declaration = /(\w+)['"]?\]?\s*[=:]\s*(?:dict\(|\{)/g;

/**
 * Returns what looks like entries of an `argument_spec`, at any depth. The documentation does not say which of them are
 * secret.
 */
export function declaredIn(text: string): readonly (readonly [string, Declared])[] {
  return [...text.matchAll(declaration)].map(({ 0: head, 1: name = '', index }) => {
    const spec = ownText(text, index + head.length);
    return [
      name,
      {
        aliases: /aliases['"]?\s*[=:]\s*[[(]([^\])]*)/.exec(spec)?.[1]?.match(/[\w-]+/g) ?? [],
        isRequired: /required['"]?\s*[=:]\s*True/.test(spec),
        hasChoices: spec.includes('choices'),
        isSecret: /no_log['"]?\s*[=:]\s*True/.test(spec),
      },
    ];
  });
}

/** Returns the text of a Python mapping up to its closing bracket, without comments and the mappings inside it. */
function ownText(text: string, from: number): string {
  const token = /#.*|'(?:[^'\\\n]|\\.)*'|"(?:[^"\\\n]|\\.)*"|dict\(|\w+|[^]/y;
  const open: string[] = [];
  let own = '';
  token.lastIndex = from;
  for (let found = token.exec(text); found !== null; found = token.exec(text)) {
    const [word] = found;
    if (['dict(', '(', '{'].includes(word)) open.push(word);
    if (!word.startsWith('#') && open.every((one) => one === '(')) own += word;
    if ((word === ')' || word === '}') && open.pop() === undefined) break;
  }
  return own;
}

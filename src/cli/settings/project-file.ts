import { dirname, join } from 'node:path';
import { type Diagnostic, strictly } from '../../core/diagnostic.ts';
import type { Location, Source } from '../../core/source.ts';
import { didYouMean } from '../../core/suggest.ts';
import { truthOf } from '../../language/python/truth.ts';
import type { YamlNode } from '../../language/yaml/node.ts';
import { parseYaml } from '../../language/yaml/parse.ts';
import type { CliCode } from '../codes.ts';

/** The name of the settings file of a project. */
export const projectFile = 'hlb.yml';

/** The settings of a project, which apply to all commands. Paths are relative to the working directory. */
export interface Settings {
  readonly inventory?: readonly string[];
  readonly vaultPasswordFile?: readonly string[];
  readonly become?: boolean;
  readonly forks?: number;
  readonly ansibleModules?: boolean;
}

export interface Found {
  readonly settings: Settings;
  readonly diagnostics: readonly Diagnostic[];
}

const keys = ['inventory', 'vault_password_file', 'become', 'forks', 'ansible_modules'] as const;

/** Reads the text of `hlb.yml` and reports all errors in it. */
export function readProjectFile(source: Source, home: string): Found {
  const { root, diagnostics: found } = parseYaml(source);
  const diagnostics = found.map(strictly);
  const wrong = (message: string, at: Location, help?: string): undefined => {
    const code: CliCode = 'cli/settings';
    diagnostics.push({ code, severity: 'error', message, at, ...(help === undefined ? {} : { help }) });
  };
  if (root === undefined) return { settings: {}, diagnostics };
  if (root.kind !== 'mapping') {
    wrong('Expected a mapping of settings', root.at, 'Write for example "inventory: hosts.yml"');
    return { settings: {}, diagnostics };
  }
  const paths = (node: YamlNode): readonly string[] | undefined => {
    const items = node.kind === 'sequence' ? node.items : [node];
    const texts = items.flatMap((item) => (item.kind === 'scalar' && item.text !== '' ? [item.text] : []));
    if (texts.length < items.length || texts.length === 0) return wrong('Expected a path or a list of paths', node.at);
    return texts.map((path) => pathFrom(dirname(source.path), path, home));
  };
  let settings: Settings = {};
  for (const { key, value } of root.entries) {
    const name = keys.find((one) => one === key.text);
    const text = value.kind === 'scalar' ? value.text : '';
    if (name === undefined) {
      wrong(`Unknown setting "${key.text}"`, key.at, didYouMean(key.text, keys) ?? `Known: ${keys.join(', ')}`);
    } else if (name === 'become' || name === 'ansible_modules') {
      const isOn = truthOf(text);
      if (isOn !== undefined) settings = { ...settings, [name === 'become' ? name : 'ansibleModules']: isOn };
      else wrong('Expected true or false', value.at);
    } else if (name === 'forks') {
      const forks = Number(text);
      if (Number.isInteger(forks) && forks > 0) settings = { ...settings, forks };
      else wrong('Expected an integer from 1', value.at);
    } else {
      const read = paths(value);
      if (read !== undefined) settings = { ...settings, [name === 'inventory' ? name : 'vaultPasswordFile']: read };
    }
  }
  return { settings, diagnostics };
}

/** Resolves a path in a settings file. Returns a list of hosts such as `h1,h2,` unchanged. */
export function pathFrom(folder: string, path: string, home: string): string {
  if (path.includes(',') || path.startsWith('/')) return path;
  return /^~(\/|$)/.test(path) ? join(home, path.slice(1)) : join(folder, path);
}

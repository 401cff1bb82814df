import { hasErrors, ifReached } from '../../core/diagnostic.ts';
import { perKey } from '../../core/memo.ts';
import type { Source } from '../../core/source.ts';
import type { Compiled, Template } from '../../language/expr/api.ts';
import type { Inventory } from '../inventory/model.ts';
import type { GuardRegistry } from '../../modules/contract/guard.ts';
import type { Bridge, Registry } from '../../modules/contract/registry.ts';
import type { Variables } from '../../language/vars/term.ts';
import { type Decrypt, isVaultText } from '../../language/vars/vault.ts';
import type { YamlNode } from '../../language/yaml/node.ts';
import { type ParsedYaml, parseYaml } from '../../language/yaml/parse.ts';
import type { Files } from '../../core/project-files.ts';
import { changingErrors, createReport, type Report } from './read/report.ts';
import { createSize, type Size } from './size.ts';

/** The modules that a playbook can use. */
export type Modules = Registry;

export interface LoadOptions extends Files {
  readonly registry: Modules;
  /** Set by `ansible_modules`. */
  readonly bridge?: Bridge | undefined;
  /** Names of modules that exist but fail to load. Their errors were already reported. */
  readonly brokenModules?: readonly string[];
  /** If absent, checks that need an inventory (undefined variables, unknown host patterns) are skipped. */
  readonly inventory?: Inventory;
  /** True if the hosts were named on the command line: an unknown name is an error then. */
  readonly needsHosts?: boolean;
  /** With `--untrusted`: what is known of an inventory with encrypted files or programs. Only its settings are checked. */
  readonly partialInventory?: Inventory;
  /** Returns the texts of the project's playbooks and templates, also of those that this command does not read. */
  readonly projectTexts?: () => readonly string[];
  /** True for `hlb check`. */
  readonly isCheck?: boolean;
  /** True for `hlb check` without a playbook. */
  readonly isInventoryCheck?: boolean;
  /** Returns the names of playbooks that are found from every folder, for suggestions. */
  readonly commonPlaybooks?: () => readonly string[];
  /** Names of the variables given with `-e`. */
  readonly extraVarNames: readonly string[];
  /** Values of the variables given with `-e`. Absent if no caller needs them. */
  readonly extraVars?: Variables;
  /** Reads an environment variable of the controller. Absent: none is set. */
  readonly env?: (name: string) => string | undefined;
  /** Reports whether a text contains a decrypted value or a password. */
  readonly hasSecret?: (text: string) => boolean;
  /** Decrypts `!vault` values. */
  readonly decrypt?: Decrypt | undefined;
  /** Folders searched for roles, after `roles/` beside the playbook. */
  readonly rolesPaths: readonly string[];
  /** The folder of hlb's own playbooks, whose roles drain the nodes of an operation. */
  readonly shippedFolder?: string;
  /** Folders searched for collections, after `collections/` beside the playbook. */
  readonly collectionsPaths?: readonly string[];
  /** The guards that `rolling.guard` can name. If absent, the names are not checked. */
  readonly guards?: GuardRegistry;
  /** Replaces the YAML parser, so that several readings can share parsed files. */
  readonly parse?: (source: Source) => ParsedYaml;
  /** The template files that were compiled, if several readings share them. */
  readonly templateFiles?: Map<string, Compiled<Template>>;
}

/** The state of one reading of playbooks: its options, its findings and the files already read. */
export interface Loading {
  readonly options: LoadOptions;
  readonly report: Report;
  /**
   * Returns the documents of a file, parsed once. Returns `undefined` if the file does not exist or is not valid YAML,
   * and reports that.
   */
  readonly yaml: (path: string) => YamlFile | undefined;
  /**
   * Variables that a broken task would have set, and names of broken handlers. Their absence is only a consequence, so
   * it is not reported.
   */
  readonly excused: Set<string>;
  readonly excusedHandlers: Set<string>;
  /** Missing files and roles. Any undefined name could have been defined in them. */
  readonly gaps: Set<string>;
  readonly size: Size;
  /** Returns a reading for files that a run may never open. Their errors are reported as warnings. */
  readonly ifRead: () => Loading;
}

export interface YamlFile {
  readonly source: Source;
  /** `undefined` for an empty file. */
  readonly root: YamlNode | undefined;
}

export function createLoading(given: LoadOptions, report = createReport(), size = createSize(report)): Loading {
  // Each use of a role looks for a dozen files, and a role may be used thousands of times.
  const options = {
    ...given,
    readFile: perKey(given.readFile),
    exists: perKey(given.exists),
    list: perKey(given.list),
  };
  const parsed = new Map<string, YamlFile | undefined>();
  const gaps = new Set<string>();
  let ifRead: Loading | undefined;
  const locked = (source: Source): undefined => {
    const at = { source, start: 0, end: source.text.indexOf('\n') };
    const opened = options.decrypt?.(source.text, at);
    const why = opened?.ok === false ? opened.error : 'no vault password was given';
    const help = 'Give the password with --vault-password-file or --ask-vault-pass';
    report.error('vars/vault-locked', at, `"${source.path}" is encrypted: ${why}`, help);
    gaps.add(source.path);
  };
  const read = (path: string): YamlFile | undefined => {
    const text = options.readFile(path);
    if (text === undefined) return undefined;
    const source: Source = { path, text };
    if (isVaultText(text)) return locked(source);
    const result = (options.parse ?? parseYaml)(source);
    report.add(result.diagnostics);
    // With a tab, the structure of the file is unclear, and other errors would only follow from that.
    if (result.diagnostics.some((one) => one.severity === 'error' && one.code === 'yaml/tab-indent')) {
      gaps.add(path);
      return undefined;
    }
    return hasErrors(result.diagnostics) && result.root === undefined ? undefined : { source, root: result.root };
  };
  return {
    options,
    report,
    yaml: (path) => {
      if (!parsed.has(path)) parsed.set(path, read(path));
      return parsed.get(path);
    },
    excused: new Set(),
    excusedHandlers: new Set(),
    gaps,
    size,
    ifRead: () => (ifRead ??= createLoading(options, changingErrors(report, ifReached), size)),
  };
}

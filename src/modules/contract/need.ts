import { perObject } from '../../core/memo.ts';
import type { DataObject } from '../../core/value.ts';
import type { Content } from '../../host/change.ts';
import type { TreeFilter } from './tree-filter.ts';

/**
 * An input from the controller. Paths are searched in Ansible's order: the role's files/ or templates/, the task's
 * directory, the playbook's directory.
 */
export type Need =
  /** The bytes of one file. */
  | {
      readonly kind: 'file';
      readonly src: string;
      /** Set to false to keep an Ansible Vault file encrypted. By default it is decrypted. */
      readonly decrypt?: false;
      /** Set if the module reads the content as text, which must be UTF-8. Otherwise a large file is only a handle for the upload. */
      readonly inMemory?: true;
      /** Set for a script. One from Windows is in memory at any size, so that the module can convert it. */
      readonly isScript?: true;
    }
  /** A file, or a directory with everything below it. */
  | {
      readonly kind: 'tree';
      readonly src: string;
      readonly decrypt?: false;
      /** Set to false to list symlinks in `links`. By default they are followed. */
      readonly followLinks?: false;
      /** Files and folders to skip without reading them. */
      readonly leaveOut?: TreeFilter;
      /** Set to true to get an empty directory instead of an error if nothing is there. */
      readonly mayBeAbsent?: true;
      /** A file below the directory whose content is given as bytes, however large it is; true for all files. */
      readonly withBytes?: string | true;
      /** Set if the plan depends on `sha1` or `md5`. */
      readonly checksums?: true;
      /** The path of a file with private keys of age. `src` is then an encrypted tar archive, which is read in memory. */
      readonly identity?: string;
    }
  /** A `.j2` file rendered with the task's variables. */
  | { readonly kind: 'template'; readonly src: string; readonly options: TemplateOptions }
  /** The parsed YAML or JSON of a variables file. */
  | {
      readonly kind: 'vars';
      readonly src: string;
      /** Set if `src` is a directory: the variables of all its files are merged. */
      readonly folder?: VarsFolder;
    };

/** Selects the files of a directory that hold variables. */
export interface VarsFolder {
  /** Maximum depth; 0 means no limit. */
  readonly depth: number;
  /** Without the leading dot. */
  readonly extensions: readonly string[];
  /** Skips files with other extensions instead of failing. */
  readonly ignoreUnknown: boolean;
  /** Python regular expressions of file names to skip. */
  readonly ignoreFiles: readonly string[];
  /** Python regular expression of the file names to read. Default: all. */
  readonly filesMatching?: string;
  /** Merges mappings that two files define. By default the later file replaces the earlier one. */
  readonly merge: boolean;
}

export interface TemplateOptions {
  readonly trimBlocks: boolean;
  readonly lstripBlocks: boolean;
  readonly newlineSequence: '\n' | '\r\n' | '\r';
  /** Delimiters to use instead of `{{ }}`, `{% %}` and `{# #}`. */
  readonly delimiters?: TemplateDelimiters;
}

export interface TemplateDelimiters {
  readonly variable?: readonly [begin: string, end: string];
  readonly block?: readonly [begin: string, end: string];
  readonly comment?: readonly [begin: string, end: string];
}

export interface FileInput {
  /** The path of the file on the controller. */
  readonly path: string;
  /** Permission bits of the file on the controller. */
  readonly mode: number;
  readonly content: Content;
  /** Both are absent for a large file if `Context.unread` is set, unless the need has `checksums`. */
  readonly sha1?: string | undefined;
  readonly md5?: string | undefined;
}
/** The time and the owners of a file of the controller. */
export interface Origin {
  /** Whole seconds since the epoch. */
  readonly mtime: number;
  readonly uid: number;
  readonly gid: number;
  /** The user's name, or the uid as a string if it has no name. */
  readonly owner: string;
  readonly group: string;
}
export interface TreeInput {
  readonly path: string;
  /** Permission bits of the directory, or of the single file. */
  readonly mode: number;
  readonly origin: Origin;
  /** False for a single file. */
  readonly isDirectory: boolean;
  /** Paths relative to the directory, sorted, parents first. For a single file, `relative` is its base name. */
  readonly directories: readonly { readonly path: string; readonly mode: number; readonly origin: Origin }[];
  readonly files: readonly (FileInput & { readonly relative: string; readonly origin: Origin })[];
  readonly links: readonly { readonly relative: string; readonly target: string; readonly origin: Origin }[];
}
export interface TemplateInput extends FileInput {
  readonly sha1: string;
  readonly md5: string;
}
export interface VarsInput {
  readonly path: string;
  /** The files of a directory, in the order they were read. */
  readonly files?: readonly string[];
  readonly vars: DataObject;
}

export interface NeedTable {
  readonly file: FileInput;
  readonly tree: TreeInput;
  readonly template: TemplateInput;
  readonly vars: VarsInput;
}

/** Returns the resolved input of a need. */
export type Inputs = <const N extends Need>(need: N) => NeedTable[N['kind']];

/** A need with its resolved input. */
export interface Resolved {
  readonly need: Need;
  readonly input: NeedTable[Need['kind']];
}

export const keyOfNeed = perObject((need: Need) => JSON.stringify(need));

/** Resolved needs, by `keyOfNeed`. */
export type ResolvedInputs = ReadonlyMap<string, Resolved>;

/** Returns the input of a need, or undefined if the module did not name it. */
export function inputOf<const N extends Need>(resolved: ResolvedInputs, need: N): NeedTable[N['kind']] | undefined {
  const found = resolved.get(keyOfNeed(need));
  return found !== undefined && resolves(found, need) ? found.input : undefined;
}

/** Returns the function with which a module reads its inputs. */
export function inputsOf(resolved: ResolvedInputs): Inputs {
  return <const N extends Need>(need: N): NeedTable[N['kind']] => {
    const found = inputOf(resolved, need);
    if (found === undefined) throw new Error(`A module read an input that it did not name: ${JSON.stringify(need)}`);
    return found;
  };
}

/** Narrows the type: an input is stored with a need of its own kind. */
function resolves<N extends Need>(
  found: Resolved,
  need: N,
): found is Resolved & { readonly input: NeedTable[N['kind']] } {
  return found.need.kind === need.kind;
}

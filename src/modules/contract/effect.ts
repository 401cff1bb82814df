import type { DataObject } from '../../core/value.ts';
import type { TreeFilter } from './tree-filter.ts';

/** An action that a module requests from the controller. */
export type Effect =
  /** Sets variables of this host for the rest of the run. `facts` get the prefix `ansible_`, `named_facts` do not. */
  | {
      readonly kind: 'set-facts';
      readonly facts: DataObject;
      readonly as: 'set_fact' | 'facts' | 'named_facts' | 'include_vars';
    }
  | { readonly kind: 'add-host'; readonly name: string; readonly groups: readonly string[]; readonly vars: DataObject }
  | { readonly kind: 'group-by'; readonly key: string; readonly parents: readonly string[] }
  /**
   * Replaces the setting `kubernetes_version` until the playbook of the task has ended, and then runs that playbook
   * again.
   */
  | { readonly kind: 'begin-step'; readonly version: string }
  /** Sets the line about workloads at the end of the run. */
  | { readonly kind: 'recap'; readonly workloads: string }
  /** Waits. With `prompt`, asks the operator. */
  | { readonly kind: 'pause'; readonly ms?: number; readonly prompt?: string; readonly echo: boolean }
  /** Reconnects until the host answers. */
  | {
      readonly kind: 'await-connection';
      readonly delayMs: number;
      readonly intervalMs: number;
      readonly timeoutMs: number;
    }
  /** Reconnects until the host no longer answers. */
  | { readonly kind: 'await-silence'; readonly timeoutMs: number }
  | MirrorHere
  | { readonly kind: 'append-text'; readonly path: string; readonly text: string }
  /** Adds a backup to the record at `path`, in its folder. With `keep`, removes the older backups of that record. */
  | { readonly kind: 'retain-backups'; readonly path: string; readonly added: string; readonly keep?: number }
  /**
   * Decrypts a backup with the private keys in the file `identity`, and fails unless that gives `sha256`. The file may be
   * missing, and without `mustFit` it may have other keys.
   */
  | {
      readonly kind: 'try-key';
      readonly path: string;
      readonly identity: string;
      readonly sha256: string;
      readonly mustFit: boolean;
    }
  /** Saves a file of the host on the controller. A relative `localPath` starts at the playbook's directory. */
  | {
      readonly kind: 'save-file';
      readonly remotePath: string;
      readonly localPath: string;
      /** The hash of the file when it was observed. */
      readonly sha256: string;
      /** Set for a file that must not be held in memory. It costs a channel of its own. */
      readonly isLarge?: true;
      /** Set if the file may have changed since then. */
      readonly mayChange?: true;
      /** Set for a file that only its owner may read. It is encrypted as it arrives to these public keys of age, if any. */
      readonly recipients?: readonly string[];
    };

/** Makes a file or folder of the controller like one of the host. A relative `dest` starts at the playbook's directory. */
export interface MirrorHere {
  readonly kind: 'mirror-here';
  readonly src: string;
  readonly dest: string;
  /** The name that the source keeps in `dest`. Absent if only the contents of a folder are copied. */
  readonly name?: string;
  /** The source itself with an empty path, then what lies below it, each directory before its contents. */
  readonly parts: readonly RemotePart[];
  /** Removes what is not among the parts, except what this filter leaves out. */
  readonly remove?: TreeFilter;
  /** Changes only what exists, or only what does not. */
  readonly only?: 'existing' | 'new';
  /** True if files that exist get the permission bits too. */
  readonly keepsModes: boolean;
  /** Makes all missing directories above `dest`. */
  readonly makePath: boolean;
  /** True in check mode: only finds out what would change. */
  readonly isDry: boolean;
}

export interface RemotePart {
  readonly path: string;
  readonly is: 'directory' | { readonly sha256: string; readonly isLarge: boolean } | { readonly target: string };
  readonly mode: number;
  readonly mtime?: number;
  /** The number counts if the controller has no account of that name. */
  readonly owner?: { readonly name: string; readonly id: number };
  readonly group?: { readonly name: string; readonly id: number };
}

/** A larger file is saved with `isLarge`. */
export const largeFile = 4 * 1024 * 1024;

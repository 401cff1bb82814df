import type { ModeSpec } from '../../contract/mode.ts';

/** The parameters of the `file` module for all states. */
export interface PathSpec {
  readonly path: string;
  readonly state: string | undefined;
  readonly src: string | undefined;
  readonly recurse: boolean;
  readonly force: boolean;
  readonly follow: boolean;
  readonly modification_time: string | undefined;
  readonly modification_time_format: string;
  readonly access_time: string | undefined;
  readonly access_time_format: string;
  readonly mode: ModeSpec | undefined;
  readonly owner: string | undefined;
  readonly group: string | undefined;
}

/** Returns Ansible's word for the type of an existing path. */
export function stateWord(type: string): string {
  return type === 'directory' || type === 'link' ? type : 'file';
}

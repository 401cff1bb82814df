import type { ClusterCode } from './codes.ts';

/** The name of a setting, then the keys and indexes of a part of its value. */
export type SettingPath = readonly [setting: string, ...parts: (string | number)[]];

/** A mistake in the settings. The inventory finds the place of `path` in its files. */
export interface SettingProblem {
  readonly code: ClusterCode;
  readonly path: SettingPath;
  readonly message: string;
  readonly help: string;
}

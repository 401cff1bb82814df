import type { TargetSystem } from '../offline/system.ts';
import type { Tools } from './tools.ts';

export interface PackageRequest {
  readonly system: TargetSystem;
  /** A file with repositories that replace the public ones of the distribution. */
  readonly sources: string | undefined;
  /** Packages in any version. */
  readonly names: readonly string[];
  readonly kubernetes:
    | {
        /** Such as "v1.34.3". */
        readonly version: string;
        readonly names: readonly string[];
        /** `key` is a file of this machine. */
        readonly repository: { readonly url: string; readonly key: string };
      }
    | undefined;
}

/** What differs between apt and dnf. */
export interface PackageTool {
  /** The programs that this machine needs. */
  readonly programs: readonly string[];
  readonly hasPublicSources: (system: TargetSystem) => boolean;
  /** Saves the packages and all their dependencies in an empty directory, after checking their signatures. */
  readonly download: (tools: Tools, request: PackageRequest, to: string) => Promise<void>;
  /** Makes a repository of that directory. */
  readonly index: (tools: Tools, directory: string) => Promise<void>;
  readonly unpack: (tools: Tools, file: string, to: string) => Promise<void>;
}

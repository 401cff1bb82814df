import type { ClusterModel, NodeModel } from '../model/settings/model.ts';
import type { TargetSystem } from '../offline/system.ts';
import type { Diagnostic } from '../../core/diagnostic.ts';
import { apt } from './apt.ts';
import { dnf } from './dnf.ts';
import { isOwnFolder } from './folder.ts';
import type { PackageTool } from './package-tool.ts';
import { problem } from './problem.ts';
import { isInstalled } from './tools.ts';

export interface Target {
  readonly system: TargetSystem;
  /** A file with repositories that replace the public ones of the distribution. */
  readonly sources: string | undefined;
}

/** What `hlb collect` was asked for. Any host may have any of the systems. */
export interface Job {
  readonly folder: string;
  readonly cluster: ClusterModel;
  readonly nodes: readonly NodeModel[];
  readonly targets: readonly Target[];
  /** Versions of Kubernetes. */
  readonly versions: readonly string[];
  /** Packages and images in addition to those of the inventory. */
  readonly packages: readonly string[];
  readonly images: readonly string[];
}

export const toolOf = ({ family }: TargetSystem): PackageTool => (family === 'rhel' ? dnf : apt);

/** Lists what would stop the job, before anything is downloaded. */
export function obstacles({ folder, targets }: Job, env: NodeJS.ProcessEnv): readonly Diagnostic[] {
  const programs = new Set(['skopeo', 'curl', ...targets.flatMap(({ system }) => toolOf(system).programs)]);
  const missing = [...programs].filter((program) => !isInstalled(program, env));
  const unknown = targets.filter(
    ({ system, sources }) => sources === undefined && !toolOf(system).hasPublicSources(system),
  );
  return [
    ...(isOwnFolder(folder)
      ? []
      : [
          problem(
            'collect/no-folder',
            `Expected an empty folder or an offline folder, but "${folder}" has other files`,
            'Name a new folder',
          ),
        ]),
    ...unknown.map(({ system: { name } }) =>
      problem(
        'collect/system',
        `hlb knows no public repositories of ${name}`,
        `Name yours with "--sources ${name}=FILE"`,
      ),
    ),
    ...(missing.length === 0
      ? []
      : [
          problem(
            'collect/missing-program',
            `This machine lacks these programs: ${missing.join(', ')}`,
            'Debian and Ubuntu have all of them, in the packages skopeo, curl, dnf, createrepo-c and rpm',
          ),
        ]),
  ];
}

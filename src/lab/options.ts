import type { DebianRelease } from './recipe.ts';
import type { LabShape } from './shape.ts';

export type LabProvider = 'nspawn' | 'vagrant';

/** The lab to work on. The default name is "lab". */
export interface LabName {
  readonly name: string;
  /** The project directory. The lab's inventory is written to its `inventory/`. */
  readonly project: string;
}

export interface LabUpOptions extends LabName {
  readonly provider: LabProvider;
  readonly shape: LabShape;
  /** Runs the test doubles instead of Kubernetes. */
  readonly doubles?: boolean;
  /** Versions of Kubernetes, such as "1.33.4". The first is the cluster's, and the others are offered for upgrades. */
  readonly k8sVersions?: readonly string[];
  /** Folders with one version each, before those of `k8sVersions`: `bin/` with the programs, and `images/` with tar files. */
  readonly k8sDirs?: readonly string[];
  /** Default: 12. */
  readonly debian?: DebianRelease;
  /** Gives the hosts dnf, rpm, firewalld and the name of Rocky Linux. */
  readonly rhelLike?: boolean;
  /** Gives each host a second interface, which has the default route. */
  readonly secondInterface?: boolean;
  /** Lets hosts reach packages and images only through an HTTP proxy. */
  readonly proxy?: boolean;
}

/** The output and the environment of a lab command. */
export interface LabIo {
  /** Shows a progress message of one line, without a line break. */
  readonly say: (line: string) => void;
  readonly env: Readonly<Record<string, string | undefined>>;
}

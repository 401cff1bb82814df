import type { DebianRelease } from '../../lab/recipe.ts';

/** The options of `hlb lab up`. */
export interface LabUpArguments {
  readonly name: string;
  readonly provider: 'nspawn' | 'vagrant';
  readonly controlPlanes: number;
  readonly workers: number;
  readonly balancers: number;
  readonly doubles?: boolean;
  readonly k8sVersion?: readonly string[];
  readonly k8sDir?: readonly string[];
  readonly debian?: `${DebianRelease}`;
  readonly rhelLike?: boolean;
  readonly secondInterface?: boolean;
  readonly proxy?: boolean;
}

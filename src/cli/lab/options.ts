import type { LabUpOptions } from '../../lab/options.ts';
import type { DebianRelease } from '../../lab/recipe.ts';
import type { LabShape } from '../../lab/shape.ts';

/** The options of `hlb lab up`. */
export interface LabUpArguments
  extends LabShape,
    Omit<LabUpOptions, 'project' | 'shape' | 'k8sVersions' | 'k8sDirs' | 'debian'> {
  readonly k8sVersion?: readonly string[];
  readonly k8sDir?: readonly string[];
  readonly debian?: `${DebianRelease}`;
}

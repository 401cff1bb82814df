import { settings } from '../../../cluster/model/settings/all.ts';
import type { SettingPath, SettingProblem } from '../../../cluster/model/settings/problem.ts';
import type { Definitions } from './definitions.ts';

// A part of a setting is unknown while a lookup has no answer or a vault is closed. All other parts are still checked.

/** Reports whether a part of a setting is unknown, or lies above or below an unknown one. */
export const isUnknown = (definitions: Definitions, path: SettingPath): boolean =>
  (definitions.get(path[0]) ?? []).some(({ unknown }) =>
    unknown.some((other) => other.every((part, index) => index >= path.length || path[index] === part)),
  );

const ofEndpoint = ['lb_placement', 'lb_port', 'control_plane_endpoint'];
const ofNetwork = [
  ...[...settings.keys()].filter((name) => name.startsWith('network_plugin')),
  'pod_subnet',
  'service_subnet',
  'kube_proxy',
  'kubeadm_skip_phases',
];

/** The settings that decide a conflict between settings: those that its texts name, and those that work together with it. */
function settingsBehind({ code, path: [name], message, help }: SettingProblem): readonly string[] {
  const named = `${message} ${help}`.split(/\W+/).filter((word) => settings.has(word));
  if (code === 'cluster/bad-value') return named;
  if (ofNetwork.includes(name)) return [...named, ...ofNetwork, ...ofEndpoint];
  return ofEndpoint.includes(name) ? [...named, ...ofEndpoint] : named;
}

/** Reports whether a conflict holds whatever the unknown values are. In a partial inventory, any unset setting is unknown. */
export const isCertain = (problem: SettingProblem, definitions: Definitions, isPartial: boolean): boolean =>
  !isUnknown(definitions, problem.path) &&
  settingsBehind(problem).every(
    (name) => name === problem.path[0] || (definitions.has(name) ? !isUnknown(definitions, [name]) : !isPartial),
  );

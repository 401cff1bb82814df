import { isJsonObject, type JsonObject } from '../../core/value.ts';
import type { Work } from '../model/finding.ts';
import { minorOf } from '../model/versions.ts';
import type { Patch } from './files.ts';

// One threshold in "evictionHard" turns off all others, such as that of the disk, unless kubelet merges its defaults.
// It can do so from v1.33 on: https://github.com/kubernetes/kubernetes/pull/127577

const field = 'mergeDefaultEvictionSettings';

export const evictionPatch: Patch = {
  name: 'kubeletconfiguration~hlb-eviction+merge.json',
  text: `${JSON.stringify({ [field]: true }, null, 2)}\n`,
};

const hasThresholds = ({ evictionHard: hard }: JsonObject): boolean =>
  isJsonObject(hard) && Object.keys(hard).length > 0;

/** Reports whether the inventory has thresholds, and leaves it to hlb whether the others keep their defaults. */
export const wantsDefaultThresholds = (given: JsonObject, patches: readonly Patch[], version: string): boolean =>
  minorOf(version) >= 33 &&
  hasThresholds(given) &&
  !(field in given) &&
  !patches.some((one) => one !== evictionPatch && one.text.includes(field));

export const dropsDefaultThresholds = (config: JsonObject): boolean => hasThresholds(config) && config[field] !== true;

export const thresholdsOffer: Work = {
  kind: 'optional',
  reason:
    'its kubelet has only the thresholds in "evictionHard", and no default for others such as nodefs.available. To get them, kubelet must restart, and may then evict pods',
  advice: `set kubelet_config: {${field}: true} and run "hlb apply", or false to keep it so`,
};

import type { Flag } from '../model/settings/types.ts';

export const emulationFlag = 'emulated-version';

/** Returns the flags of a component that rule out an emulation. `alpha` are the names of the alpha feature gates. */
export const unemulatedFlags = (flags: readonly Flag[], alpha: readonly string[]): readonly string[] =>
  flags.flatMap(({ name, value }) => {
    const isRuledOut = (entry: string): boolean => {
      const [key = '', state = 'true'] = entry
        .trim()
        .replace(/^kube:/, '')
        .split('=');
      const isAlpha =
        name === 'feature-gates'
          ? [...alpha, 'AllAlpha'].includes(key)
          : name === 'runtime-config' && /alpha|^api\/all$/.test(key);
      return name === emulationFlag || (isAlpha && /^(t|true|1)$/i.test(state));
    };
    return value
      .split(',')
      .filter(isRuledOut)
      .map((entry) => `--${name}=${entry}`);
  });

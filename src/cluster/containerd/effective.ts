import { z } from 'zod';
import type { Expected } from './needed-keys.ts';
import { textsOf, type Table, valueAt } from './toml.ts';

const Runtime = z.object({
  runtimeType: z.string().default(''),
  options: z.object({ SystemdCgroup: z.boolean().default(false) }).nullish(),
});

/** The output of `crictl info`. From 2.0 on, it lacks the keys of the plugin for images. */
const Info = z.object({
  config: z.object({
    cni: z.object({ binDir: z.string().optional(), binDirs: z.array(z.string()).nullish(), confDir: z.string() }),
    containerd: z.object({ defaultRuntimeName: z.string(), runtimes: z.record(z.string(), Runtime) }),
    registry: z.object({ configPath: z.string() }).optional(),
    sandboxImage: z.string().optional(),
  }),
});

/** The values with which containerd runs. */
export const Effective = z.object({
  default_runtime: z.string(),
  /** Empty if the default runtime is not of the type runc. */
  cgroup_driver: z.string(),
  cni_bin_dirs: z.array(z.string()),
  cni_conf_dir: z.string(),
  /** Null if containerd does not report it. */
  pause_image: z.string().nullable(),
  registry_config_path: z.string().nullable(),
});
export type Effective = z.output<typeof Effective>;

/** `dump` is the output of `containerd config dump`, for what `info` lacks. Returns undefined if `info` has another form. */
export function effectiveOf(info: unknown, dump: Table = {}): Effective | undefined {
  const config = Info.safeParse(info).data?.config;
  if (config === undefined) return undefined;
  const { defaultRuntimeName, runtimes } = config.containerd;
  const runtime = runtimes[defaultRuntimeName];
  const driver = runtime?.options?.SystemdCgroup === true ? 'systemd' : 'cgroupfs';
  const dumped = (...key: readonly string[]): string | null => {
    const value = valueAt(dump, ['plugins', 'io.containerd.cri.v1.images', ...key]);
    return typeof value === 'string' ? value : null;
  };
  return {
    default_runtime: defaultRuntimeName,
    cgroup_driver: runtime?.runtimeType.startsWith('io.containerd.runc.') === true ? driver : '',
    cni_bin_dirs: [...textsOf(config.cni.binDir), ...textsOf(config.cni.binDirs)],
    cni_conf_dir: config.cni.confDir,
    pause_image: textsOf(config.sandboxImage)[0] ?? dumped('pinned_images', 'sandbox'),
    registry_config_path: config.registry?.configPath ?? dumped('registry', 'config_path'),
  };
}

/** Returns a sentence for each value that is not the expected one. */
export function mismatches(effective: Effective, expected: Expected): readonly string[] {
  const compare = (what: string, found: readonly string[] | undefined, wanted: string | undefined) =>
    wanted === undefined || found === undefined || found.some((one) => one.replace(/\/$/, '') === wanted)
      ? []
      : [`containerd runs with the ${what} "${found.join(', ')}", expected "${wanted}"`];
  const { cgroup_driver: driver, pause_image: pause } = effective;
  return [
    ...compare('cgroup driver', driver === '' ? undefined : [driver], expected.cgroupDriver),
    ...compare('directory of CNI programs', effective.cni_bin_dirs, expected.binDirectory),
    ...compare('directory of CNI configurations', [effective.cni_conf_dir], expected.confDirectory),
    ...compare('pause image', pause === null ? undefined : [pause], expected.pause),
    ...compare('directory of registries', effective.registry_config_path?.split(':'), expected.hostsDirectory),
  ];
}

import { existsSync, readFileSync } from 'node:fs';

/** Folders on hosts and in containers: the runtime of the doubles, and the files that configure them. */
export const runtimeDir = '/opt/hlb-doubles';
export const settingsDir = '/etc/hlb-lab';

/** Where the double of crictl sends its commands to a process that runs already. */
export const crictlSocket = '/run/hlb-crictl.sock';

/**
 * The label of every test double image. The double of the kubelet mounts the common runtime into containers with this
 * label.
 */
export const doubleLabel = 'hlb.test-double';

/** The available versions of the control plane images: the initial one, and two for upgrades. */
export const imageVersions = ['v1.34.9', 'v1.34.10', 'v1.35.1'] as const;

/** The environment variable with the control plane version of an image. */
export const versionVariable = 'HLB_DOUBLE_VERSION';

/**
 * Returns the version that a double reports. It comes from the image, or else from the host's /etc/hlb-lab/version,
 * which simulates upgraded packages.
 */
export function doubleVersion(): string {
  const path = `${settingsDir}/version`;
  return process.env[versionVariable] ?? (existsSync(path) ? readFileSync(path, 'utf8').trim() : imageVersions[0]);
}

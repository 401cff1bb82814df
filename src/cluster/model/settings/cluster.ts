import { z } from 'zod';
import { unixScript } from '../../../core/text-file.ts';
import { defaultKeyFile } from '../backup-places.ts';
import { defaultVersion } from '../versions.ts';
import { nextRun, setting } from './setting.ts';
import { bool, filledText, integer, kubernetesVersion, text, textLike, texts } from './types.ts';

/** https://kubernetes.io/blog/2023/08/15/pkgs-k8s-io-introduction/ */
export const officialRepository = 'https://pkgs.k8s.io/core:/stable:/{minor}/{format}/';
export const officialFingerprint = 'DE15B14486CD377B9E876E1A234654DA9A296436';

/** A login would be in a file that every user of a host can read. */
const url = String.raw`https?://[^\s/@{}]+(/([^\s{}#"]|\{(minor|format)\})*)?`;
const expectedUrl = 'an http or https URL without a login, and with no other braces than {minor} and {format}';

const script = z.preprocess((value) => (typeof value === 'string' ? unixScript(value) : value), text);

const scheduled = 'schedule-backups.yml applies it.';

export const cluster = {
  ofCluster: {
    cluster_name: setting(filledText.exactOptional(), {
      description: 'The name that confirms changes that cannot be undone, and names snapshots and kubeconfigs.',
      computedDefault: 'the name of the inventory file, without its extension',
      change: 'New snapshots and kubeconfigs get the new name.',
    }),
    kubernetes_version: setting(kubernetesVersion.default(defaultVersion), {
      description: 'The version of Kubernetes. "hlb init" writes a maintained one. The default never changes.',
      change: 'upgrade.yml upgrades the control planes one at a time, then the workers in batches.',
    }),
    kubernetes_packages: setting(bool.default(true), {
      description: 'Whether hlb installs the Kubernetes packages and their repository.',
      change: 'Upgrades and hosts that join later use it.',
    }),
    kubernetes_repository: setting(textLike(new RegExp(`^${url}$`), expectedUrl).default(officialRepository), {
      description:
        'The repository of the Kubernetes packages, for hosts that have none with the version. `{minor}` stands for a minor version such as v1.35, and `{format}` for deb or rpm.',
      change: 'Upgrades and hosts that join later use it.',
    }),
    kubernetes_key_url: setting(textLike(new RegExp(`^(${url})?$`), expectedUrl).default(''), {
      description: 'The signing key of that repository. If empty, it is where pkgs.k8s.io has it.',
      change: nextRun,
    }),
    kubernetes_key_fingerprints: setting(
      texts
        .pipe(
          z
            .array(z.string().regex(/^( *[\da-fA-F]){40}$/, 'a fingerprint of 40 hexadecimal digits'))
            .min(1, 'at least one fingerprint'),
        )
        .default([officialFingerprint]),
      {
        description: 'The fingerprints of the keys that may sign that repository. hlb installs no other key.',
        change: nextRun,
      },
    ),
    offline_folder: setting(text.default(''), {
      description:
        'A folder that "hlb collect" has filled; hosts then get packages, images and programs only from there. Its path begins at the folder of the inventory.',
      change: nextRun,
    }),
    snapshots: setting(filledText.exactOptional(), {
      description:
        'The folder of the backups on the controller. Old ones are removed, so each cluster needs its own. Its path begins at the folder of the inventory.',
      computedDefault: 'a folder for this project and cluster in `~/.local/share/hlb/backups`',
      change: 'New backups are saved there.',
    }),
    backup_recipients: setting(
      texts
        .pipe(z.array(z.string().regex(/^age1[02-9ac-hj-np-z]{58}$/, 'a public key of age, which begins with "age1"')))
        .default([]),
      {
        description:
          'The public keys that backups are encrypted to, as age-keygen prints them (age1...). "hlb init", "hlb adopt" or the first backup in a terminal adds one.',
        change: 'New backups are encrypted to them.',
        // A private key may be given by mistake.
        secret: true,
      },
    ),
    backup_identity: setting(text.exactOptional(), {
      description:
        'The file on the controller with the private key that opens backups. Its path begins at the folder of the inventory.',
      computedDefault: `\`${defaultKeyFile}\``,
      change: nextRun,
    }),
    backup_key_copy: setting(text.default(''), {
      description:
        'Where you keep a copy of the private key, such as "the team\'s password manager". Without it, "hlb plan" warns while only one key opens the backups.',
      change: nextRun,
    }),
    backup_hours: setting(
      integer(0)
        .refine((hours) => hours === 0 || 24 % hours === 0, 'one of 0, 1, 2, 3, 4, 6, 8, 12 and 24')
        .exactOptional(),
      {
        description: 'Hours between the backups that a timer makes on each control plane; 0 for no timer.',
        computedDefault: '6 with `backup_recipients`; an existing control plane without a timer stays so',
        change: scheduled,
      },
    ),
    backups_kept: setting(integer(1).default(10), {
      description: 'The number of scheduled backups that each control plane keeps.',
      change: scheduled,
    }),
    backup_hook: setting(script.default(''), {
      description:
        'A shell script that ships each scheduled backup, whose path is `$1`. It runs as root on the control plane. If it fails, the backup does not count.',
      change: scheduled,
      secret: true,
    }),
    encrypt_secrets: setting(bool.exactOptional(), {
      description: 'Whether the API servers encrypt Secrets in etcd.',
      computedDefault: '`true` for a new cluster; an existing one stays as it is',
      change: 'rotate-encryption-key.yml turns encryption on. `false` is refused while the cluster encrypts.',
    }),
    encryption_file: setting(textLike(/^\//, 'an absolute path').default('/etc/kubernetes/enc/config.yaml'), {
      description: 'The encryption configuration on the control planes. Its folder must contain no other files.',
      change: 'rotate-encryption-key.yml stops if the API servers use another file.',
      refused: true,
    }),
    rotate_after: setting(integer(0).default(90), {
      description: 'Days until rotate-encryption-key.yml replaces a key; 0 replaces it whatever its age.',
      change: nextRun,
    }),
    adopted: setting(
      z.record(z.string(), z.strictObject({ offered: texts.default([]), untouched: texts.default([]) })).default({}),
      {
        description:
          'Written by "hlb adopt": fingerprints of the configurations that it found. Until hlb has changed such a configuration, they distinguish a change of the inventory from a hand edit.',
        change: nextRun,
      },
    ),
  },
};

import { z } from 'zod';
import { officialFingerprint, officialRepository } from '../machine/package-repository.ts';
import { bool, filledText, integer, text, textLike, texts } from './types.ts';
import { defaultVersion } from '../upgrade/versions.ts';
import { applied, nextRun, none, refused, setting } from './setting.ts';

/** A login would be in a file that every user of a host can read. */
const url = String.raw`https?://[^\s/@{}]+(/([^\s{}#"]|\{(minor|format)\})*)?`;
const expectedUrl = 'an http or https URL without a login, and with no other braces than {minor} and {format}';

const scheduled = applied('schedule-backups.yml applies it.');

export const cluster = {
  ofCluster: {
    cluster_name: setting(filledText.exactOptional(), {
      topic: 'Cluster',
      description: 'The name that confirms changes that cannot be undone, and names snapshots and kubeconfigs.',
      computedDefault: 'the name of the inventory file, without its extension',
      change: none('New snapshots and kubeconfigs get the new name.'),
    }),
    kubernetes_version: setting(
      textLike(/^v?\d+\.\d+\.\d+([-+].+)?$/, 'a version such as v1.35.1')
        .overwrite((text) => text.replace(/^v?/, 'v'))
        .default(defaultVersion),
      {
        topic: 'Cluster',
        description: 'The version of Kubernetes. "hlb init" writes a maintained one. The default never changes.',
        change: applied('upgrade.yml upgrades the nodes, one after the other.'),
      },
    ),
    kubernetes_packages: setting(bool.default(true), {
      topic: 'Cluster',
      description: 'Whether hlb installs the Kubernetes packages and their repository.',
      change: none('Upgrades and hosts that join later use it.'),
    }),
    kubernetes_repository: setting(textLike(new RegExp(`^${url}$`), expectedUrl).default(officialRepository), {
      topic: 'Cluster',
      description:
        'The repository of the Kubernetes packages, for hosts that have none with the version. `{minor}` stands for a minor version such as v1.35, and `{format}` for deb or rpm.',
      change: none('Upgrades and hosts that join later use it.'),
    }),
    kubernetes_key_url: setting(textLike(new RegExp(`^(${url})?$`), expectedUrl).default(''), {
      topic: 'Cluster',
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
        topic: 'Cluster',
        description: 'The fingerprints of the keys that may sign that repository. hlb installs no other key.',
        change: nextRun,
      },
    ),
    offline_folder: setting(text.default(''), {
      topic: 'Cluster',
      description:
        'A folder that "hlb collect" has filled; hosts then get packages, images and programs only from there. Its path begins at the folder of the inventory.',
      change: nextRun,
    }),
    snapshots: setting(filledText.exactOptional(), {
      topic: 'Cluster',
      description:
        'The folder of etcd snapshots on the controller. Old ones are removed, so each cluster needs its own.',
      computedDefault: '`snapshots/CLUSTER_NAME` beside the inventory',
      change: none('New snapshots are saved there.'),
    }),
    backup_recipients: setting(
      texts
        .pipe(z.array(z.string().regex(/^age1[02-9ac-hj-np-z]{58}$/, 'a public key of age, which begins with "age1"')))
        .default([]),
      {
        topic: 'Cluster',
        description:
          'Public keys of age. With one, etcd-snapshot.yml saves a complete backup with the keys of the cluster, and encrypts it.',
        change: none('New backups are encrypted to them.'),
        // A private key may be given by mistake.
        secret: true,
      },
    ),
    backup_identity: setting(text.default(''), {
      topic: 'Cluster',
      description:
        'The file on the controller with the private key that opens backups. Its path begins at the folder of the inventory.',
      change: nextRun,
    }),
    backup_hours: setting(
      integer(0)
        .refine((hours) => hours === 0 || 24 % hours === 0, 'one of 0, 1, 2, 3, 4, 6, 8, 12 and 24')
        .default(0),
      {
        topic: 'Cluster',
        description: 'Hours between the backups that a timer makes on each control plane; 0 for no timer.',
        change: scheduled,
      },
    ),
    backups_kept: setting(integer(1).default(10), {
      topic: 'Cluster',
      description: 'The number of scheduled backups that each control plane keeps.',
      change: scheduled,
    }),
    backup_hook: setting(text.default(''), {
      topic: 'Cluster',
      description:
        'A shell script that ships each scheduled backup, whose path is `$1`. It runs as root on the control plane. If it fails, the backup does not count.',
      change: scheduled,
      secret: true,
    }),
    encrypt_secrets: setting(bool.default(false), {
      topic: 'Cluster',
      description: 'Whether the API servers encrypt Secrets in etcd.',
      change: applied('rotate-encryption-key.yml turns encryption on. No playbook turns it off.'),
      example: 'true',
    }),
    encryption_file: setting(textLike(/^\//, 'an absolute path').default('/etc/kubernetes/enc/config.yaml'), {
      topic: 'Cluster',
      description: 'The encryption configuration on the control planes. Its folder must contain no other files.',
      change: refused('rotate-encryption-key.yml stops if the API servers use another file.'),
    }),
    rotate_after: setting(integer(0).default(90), {
      topic: 'Cluster',
      description: 'Days until rotate-encryption-key.yml replaces a key; 0 replaces it whatever its age.',
      change: nextRun,
    }),
    adopted: setting(
      z.record(z.string(), z.strictObject({ offered: texts.default([]), untouched: texts.default([]) })).default({}),
      {
        topic: 'Cluster',
        description:
          'Written by "hlb adopt": fingerprints of the configurations that it found. Until hlb has changed such a configuration, they distinguish a change of the inventory from a hand edit.',
        change: nextRun,
      },
    ),
  },
  ofHost: {},
};

import { z } from 'zod';
import { filledText, textLike, texts } from './types.ts';
import { nextRun, setting } from './setting.ts';

export const defaultRunc = '1.4.3';

const replaced = 'configure.yml drains one node at a time, and replaces its programs.';

const expectedHost = 'the name of a registry with an optional port, such as registry.example.org:5000';
const host = z.string().regex(/^[A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?(:\d+)?$/, expectedHost);
const badKey = { error: ({ code }: { readonly code: string }) => (code === 'invalid_key' ? expectedHost : undefined) };

const isMirror = (url: string): boolean => /^https?:\/\/[^\s@?#]+$/.test(url) && URL.canParse(url);
const mirrors = texts.refine(
  (urls) => urls.every(isMirror),
  'URLs such as https://mirror.example.org, whose passwords are in "registries"',
);

const registry = z
  .strictObject({
    ca: filledText.exactOptional(),
    username: filledText.exactOptional(),
    password: filledText.exactOptional(),
  })
  .refine((one) => (one.username === undefined) === (one.password === undefined), 'both "username" and "password"');

export const containerd = {
  ofHost: {
    containerd_version: setting(
      textLike(/^(v?(1\.[67]|2\.\d+)\.\d+)?$/, 'a version from 1.6.0 on, such as 2.3.4, or an empty text').default(''),
      {
        description:
          "The version of containerd, from its release archive. If empty, a node keeps the one that it has, or gets the distribution's.",
        change: replaced,
      },
    ),
    runc_version: setting(textLike(/^v?\d+\.\d+\.\d+$/, 'a version such as 1.4.3').default(defaultRunc), {
      description: 'The version of runc that is installed with a release archive of containerd.',
      change: replaced,
    }),
    containerd_checksums: setting(
      z.record(z.string(), textLike(/^[\da-fA-F]{64}$/, 'a SHA-256 of 64 hexadecimal digits')).default({}),
      {
        description:
          'SHA-256 by the name of a download, such as containerd-2.3.4-linux-amd64.tar.gz or runc.amd64. hlb knows those of its default versions; other downloads are compared with the checksums of their release.',
        change: nextRun,
      },
    ),
    registry_mirrors: setting(z.record(z.union([host, z.literal('_default')]), mirrors, badKey).default({}), {
      description:
        'The URLs of mirrors by registry, which containerd tries in order before the registry itself. "_default" stands for all other registries.',
      change: 'configure.yml applies it. containerd restarts only for the first mirror or CA of a node.',
      example: '{docker.io: [https://mirror.example.org]}',
      secret: true,
    }),
    registries: setting(z.record(host, registry, badKey).default({}), {
      description:
        'By the name of a registry or mirror: "ca", a file whose path begins at the folder of the inventory, and "username" with "password".',
      change: 'configure.yml applies it, and restarts containerd on one node at a time for other credentials.',
      secret: true,
    }),
  },
};

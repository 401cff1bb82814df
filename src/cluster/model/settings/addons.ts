import { z } from 'zod';
import { setting } from './setting.ts';
import {
  bool,
  chartVersion,
  checksum,
  filledText,
  integer,
  passingThrough,
  repositoryUrl,
  textLike,
  texts,
} from './types.ts';

/** Helm allows 53 characters in the name of a release. */
const expectedName = 'a name of at most 53 lower-case letters, digits and "-" that begins with a letter';
export const addonName = z.string().regex(/^[a-z]([a-z\d-]{0,51}[a-z\d])?$/, expectedName);

export const AddonEntry = z.strictObject({
  chart: filledText.exactOptional(),
  repository: repositoryUrl.exactOptional(),
  version: chartVersion.exactOptional(),
  values: passingThrough({}).exactOptional(),
  plain_http: bool.exactOptional(),
  manifest: filledText.exactOptional(),
  sha256: checksum.exactOptional(),
  namespace: textLike(/^[a-z\d]([a-z\d-]{0,61}[a-z\d])?$/, 'the name of a namespace').exactOptional(),
  after: texts.default([]),
  once: bool.default(false),
  timeout: integer(1).default(300),
  images: texts.default([]),
});
export type AddonEntry = z.output<typeof AddonEntry>;

const entries = z.record(addonName, AddonEntry, {
  error: ({ code }) => (code === 'invalid_key' ? expectedName : undefined),
});

const description = [
  'The add-ons by name. Each has a "chart" or a "manifest".',
  'A chart is a name with its "repository" and "version", an oci:// chart with its "version", a folder or .tgz file beside the inventory, or the URL of a .tgz file with its "sha256". It takes "values", and "plain_http" for a registry without TLS.',
  'A manifest is a file or folder beside the inventory, or a URL with its "sha256".',
  'Both take "namespace", "after" (the add-ons that must be ready first), "once" (install only what is missing), "timeout" in seconds, and "images" that "hlb collect" cannot find by itself.',
].join(' ');

export const addons = {
  ofCluster: {
    addons: setting(entries.default({}), {
      description,
      change:
        'addons.yml installs and upgrades them. An add-on whose entry is removed stays until "hlb addon uninstall" or "hlb addon forget".',
    }),
  },
};

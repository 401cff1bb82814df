import { z } from 'zod';
import type { Json } from '../../../core/value.ts';
import { truthOf } from '../../../language/python/truth.ts';
import { releases } from '../versions.ts';

// "-e name=value" and INI inventories give every value as text, and YAML reads some texts as numbers. These types convert
// both ways. The text of a custom error completes "Expected ...".

const asText = (value: unknown): unknown =>
  typeof value === 'number' || typeof value === 'boolean' ? String(value) : value;

export const text = z.preprocess(asText, z.string());

export const filledText = z.preprocess(asText, z.string().min(1, 'a text that is not empty'));

export const textLike = (pattern: RegExp, expected: string) =>
  z.preprocess(asText, z.string().regex(pattern, expected));

export const bool = z.preprocess(
  (value) => (typeof value === 'string' || typeof value === 'number' ? (truthOf(String(value)) ?? value) : value),
  z.boolean(),
);

export function integer(min: number, max?: number) {
  const expected = max === undefined ? `an integer of at least ${min}` : `an integer from ${min} to ${max}`;
  const atLeast = z.int(expected).min(min, expected);
  return z.preprocess(
    (value) => (typeof value === 'string' && /^\s*[-+]?\d+\s*$/.test(value) ? Number(value) : value),
    max === undefined ? atLeast : atLeast.max(max, expected),
  );
}

export const port = integer(1, 65535);

/** A factor of time limits. A fraction is rounded up, because modules and retries count in whole numbers. */
export const factor = z.preprocess(
  (value) => {
    const number = typeof value === 'string' ? Number(value) : value;
    return typeof number === 'number' && number >= 1 ? Math.ceil(number) : value;
  },
  z.int('a number of at least 1').min(1, 'a number of at least 1'),
);

const [ipv4, ipv6] = [z.ipv4(), z.ipv6()];
const fits = (type: z.ZodType, value: string): boolean => type.safeParse(value).success;

export const expectedNodeName = 'lower-case letters, digits, "-" and "." in the name of a Node';
export const expectedAddress = 'an IP address or a host name';

/** A name may be any alias of ~/.ssh/config, but must not be a damaged IP address. An IPv6 address may have a zone. */
export const isAddress = (value: string): boolean =>
  fits(ipv4, value) ||
  fits(ipv6, value.replace(/%[\w.-]+$/, '')) ||
  (/^[^\s:,[\]]+$/.test(value) && !/^[\d.]+(\/|$)/.test(value));

const textThat = (isValid: (value: string) => boolean, expected: string) =>
  z.preprocess(asText, z.string().refine(isValid, expected));

export const address = textThat(isAddress, expectedAddress);

export const addressOrEmpty = textThat((value) => value === '' || isAddress(value), expectedAddress);

export const endpointOrEmpty = textThat((value) => {
  const [, name, bracketed, number] = /^(?:([^:]+)|\[(.+)\]):(\d+)$/.exec(value) ?? [];
  return value === '' || (isAddress(name ?? bracketed ?? '') && port.safeParse(number).success);
}, 'an address and a port, such as api.example.org:16443,');

/** At most one value of each IP family, with a comma between them. */
function dualStack(families: readonly z.ZodType[], expected: string) {
  const isValid = (value: string): boolean => {
    const all = commaSeparated(value);
    return families.filter((family) => all.some((one) => fits(family, one))).length === all.length;
  };
  return z.preprocess(
    (value) => (typeof value === 'string' ? commaSeparated(value).join(',') : asText(value)),
    z.string().refine(isValid, expected),
  );
}

export const ipAddresses = dualStack([ipv4, ipv6], 'an IP address, or one of each family as in 10.0.0.11,fd00::11,');

/** May be empty. */
export const ipRanges = dualStack(
  [z.cidrv4(), z.cidrv6()],
  'a range such as 10.244.0.0/16, or one of each family with a comma between them,',
);

/** The revision of a package, as in 1.34.3-1.1, is no part of the version. */
export const kubernetesVersion = z.preprocess(
  asText,
  z
    .string()
    .regex(/^v?\d+\.\d+\.\d+([-+].+)?$/, { error: ({ input }) => expectedVersion(String(input)) })
    .overwrite((version) => version.replace(/^v?/, 'v').replace(/^(v[\d.]+)-[\d.]+$/, '$1')),
);

function expectedVersion(found: string): string {
  const release = releases.find(({ minor }) => found.replace(/^v/, '') === `1.${minor}`);
  return release === undefined
    ? 'a version such as v1.35.1'
    : `a version with its patch number, such as ${release.patch},`;
}

/** May be empty. */
export const chartVersion = textLike(/^(v?\d+\.\d+\.\d+([-+][\w.+-]+)?)?$/, 'an exact version such as 1.20.1');

/** May be empty. */
export const repositoryUrl = textLike(
  /^((https?|oci):\/\/\S+)?$/,
  'a URL that begins with https://, http:// or oci://',
);

export const checksum = textLike(/^[\da-f]{64}$/, 'a SHA-256 checksum');

/** A password is limited to the characters with which the redactor recognizes it in a URL. */
export const proxyUrl = textLike(
  /^(https?:\/\/([\w.~%!$&*+,;=:()-]+@)?([\w.-]+|\[[\da-fA-F:.]+\])(:\d{1,5})?\/?)?$/,
  'a URL such as http://proxy.example.org:3128, with special characters of a password percent-encoded,',
);

export const commaSeparated = (value: string): string[] =>
  value
    .split(',')
    .map((one) => one.trim())
    .filter((one) => one !== '');

export const texts = z.preprocess(
  (value) => (typeof value === 'string' ? commaSeparated(value) : value),
  z.array(filledText),
);

const anything = z.custom<Json>((value) => value !== undefined);

/** A part of Kubernetes' own configuration. Fields that hlb does not read pass through, and kubeadm judges them. */
export const passingThrough = <Shape extends z.ZodRawShape>(shape: Shape) => z.object(shape).catchall(anything);

/** Flags in the form of kubeadm's `extraArgs`. A mapping is converted; a list as its value repeats the flag. */
export const flags = z.preprocess(
  (value) =>
    typeof value !== 'object' || value === null || Array.isArray(value)
      ? value
      : Object.entries(value).flatMap(([name, given]) => [given].flat().map((one: unknown) => ({ name, value: one }))),
  z.array(z.strictObject({ name: filledText, value: text }), 'a mapping of flags, or a list of "name" and "value"'),
);
export type Flag = z.output<typeof flags>[number];

const withFlags = {
  extraArgs: flags.exactOptional(),
  extraEnvs: z.array(passingThrough({ name: filledText, value: text.exactOptional() })).exactOptional(),
};

const absolutePath = textLike(/^\//, 'an absolute path');

const component = {
  ...withFlags,
  extraVolumes: z
    .array(
      passingThrough({
        name: filledText,
        hostPath: absolutePath,
        mountPath: absolutePath,
        readOnly: bool.exactOptional(),
        pathType: text.exactOptional(),
      }),
    )
    .exactOptional(),
};

const image = { imageRepository: text.exactOptional(), imageTag: text.exactOptional() };

/** An etcd that kubeadm does not run. The files are those of the control planes. */
export const externalEtcd = passingThrough({
  endpoints: z
    .array(textLike(/^https?:\/\/[^\s,]+$/, 'a URL such as https://192.0.2.31:2379'))
    .min(1, 'at least one URL'),
  caFile: text.exactOptional(),
  certFile: text.exactOptional(),
  keyFile: text.exactOptional(),
});

/** https://kubernetes.io/docs/reference/config-api/kubeadm-config.v1beta4/#kubeadm-k8s-io-v1beta4-ClusterConfiguration */
export const clusterConfiguration = passingThrough({
  apiServer: passingThrough({ ...component, certSANs: texts.exactOptional() }).exactOptional(),
  controllerManager: passingThrough(component).exactOptional(),
  scheduler: passingThrough(component).exactOptional(),
  etcd: passingThrough({
    external: externalEtcd.exactOptional(),
    local: passingThrough({
      ...withFlags,
      ...image,
      dataDir: absolutePath.exactOptional(),
      serverCertSANs: texts.exactOptional(),
      peerCertSANs: texts.exactOptional(),
    }).exactOptional(),
  }).exactOptional(),
  dns: passingThrough({ ...image, disabled: bool.exactOptional() }).exactOptional(),
  proxy: passingThrough({}).exactOptional(),
  networking: passingThrough({ dnsDomain: filledText.exactOptional() }).exactOptional(),
  imageRepository: filledText.exactOptional(),
  clusterName: filledText.exactOptional(),
  featureGates: z.record(z.string(), bool).exactOptional(),
  encryptionAlgorithm: filledText.exactOptional(),
  certificateValidityPeriod: filledText.exactOptional(),
  caCertificateValidityPeriod: filledText.exactOptional(),
});

/** https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#syntax-and-character-set */
const labelWord = '[A-Za-z0-9]([A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?';
const expectedKey = 'a name such as disk or example.org/disk';
const labelKey = z.string().regex(new RegExp(`^([a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?/)?${labelWord}$`), expectedKey);
const labelValue = textLike(
  new RegExp(`^(${labelWord})?$`),
  'at most 63 letters, digits, "-", "_" and ".", with a letter or digit at both ends',
);

export const labels = z.record(labelKey, labelValue, {
  error: ({ code }) => (code === 'invalid_key' ? expectedKey : undefined),
});

export const taint = z.strictObject({
  key: labelKey,
  value: labelValue.default(''),
  effect: z.enum(['NoSchedule', 'PreferNoSchedule', 'NoExecute']),
});

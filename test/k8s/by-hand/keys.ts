import { stringify } from 'yaml';

// As in https://github.com/zibellon/k8s-ansible: aescbc for Secrets and ConfigMaps, in a single mounted file beside the
// certificates, which the API server reads only when it starts.

export const keysFile = '/etc/kubernetes/pki/encryption-config.yaml';

export const secretOf = (key: number): string => btoa(String(key).repeat(32));

/** The first of these keys encrypts. */
export const keysText = (...keys: readonly number[]): string =>
  stringify({
    apiVersion: 'apiserver.config.k8s.io/v1',
    kind: 'EncryptionConfiguration',
    resources: [
      {
        resources: ['secrets', 'configmaps'],
        providers: [
          { aescbc: { keys: keys.map((key) => ({ name: `key${key}`, secret: secretOf(key) })) } },
          { identity: {} },
        ],
      },
    ],
  });

export const encryptingApiServer = {
  extraArgs: [{ name: 'encryption-provider-config', value: keysFile }],
  extraVolumes: [
    { name: 'encryption-config', hostPath: keysFile, mountPath: keysFile, readOnly: true, pathType: 'File' },
  ],
};

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { put } from '../../src/lab/files.ts';

// The charts and manifests of the tests of add-ons, written from objects.

export const manifestOf = (...objects: readonly object[]): string =>
  objects.map((one) => stringify(one, { lineWidth: 0 })).join('---\n');

interface ChartParts {
  readonly version?: string;
  readonly kubeVersion?: string;
  readonly templates?: readonly object[];
  readonly crds?: readonly object[];
  /** Further files, by their path in the chart. */
  readonly files?: Readonly<Record<string, string>>;
}

/** Writes charts/NAME into a project, and returns that path. */
export function writeChart(
  project: string,
  name: string,
  { templates = [], crds = [], files = {}, ...more }: ChartParts,
): string {
  const folder = join(project, 'charts', name);
  rmSync(folder, { recursive: true, force: true });
  const all = {
    'Chart.yaml': stringify({ apiVersion: 'v2', name, version: '1.0.0', ...more }),
    'templates/all.yaml': manifestOf(...templates),
    ...(crds.length > 0 && { 'crds/all.yaml': manifestOf(...crds) }),
    ...files,
  };
  for (const [path, text] of Object.entries(all)) put(folder, path, text);
  return `charts/${name}`;
}

export const configMap = (name: string, data: object = { a: '1' }, metadata: object = {}) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, ...metadata },
  data,
});

export const claim = (name: string) => ({
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name },
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Mi' } } },
});

/** Defines the kind Gadget in the group GROUP.example.org. The last version is the stored one. */
export const gadgets = (group: string, versions: readonly string[] = ['v1']) => ({
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: `gadgets.${group}.example.org` },
  spec: {
    group: `${group}.example.org`,
    scope: 'Namespaced',
    names: { kind: 'Gadget', plural: 'gadgets' },
    versions: versions.map((name) => ({
      name,
      served: true,
      storage: name === versions.at(-1),
      schema: { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } },
    })),
  },
});

export const gadget = (group: string, name: string, spec: object = { size: 1 }, version = 'v1') => ({
  apiVersion: `${group}.example.org/${version}`,
  kind: 'Gadget',
  metadata: { name },
  spec,
});

const image = 'registry.k8s.io/e2e-test-images/busybox:1.36.1-1';

export const deployment = (name: string, container: object = {}) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name },
  spec: {
    replicas: 1,
    selector: { matchLabels: { app: name } },
    template: {
      metadata: { labels: { app: name } },
      spec: {
        terminationGracePeriodSeconds: 0,
        containers: [{ name, image, command: ['sleep', '86400'], ...container }],
      },
    },
  },
});

/** A Job that Helm runs before an upgrade, while its release is pending. */
export const upgradeHook = (script: string) => ({
  apiVersion: 'batch/v1',
  kind: 'Job',
  metadata: { name: 'migrate', annotations: { 'helm.sh/hook': 'pre-upgrade' } },
  spec: {
    backoffLimit: 0,
    template: {
      spec: {
        restartPolicy: 'Never',
        terminationGracePeriodSeconds: 0,
        containers: [{ name: 'migrate', image, command: ['sh', '-c', script] }],
      },
    },
  },
});

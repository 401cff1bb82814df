import { randomBytes } from 'node:crypto';
import { z } from 'zod';
import {
  Binding,
  bindingName,
  Bindings,
  deletionWords,
  type Grant,
  grantsIn,
  notingRevoked,
  type Role,
} from '../../cluster/certificates/access.ts';
import { certificateFingerprints } from '../../cluster/model/certificate.ts';
import { serverSideApply } from '../../cluster/objects/kubectl.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { parseGoJson } from '../../host/go-json.ts';
import { quote, quoteAll } from '../../host/quote.ts';
import { type AccessState, Issued, needlessKeys } from './access.ts';
import { type Contact, type ControlPlane, type Host, kubectl, piped, runOn } from './control-planes.ts';

// Reads and writes the roles, the bindings and the record of certificates, through kubectl on a control plane.

const apiGroup = 'rbac.authorization.k8s.io';
const apiVersion = `${apiGroup}/v1`;
const labels = { 'app.kubernetes.io/managed-by': 'hlb' };
const clusterRoles: Readonly<Record<Role, string>> = { admin: 'cluster-admin', view: 'hlb:view' };

const partOfView = { 'hlb/aggregate-to-view': 'true' };
const reading = (group: string, ...resources: readonly string[]) => ({
  apiGroups: [group],
  resources,
  verbs: ['get', 'list', 'watch'],
});

/** Kubernetes' role "view" has the workloads without Secrets, and follows their new kinds. It lacks all that has no namespace. */
const viewRoles = [
  {
    metadata: { name: clusterRoles.view, labels },
    aggregationRule: {
      clusterRoleSelectors: [{ [`${apiGroup}/aggregate-to-view`]: 'true' }, partOfView].map((matchLabels) => ({
        matchLabels,
      })),
    },
  },
  {
    metadata: { name: 'hlb:view-cluster', labels: { ...labels, ...partOfView } },
    rules: [
      reading('', 'nodes', 'persistentvolumes'),
      reading('apiextensions.k8s.io', 'customresourcedefinitions'),
      reading('metrics.k8s.io', 'nodes', 'pods'),
      reading('networking.k8s.io', 'ingressclasses'),
      reading('scheduling.k8s.io', 'priorityclasses'),
      reading('storage.k8s.io', 'storageclasses'),
    ],
  },
].map((role) => ({ apiVersion, kind: 'ClusterRole', ...role }));

/** Succeeds if the object exists afterwards, and otherwise fails with the reason why it was not created. */
const createUnlessFound = (object: object, get: string): string =>
  `{ ${piped(object)} create --filename=- >/dev/null || ${get} >/dev/null 2>&1; }`;

async function read<T>(
  host: ControlPlane,
  commands: readonly string[],
  schema: z.ZodType<T>,
): Promise<Result<T, string>> {
  const printed = await runOn(host, commands);
  if (!printed.ok) return printed;
  const parsed = schema.safeParse(parseGoJson(printed.value.trim() || '{}'));
  return parsed.success ? ok(parsed.data) : err(`${host.name}: the answer of kubectl is not as expected`);
}

/** Returns the group that has this role for this user, and creates its binding if that is missing. */
export async function bindRole(contact: ControlPlane, role: Role, user: string): Promise<Result<string, string>> {
  const name = bindingName(role, user);
  const fresh = {
    apiVersion,
    kind: 'ClusterRoleBinding',
    metadata: { name, labels },
    roleRef: { apiGroup, kind: 'ClusterRole', name: clusterRoles[role] },
    subjects: [{ apiGroup, kind: 'Group', name: `${name}:${randomBytes(8).toString('hex')}` }],
  };
  const get = `${kubectl} get clusterrolebinding ${quote(name)} --output=json`;
  const roles = `${piped({ apiVersion: 'v1', kind: 'List', items: viewRoles })} ${quoteAll(serverSideApply())} >/dev/null`;
  const binding = await read(
    contact,
    [...(role === 'view' ? [roles] : []), createUnlessFound(fresh, get), get],
    Binding,
  );
  if (!binding.ok) return binding;
  const bound = binding.value.roleRef.name;
  if (bound !== clusterRoles[role]) return err(`expected that ${name} binds ${clusterRoles[role]}, found ${bound}`);
  const [grant] = grantsIn([binding.value]);
  return grant === undefined ? err(`${name} binds no group of hlb`) : ok(grant.group);
}

/** Each certificate has a key of its own in this ConfigMap, so that two commands at the same time lose nothing. */
const record = { name: 'hlb-access', namespace: 'kube-system', labels };
const ofRecord = `configmap ${record.name} --namespace=${record.namespace}`;

export async function readAccess(contact: Contact, now: number): Promise<Result<AccessState, string>> {
  const get = `${kubectl} --request-timeout=60s get --output=json`;
  const bindings = await read(contact, [`${get} clusterrolebindings,rolebindings --all-namespaces`], Bindings);
  if (!bindings.ok) return bindings;
  const ConfigMap = z.object({ data: z.record(z.string(), z.string()).default({}) });
  const stored = await read(contact, [`${get} ${ofRecord} --ignore-not-found`], ConfigMap);
  if (!stored.ok) return stored;
  const issued = Object.entries(stored.value.data).flatMap(([key, text]) => {
    const one = Issued.safeParse(parseGoJson(text));
    return one.success ? [[key, one.data] as const] : [];
  });
  const cas = certificateFingerprints(contact.ca).map((one) => one.slice(0, 16));
  return ok({ bindings: bindings.value, issued: new Map(issued), cas, now });
}

export function recordCertificate(
  contact: ControlPlane,
  state: AccessState,
  certificate: Omit<Issued, 'cas'>,
): Promise<Result<string, string>> {
  const [key, issued] = [randomBytes(8).toString('hex'), { ...certificate, cas: state.cas }];
  const needless = needlessKeys({ ...state, issued: new Map([...state.issued, [key, issued]]) });
  const data = { [key]: JSON.stringify(issued), ...Object.fromEntries(needless.map((one) => [one, null])) };
  return runOn(contact, [
    createUnlessFound({ apiVersion: 'v1', kind: 'ConfigMap', metadata: record }, `${kubectl} get ${ofRecord}`),
    `${kubectl} patch ${ofRecord} --type=merge --patch=${quote(JSON.stringify({ data }))}`,
  ]);
}

export const deleteBindings = (contact: ControlPlane, grants: readonly Grant[]): Promise<Result<string, string>> =>
  runOn(contact, [`${kubectl} ${quoteAll(deletionWords(grants))}`]);

export const noteRevoked = (host: Host, groups: readonly string[]): Promise<Result<string, string>> =>
  runOn(host, notingRevoked(groups));

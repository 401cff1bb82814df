import { z } from 'zod';
import { advised } from '../../model/advised.ts';
import { ClusterModel, NodeModel } from '../../model/settings/model.ts';
import { Finding } from '../../model/finding.ts';
import { requestProblem, requestsCertificate, servingSigner, userOf } from '../serving-requests.ts';
import { wait } from '../../../host/ask.ts';
import type { Observation } from '../../../host/observation.ts';
import type { Context, Seen } from '../../../modules/contract/define.ts';
import { bool, filledText, list, optional, required, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { clusterParam } from '../../model/params.ts';
import { kubectlList, kubectlQuery, kubectlRun, kubectlWords } from '../../objects/kubectl.ts';
import { defineStep } from '../../model/step.ts';
import { contentOf, contentQuery } from './kubelet_certificates/request-content.ts';
import { adminKubeconfig } from '../../../modules/contract/kubernetes.ts';

const Node = NodeModel.pick({ name: true, node_name: true, node_address: true, node_ips: true }).extend({
  is_control_plane: z.boolean().default(false),
  kubelet_config: z.object({ serverTLSBootstrap: z.boolean().exactOptional() }),
});
type Node = z.output<typeof Node>;

const params = z.strictObject({
  cluster: clusterParam(ClusterModel.pick({ endpoint: true, vip_address: true, service_subnet: true })),
  nodes: required(z.unknown().pipe(z.array(Node)), '`hlb_node` of every node of the inventory'),
  hosts: optional(list(filledText()), 'The hosts whose requests and certificates count; by default all nodes'),
  approve: withDefault(bool(), true, 'If false, it only lists the pending requests in `findings`'),
});
type Params = z.output<typeof params>;

const words = z.array(z.string()).default([]);
const Request = z.object({
  metadata: z.object({ name: z.string() }),
  spec: z.object({ signerName: z.string(), username: z.string(), groups: words, usages: words, request: z.string() }),
  status: z.object({ conditions: z.array(z.unknown()).default([]) }).default({ conditions: [] }),
});
type Request = z.output<typeof Request>;
const RequestList = z.object({ items: z.array(Request) });

const ofSigner = `--field-selector=spec.signerName=${servingSigner}`;
const requestsQuery = kubectlQuery(adminKubeconfig, ['get', 'csr', ofSigner, '--output=json']);

/** The API server reaches a kubelet only if that has a certificate. "kubectl logs" and "exec" take the same path. */
function servingQuery(node: Node, seconds: number) {
  const argv = ['--request-timeout=5s', 'get', `--raw=/api/v1/nodes/${node.node_name}/proxy/healthz`];
  return wait({ kind: 'command', argv: kubectlWords(adminKubeconfig, argv), code: 0 }, { timeoutMs: seconds * 1000 });
}
const secondsAfterApproval = 30;

const isChosen = (p: Params, node: Node): boolean => p.hosts?.includes(node.name) ?? true;
const requesters = (p: Params): readonly Node[] =>
  p.nodes.filter((node) => isChosen(p, node) && requestsCertificate(node));
const mustServe = (p: Params, { check }: Context): readonly Node[] => (p.approve && !check ? requesters(p) : []);

/** Returns the requests without a decision: those of the chosen nodes, and those of users outside the inventory. */
function pendingRequests(p: Params, seen: Seen): readonly { request: Request; node: Node | undefined }[] {
  const fact = seen.maybe(requestsQuery);
  const requests = fact === undefined ? undefined : kubectlList(fact, RequestList);
  return (requests?.ok === true ? requests.value.items : [])
    .filter(({ status }) => status.conditions.length === 0)
    .map((request) => ({ request, node: p.nodes.find((one) => userOf(one) === request.spec.username) }))
    .filter(({ node }) => node === undefined || isChosen(p, node));
}

interface Verdict {
  readonly name: string;
  readonly node: Node | undefined;
  /** A sentence that says why the request stays pending; undefined if it matches the inventory. */
  readonly rejection: string | undefined;
}

function verdicts(p: Params, seen: Seen): readonly Verdict[] {
  return pendingRequests(p, seen).map(({ request: { metadata, spec }, node }) => {
    const query = node === undefined ? undefined : contentQuery(spec.request);
    const content = query === undefined ? undefined : contentOf(seen(query).stdout);
    const { signerName: signer, username: user, groups, usages } = spec;
    const problem = requestProblem({ signer, user, groups, usages, content }, p.nodes, p.cluster);
    const { name } = metadata;
    return {
      name,
      node,
      rejection: problem && `the request ${name} for a serving certificate stays pending: ${problem}`,
    };
  });
}

function findingOf({ name, node, rejection }: Verdict, { host }: Context): Finding {
  const where = { host: node?.name ?? host };
  return rejection === undefined
    ? { ...where, kind: 'due', playbook: 'configure.yml', reason: 'its kubelet waits for a serving certificate' }
    : { ...where, kind: 'optional', reason: rejection, command: advised`kubectl certificate deny -- ${name}` };
}

/** Returns one line for each kubelet that the API server cannot reach. */
function failures(p: Params, seen: Seen, context: Context): readonly string[] {
  const all = verdicts(p, seen);
  return mustServe(p, context).flatMap((node) => {
    const { met, last } = seen.maybe(servingQuery(node, secondsAfterApproval)) ?? seen(servingQuery(node, 0));
    if (met) return [];
    const rejection = all.find((one) => one.node === node && one.rejection !== undefined)?.rejection;
    return rejection === undefined
      ? [`The API server cannot reach the kubelet of ${node.name}: ${last}. See "journalctl -u kubelet" there`]
      : [`The kubelet of ${node.name} has no certificate, because ${rejection}`];
  });
}

/** Without `serverTLSBootstrap` in the inventory, it asks nothing. */
export default defineStep({
  name: 'kubelet_certificates',
  summary: 'Approves the requests of kubelets for serving certificates that match the inventory',
  params,
  returns: z.object({
    findings: z.array(Finding).meta({ description: 'The pending requests, for the module `due`' }),
  }),
  convergence: (p) => (p.approve ? 'converges' : 'reads'),
  observe: (p, seen, _inputs, context): readonly Observation[] =>
    requesters(p).length === 0
      ? []
      : [
          requestsQuery,
          ...mustServe(p, context).map((node) => servingQuery(node, 0)),
          ...pendingRequests(p, seen).flatMap(
            ({ request, node }) => (node && contentQuery(request.spec.request)) ?? [],
          ),
        ],
  plan: (p, seen) => {
    if (requesters(p).length === 0) return plan([], { why: 'no kubelet has serverTLSBootstrap' });
    const requests = kubectlList(seen(requestsQuery), RequestList);
    if (!requests.ok) {
      return refuse(`kubectl did not list the certificate requests: ${requests.error}`, {
        help: 'Delegate this task to a control plane whose API server is ready',
      });
    }
    if (!p.approve) return plan([], { why: 'listing changes nothing' });
    const all = verdicts(p, seen);
    const warnings = all.flatMap(({ rejection }) => rejection ?? []);
    const matching = all.filter(({ rejection }) => rejection === undefined);
    if (matching.length === 0) return plan([], { why: 'no pending request matches the inventory', warnings });
    const nodes = requesters(p).filter((node) => matching.some((one) => one.node === node));
    // A kubelet chooses the name of its request, and the API accepts one such as "--server=evil.example".
    const approval = kubectlRun(
      adminKubeconfig,
      ['certificate', 'approve', '--', ...matching.map(({ name }) => name)],
      {
        summary: `approve the serving certificates of ${nodes.map(({ name }) => name).join(', ')}`,
      },
    );
    const observe = () => nodes.map((node) => servingQuery(node, secondsAfterApproval));
    return plan([approval], { warnings, then: { observe, plan: () => plan([]) } });
  },
  result: (p, seen, _plan, _done, _inputs, context) => {
    if (requesters(p).length === 0) return { findings: [] };
    const all = verdicts(p, seen);
    const problems = failures(p, seen, context);
    return {
      findings: all.map((verdict) => findingOf(verdict, context)),
      ...(problems.length === 0 ? {} : { failed: true, msg: problems.join('\n') }),
    };
  },
});

import { z } from 'zod';
import { command } from '../../../host/ask.ts';
import type { Change } from '../../../host/change.ts';
import { quoteAll } from '../../../host/quote.ts';
import { runShell } from '../../../modules/contract/change.ts';
import type { Seen, Stage } from '../../../modules/contract/define.ts';
import { filledText, int, required, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse, staged } from '../../../modules/contract/plan.ts';
import { nodesOf, nodesQuery } from '../../objects/kube-nodes.ts';
import { kubectlObject, kubectlQuery, kubectlRun, kubectlWords } from '../../objects/kubectl.ts';
import { defineStep } from '../../model/step.ts';
import { chosenNodes, label, manifestOf, namespace, type Pod, podList } from './network_proof/pods.ts';
import { probeProblem, probeScript } from './network_proof/probes.ts';
import type { Refusal } from '../../membership/create-or-join.ts';
import { adminKubeconfig } from '../../../modules/contract/kubernetes.ts';

const params = z.strictObject({
  image: required(filledText(), 'An image of busybox, with sh, httpd, wget and nslookup'),
  timeout: withDefault(int({ min: 1 }), 90, 'Seconds for the pods to start, and again for them to get their answers'),
});
type Params = z.output<typeof params>;

const ours = [`--namespace=${namespace}`, `--selector=app=${label}`];
const seeStatus = 'See "hlb status"';

const removal = kubectlRun(adminKubeconfig, ['delete', 'pods', ...ours], {
  quiet: true,
  summary: 'delete the test pods',
});

function start(p: Params, nodes: readonly string[]): readonly Change[] {
  const kubectl = (...words: readonly string[]): string => quoteAll(kubectlWords(adminKubeconfig, words));
  // To validate a List, kubectl fetches all of OpenAPI within 32 s, which a slow API server needs longer to build.
  // If the cluster admits only some of the pods, those are removed again.
  const create = `${kubectl('create', '--filename=-', '--validate=false')} || { ${kubectl('delete', 'pods', ...ours)}; exit 1; }`;
  return [
    // Those of a run that was killed.
    removal,
    runShell(create, {
      stdin: manifestOf(nodes, p.image, 2 * p.timeout + 120),
      quiet: true,
      touches: ['kubernetes'],
      timeoutMs: 120_000,
      summary: `start a pod on ${nodes.join(', ')}`,
    }),
    // kubectl waits for one pod after the other, each time with the whole time limit.
    runShell(`timeout ${p.timeout} ${kubectl('wait', 'pods', ...ours, '--for=condition=Ready', '--timeout=-1s')}`, {
      allowed: 'any',
      quiet: true,
      touches: ['kubernetes'],
      summary: 'wait until the pods run',
    }),
  ];
}

const podsQuery = kubectlQuery(adminKubeconfig, ['get', 'pods', ...ours, '--output=json']);
const waitingIn = (pods: readonly Pod[]): Pod | undefined => pods.find((one) => one.phase !== 'Running');

/** Asks why a pod has not started, or else what the pods reach. */
function nextQuery(p: Params, pods: readonly Pod[]) {
  const waiting = waitingIn(pods);
  if (waiting === undefined) {
    const script = probeScript(pods, p.timeout);
    return command(['timeout', String(p.timeout + 45), 'sh', '-c', script], {
      timeoutMs: (p.timeout + 60) * 1000,
      answers: 'any',
    });
  }
  return kubectlQuery(adminKubeconfig, [
    'get',
    'events',
    `--namespace=${namespace}`,
    `--field-selector=involvedObject.uid=${waiting.uid},type=Warning`,
    '--output=jsonpath={.items[0].message}',
  ]);
}

function problemOf(p: Params, seen: Seen): Refusal | undefined {
  const list = kubectlObject(seen(podsQuery), podList);
  if (!list.ok) return { message: `kubectl did not list the pods of the smoke test: ${list.error}`, help: seeStatus };
  const pods = list.value?.items ?? [];
  if (pods.length < 2)
    return { message: 'Something else deleted the pods of the smoke test', help: 'Run the play again' };
  const { stdout } = seen(nextQuery(p, pods));
  const waiting = waitingIn(pods);
  if (waiting === undefined) return probeProblem(pods, stdout);
  return {
    message: `A pod did not start on ${waiting.node} within ${p.timeout} s: ${waiting.message ?? (stdout.trim() || `it is ${waiting.phase}`)}`,
    help: `Look at "journalctl -u kubelet" there. If the node cannot pull ${p.image}, name a copy of it ("network_proof_image" in bootstrap.yml)`,
  };
}

function probing(p: Params): Stage {
  return {
    observe: (seen) => {
      const fact = seen.maybe(podsQuery);
      const list = fact === undefined ? undefined : kubectlObject(fact, podList);
      const pods = list?.ok === true ? (list.value?.items ?? []) : [];
      return [podsQuery, ...(pods.length < 2 ? [] : [nextQuery(p, pods)])];
    },
    plan: () => plan([removal]),
  };
}

/** Its pods are gone when it ends, so it reports no change. */
export default defineStep({
  name: 'network_proof',
  summary: 'Checks with short-lived pods that pods start, reach each other and the API, and resolve names',
  params,
  observe: (_p, _seen, _inputs, { check }) => (check ? [] : [nodesQuery(adminKubeconfig)]),
  plan: (p, seen, _inputs, { check }) => {
    if (check) return plan([], { why: 'check mode starts no pods', skip: true });
    const nodes = nodesOf(seen(nodesQuery(adminKubeconfig)));
    if (!nodes.ok) return refuse(`kubectl did not list the nodes: ${nodes.error}`, { help: seeStatus });
    const chosen = chosenNodes(nodes.value);
    if (chosen.length === 0)
      return refuse('No node is ready, so no pod can start', { help: 'See "kubectl describe nodes"' });
    return staged(start(p, chosen), probing(p));
  },
  result: (p, seen) => {
    const problem = seen.maybe(podsQuery) === undefined ? undefined : problemOf(p, seen);
    return problem === undefined ? {} : { failed: true, msg: `${problem.message}\n${problem.help}` };
  },
});

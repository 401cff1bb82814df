import { z } from 'zod';
import {
  type BootFile,
  bootService,
  keepsSwap,
  PrerequisiteCluster,
  PrerequisiteNode,
  serviceFile,
  swapDropIn,
  sysctlFile,
  systemdSysctl,
  unmetPrerequisites,
  wrongSysctls,
} from '../../model/machine/prerequisites.ts';
import { attempt, wait } from '../../../host/ask.ts';
import type { Change } from '../../../host/change.ts';
import { contentOf } from '../../../host/content.ts';
import { parentOf } from '../../../host/path.ts';
import { run, runShell, writeFile } from '../../../modules/contract/change.ts';
import type { Context, Plan, Seen } from '../../../modules/contract/define.ts';
import { kubeletKubeconfig } from '../../../modules/contract/kubernetes.ts';
import { choice, int, withDefault } from '../../../modules/contract/params.ts';
import { plan, planOr, refuse } from '../../../modules/contract/plan.ts';
import { clusterParam, nodeParam } from '../../model/params.ts';
import { complaintOf, kubectlQuery, kubectlWords } from '../../objects/kubectl.ts';
import { bootFileQueries, inEffect, inEffectQueries, serviceLink, staleFiles } from '../host/prerequisites.ts';
import { defineStep } from '../../model/step.ts';

const params = z.strictObject({
  state: withDefault(
    choice(['present', 'verified', 'authenticated']),
    'present',
    '`present`: set them, now and at boot. `verified`: fail unless they are in effect and the node reaches the API with the kubeconfig of its kubelet. `authenticated`: fail if the API rejects that kubeconfig',
  ),
  timeout: withDefault(int({ min: 0 }), 300, 'For `verified`: seconds to wait for the API'),
  cluster: clusterParam(PrerequisiteCluster),
  node: nodeParam(PrerequisiteNode),
});
type Params = z.output<typeof params>;

const fileChanges = ({ path, text }: BootFile): readonly Change[] =>
  text === undefined
    ? [{ kind: 'remove', path, recursive: false }]
    : [
        { kind: 'make-directory', path: parentOf(path), parents: true, quiet: true },
        writeFile(path, contentOf(text), { mode: 0o644 }),
      ];

/** Starts and restarts no service, so it may run on all nodes at once. */
function present(p: Params, seen: Seen): Plan {
  const stale = staleFiles(p, seen);
  const found = inEffect(p.node, seen);
  const changes: Change[] = stale.flatMap(fileChanges);
  if (!seen(serviceLink).exists) {
    changes.push(
      { kind: 'make-directory', path: parentOf(serviceLink.path), parents: true, quiet: true },
      { kind: 'make-link', path: serviceLink.path, target: serviceFile, hard: false, force: false },
    );
  }
  if (stale.some(({ path }) => path === serviceFile || path === swapDropIn)) {
    changes.push({ kind: 'systemctl', verb: 'daemon-reload', scope: 'system', quiet: true });
  }
  for (const name of found.unloaded_modules) {
    changes.push(
      run(['modprobe', '--ignore-install', name], { touches: [`kernel-module:${name.replaceAll('-', '_')}`] }),
    );
  }
  if (wrongSysctls(p.node, found).length > 0) {
    const touches = Object.keys(p.node.node_sysctls).map((name) => `sysctl:${name.replaceAll('/', '.')}`);
    // Only sysctl fails for a name that the kernel lacks.
    const script = `! command -v sysctl >/dev/null || exec sysctl --quiet --load=${sysctlFile}\nexec ${systemdSysctl} ${sysctlFile}`;
    changes.push(runShell(script, { touches, summary: `load ${sysctlFile}` }));
  }
  return planOr(changes, 'the files and the kernel have these values');
}

const apiQuery = ({ timeout }: Params, { check }: Context) =>
  wait(
    {
      kind: 'command',
      argv: kubectlWords(kubeletKubeconfig, ['--request-timeout=5s', 'get', '--raw=/readyz']),
      code: 0,
    },
    { timeoutMs: check ? 0 : timeout * 1000 },
  );

function verified(p: Params, seen: Seen, context: Context): Plan {
  const api = seen(apiQuery(p, context));
  if (!api.met) {
    if (context.check) return plan([], { unknown: 'what starts the node may be a task that check mode does not run' });
    return refuse(
      `${context.host} does not reach the server in ${kubeletKubeconfig} after ${p.timeout} s. The last check found: ${api.last}`,
      { help: 'See "hlb status". When the node reaches the API, run "hlb play return-to-service.yml"' },
    );
  }
  const unmet = unmetPrerequisites(p.node, inEffect(p.node, seen)).filter(({ essential }) => essential);
  if (unmet.length === 0) return plan([], { why: 'the prerequisites are in effect, and the node reaches the API' });
  return refuse(`${context.host} cannot run pods: ${unmet.map(({ reason }) => reason).join('; ')}`, {
    help: `Run "hlb play bootstrap.yml", or "systemctl restart ${bootService}" on the node, and then "hlb play return-to-service.yml". "hlb doctor" names files with other values`,
  });
}

const loginQuery = attempt(kubectlQuery(kubeletKubeconfig, ['get', '--raw=/readyz']));

/** An API that does not answer passes, since the operation may be its repair. No restart repairs rejected credentials. */
function authenticated(seen: Seen): Plan {
  const login = seen(loginQuery);
  if (!login.answered) return refuse(`kubectl did not try the credentials in ${kubeletKubeconfig}: ${login.reason}`);
  if (!/You must be logged in|\(Unauthorized\)/.test(login.fact.stderr))
    return plan([], { why: 'the API does not reject the credentials of kubelet' });
  return refuse(
    `Expected the API to accept the credentials in ${kubeletKubeconfig}, found status 401, so kubelet would not work after its restart: ${complaintOf(login.fact)}`,
    { help: 'Repair the node first. "hlb plan" shows what is broken' },
  );
}

export default defineStep({
  name: 'node_prerequisites',
  summary: 'Gives a node its kernel modules and kernel parameters, and keeps swap off at boot; or reads them back',
  params,
  returns: z.object({
    keeps_swap: z.boolean().meta({ description: 'Whether `kubelet_config` allows swap, so that it must stay' }),
  }),
  convergence: (p) => (p.state === 'present' ? 'converges' : 'reads'),
  observe: (p, _seen, _inputs, context) =>
    p.state === 'authenticated'
      ? [loginQuery]
      : [...(p.state === 'present' ? bootFileQueries(p) : [apiQuery(p, context)]), ...inEffectQueries(p.node)],
  plan: (p, seen, _inputs, context) => {
    if (p.state === 'authenticated') return authenticated(seen);
    return p.state === 'present' ? present(p, seen) : verified(p, seen, context);
  },
  result: (p) => ({ keeps_swap: keepsSwap(p.node) }),
});

import type { CodeTable } from '../../../core/diagnostic.ts';

/** The diagnostic codes for the settings of a cluster. */
export const clusterCodes = {
  'cluster/bad-value': {
    title: 'A setting has a value that it cannot have',
    explanation:
      'The value has the wrong type, or its template cannot be evaluated. Settings are read before any host is asked, so a template may use the inventory, -e and lookups, but no facts and no variables of plays. "hlb doc settings" lists the settings and their types.',
  },
  'cluster/owned-field': {
    title: "A field of Kubernetes' configuration belongs to another setting",
    explanation:
      'hlb writes some fields and flags itself, since balancers, guards or other nodes depend on them. Use the setting that the message names. A few fields have no such setting, because hlb cannot manage a cluster that changes them.',
  },
  'cluster/hosts-differ': {
    title: 'A setting of the whole cluster differs between hosts',
    explanation:
      'Most settings have one value in the whole cluster: that of the control planes, which must agree. Set it for the group "all" or "control_plane". Another value on a worker or a balancer would have no effect, so it is refused.',
  },
  'cluster/conflict': {
    title: 'Two settings contradict each other',
    explanation:
      'Each value is valid alone, but together they give no working cluster: kube_vip without "vip_address", for example. The message names both.',
  },
  'cluster/missing-hosts': {
    title: 'The inventory lacks hosts that the cluster needs',
    explanation:
      'hlb finds the API servers of a cluster in the group "control_plane". The other nodes are in "workers" or in its child groups. With "lb_placement: external", the group "balancers" has the hosts that run the balancers.',
  },
  'cluster/blind-health-checks': {
    title: 'A setting would refuse the health checks of the balancers',
    explanation:
      'The balancers ask each API server for /readyz without credentials, kubelet probes /livez, and a joining host reads cluster-info. An API server that refuses them counts as down, or is restarted again and again. Allow anonymous requests for these paths alone, with "anonymous.conditions" in the file that the flag "authentication-config" names.',
  },
  'cluster/bad-file': {
    title: 'A file that a setting names is missing or cannot be used',
    explanation:
      'The paths of "control_plane_files" and "kubeadm_patches" begin at the folder of the inventory. A file must stay below /etc/kubernetes and must not replace one of kubeadm or hlb. kubeadm applies only patches named TARGET[SUFFIX][+TYPE].yaml or .json, and skips other files.',
  },
  'cluster/skipped-check': {
    title: 'A command of "plan_checks" would never run',
    explanation:
      'Your own checks run in check mode, which skips commands, because hlb cannot know what they change. A command that only reads needs "check_mode: false". It then runs in every "hlb plan".',
  },
  'cluster/exposed-secret': {
    title: 'A setting has a secret that others can read in the cluster',
    explanation:
      'kubeadm stores its settings in ConfigMaps that every node can read, and flags and URLs are in the process list of a host. Put a secret of the control plane into "extraEnvs", "control_plane_files" or "kubeadm_patches", which only the control planes get. If the value is no secret, take it out of the vault.',
  },
  'cluster/misspelled-setting': {
    title: 'A variable that nothing reads has nearly the name of a setting',
    explanation:
      'hlb would use the default of the setting, so the value would have no effect. Correct the name. A variable that a playbook or template of the project reads is your own, and is accepted. Give any other a name that differs by more than one letter.',
  },
  'cluster/unknown-input': {
    title: 'An operation does not have this input',
    explanation:
      'A playbook that begins with "operation" accepts only its inputs, settings, variables of the inventory and "ansible_*" from -e. It would ignore any other name, so "-e node=w1" would change all nodes. Name hosts with --limit. The inventory cannot set the internal variables of the shipped roles either.',
  },
  'cluster/bad-limit': {
    title: 'An operation cannot run on these hosts',
    explanation:
      'A drain and a removal require the names of hosts in --limit, and accept no group or pattern. A restore, a reset and a rotation concern the whole cluster, and accept no --limit.',
  },
  'cluster/misplaced-setting': {
    title: 'A setting is defined where hlb does not read it',
    explanation:
      'All playbooks, guards and commands must see the same cluster, so hlb reads settings only from the inventory, group_vars, host_vars and -e. Variables of plays, tasks and imports, parameters of roles and set_fact have no effect on them.',
  },
} as const satisfies CodeTable;

export type ClusterCode = keyof typeof clusterCodes;

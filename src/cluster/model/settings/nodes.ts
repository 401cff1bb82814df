import { z } from 'zod';
import { address, filledText, ipAddresses, labels, taint, text, texts } from './types.ts';
import { onBootstrap, setting, throughApi } from './setting.ts';

export const nodes = {
  ofHost: {
    node_address: setting(address.exactOptional(), {
      description:
        'The address of the Node, at which the other nodes reach it. The host must have it, and a control plane needs an IP address.',
      computedDefault: '`ansible_host`, or the name of the host',
      change: 'update-backends.yml gives the balancers the address. No playbook moves a node to another address.',
    }),
    node_name: setting(filledText.exactOptional(), {
      description: 'The name of the Node in Kubernetes. It need not be the host name.',
      computedDefault: 'the name in the inventory, in lower case',
      change: 'A node keeps the name with which it joined: remove it, and add it again.',
      refused: true,
    }),
    node_ips: setting(ipAddresses.default(''), {
      description:
        'The addresses of the Node; two with a comma for IPv4 and IPv6. If empty, "node_address" if the host has it, or else the address of the default route.',
      change: 'configure.yml restarts kubelet with the addresses. With an empty value, a node keeps its own.',
    }),
    node_labels: setting(labels.default({}), {
      description: 'Labels of the Node.',
      change: throughApi,
      example: '{topology.kubernetes.io/zone: a}',
    }),
    node_taints: setting(z.array(taint).default([]), {
      description: 'Taints of the Node, each with "key", "effect" and an optional "value".',
      change:
        'configure.yml applies it through the API. Before a new NoExecute taint, it drains the pods that do not tolerate it.',
    }),
    node_packages: setting(texts.default(['conntrack', 'socat', 'ethtool', 'iptables', 'openssl']), {
      description: "The distribution's packages that a node needs; empty if its image contains them.",
      change: onBootstrap,
    }),
    node_kernel_modules: setting(texts.default(['br_netfilter', 'overlay']), {
      description: 'The kernel modules that a node loads.',
      change: onBootstrap,
    }),
    node_sysctls: setting(z.record(z.string(), text).default({}), {
      description: 'Kernel parameters, in addition to those for forwarding and bridges that hlb sets.',
      change: onBootstrap,
    }),
  },
};

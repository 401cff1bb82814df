import { z } from 'zod';
import { defaultPlace } from '../balancer-place.ts';
import { haproxyTag, kubeVipImage } from '../image-name.ts';
import { HaproxySettings } from './haproxy.ts';
import { address, addressOrEmpty, bool, endpointOrEmpty, filledText, port, text } from './types.ts';
import { nextRun, setting } from './setting.ts';

const movesEndpoint = 'move-endpoint.yml moves the nodes to the new endpoint while the old one still serves.';
const replacesKubeVip = 'configure.yml replaces kube-vip on one control plane after the other.';

export const balancers = {
  ofCluster: {
    lb_placement: setting(z.enum(['static_pod', 'service', 'external', 'kube_vip', 'none']).default('static_pod'), {
      description:
        'Where the balancer runs: as a static pod or a systemd service on every node, on the hosts of the group "balancers", or as an address that the control planes share. With none, hlb runs no balancer: the nodes use "control_plane_endpoint", or the only control plane.',
      change:
        'migrate-balancers.yml moves the balancers between static_pod and service, one node at a time. move-endpoint.yml makes all other moves.',
      example: 'static_pod',
    }),
    lb_port: setting(port.default(defaultPlace.port), {
      description: 'The port on which the balancers accept requests.',
      change: movesEndpoint,
    }),
    lb_image: setting(filledText.default(`docker.io/library/haproxy:${haproxyTag}`), {
      description: 'The image of balancers that run as static pods, with haproxy 2.4 or later.',
      change: 'migrate-balancers.yml replaces the pods, one node at a time.',
    }),
    api_port: setting(port.default(6443), {
      description: 'The port of the API servers.',
      change: 'The API servers listen on the old port, and no balancer would find them.',
      refused: true,
    }),
    control_plane_endpoint: setting(endpointOrEmpty.default(''), {
      description:
        'The address and port at which all nodes reach the API, such as a DNS name of several external balancers, or a balancer that hlb does not manage. If empty, it follows from "lb_placement".',
      change: movesEndpoint,
    }),
    endpoint_fails_over: setting(bool.default(false), {
      description:
        'Whether an endpoint that hlb does not manage reaches every API server, although requests show only one. It has no effect on the address of an API server itself.',
      change: nextRun,
    }),
    lb_servers: setting(
      z.array(z.strictObject({ name: filledText, address, port: port.default(6443) })).exactOptional(),
      {
        description: 'The API servers that the balancers list, each with "name", "address" and "port".',
        computedDefault: 'the control planes that are not in the group "retiring"',
        change: 'update-backends.yml loads the list into the balancers, one at a time.',
      },
    ),
    vip_address: setting(addressOrEmpty.default(''), {
      description: 'The address that the control planes share, if "lb_placement" is kube_vip.',
      change: movesEndpoint,
    }),
    vip_name: setting(addressOrEmpty.default(''), {
      description: 'A name for "vip_address", which hlb writes to /etc/hosts.',
      change: movesEndpoint,
    }),
    kube_vip_image: setting(filledText.default(kubeVipImage), {
      description: 'The image of kube-vip.',
      change: replacesKubeVip,
    }),
    kube_vip_services: setting(bool.default(false), {
      description: 'Whether kube-vip also announces the addresses of Services of the type LoadBalancer.',
      change: replacesKubeVip,
    }),
  },
  ofHost: {
    ...HaproxySettings.shape,
    vip_interface: setting(text.default(''), {
      description:
        'The interface on which a control plane announces "vip_address". If empty, the one on its network, or else that of "node_address".',
      change: replacesKubeVip,
    }),
    kube_vip_manifest: setting(text.default(''), {
      description:
        'A template of your own for the static pod of kube-vip. Its path begins at the folder of the inventory. If empty, hlb uses its own.',
      change: replacesKubeVip,
    }),
    lb_health_port: setting(port.default(defaultPlace.healthPort), {
      description: 'The port on the loopback address at which a balancer reports its state.',
      change: 'The guards would not find the balancers that run, and would stop every rollout.',
      refused: true,
    }),
  },
};

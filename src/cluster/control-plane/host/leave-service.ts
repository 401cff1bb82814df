import { etcdctlFunction } from './etcdctl.ts';
import { runShell } from '../../../modules/contract/change.ts';
import { manifestsDirectory } from '../../../modules/contract/kubernetes.ts';

/**
 * An API server without --shutdown-delay-duration, as in an adopted cluster, leaves the Service "kubernetes" only as it closes
 * its port, so pods are refused until their node has learned of that. This does the same three seconds earlier: it deletes the
 * server's lease and its endpoint. A running server restores both every 10 s, so this waits for that moment, and needs no undo.
 * Where it cannot work, as with an external etcd, the server just stops.
 * https://github.com/kubernetes/kubernetes/blob/v1.34.0/pkg/controlplane/reconcilers/lease.go
 */
export const leavingService = runShell(
  String.raw`manifest=${manifestsDirectory}/kube-apiserver.yaml
[ -e $manifest ] && ! grep -q -e '--shutdown-delay-duration=[1-9]' $manifest || exit 0
address=$(sed -n 's/^ *- --advertise-address=//p' $manifest)
slice() { kubectl --kubeconfig=/etc/kubernetes/admin.conf --request-timeout=3s --namespace=default "$@" endpointslice/kubernetes; }
has_others() {
listed=$(slice get --output='jsonpath={range .endpoints[*]}{.addresses[0]}{"\n"}{end}') &&
line=$(echo "$listed" | grep -nxF "$address" | cut -d : -f 1) && [ -n "$line" ] && [ "$listed" != "$address" ]
}
has_others || exit 0
${etcdctlFunction()}
lease=/registry/masterleases/$address
revision() { e get "$lease" --write-out=fields | grep '^"ModRevision"'; }
first=$(revision) || exit 0
for _ in $(seq 24); do now=$(revision) || exit 0; [ "$now" = "$first" ] || break; sleep 0.5; done
has_others && e del "$lease" || exit 0
at=/endpoints/$((line - 1))
slice patch --type=json --patch="$(printf '[{"op":"test","path":"%s/addresses/0","value":"%s"},{"op":"remove","path":"%s"}]' $at "$address" $at)"
sleep 3`,
  { summary: 'take an API server without a graceful shutdown out of its Service', allowed: 'any', quiet: true },
);

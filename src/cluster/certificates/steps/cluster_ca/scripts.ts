import { rotationDirectory as folder, type Round, trustedAfter } from '../../rotation.ts';
import { clusterCa } from '../../../model/certificate.ts';
import { crictl } from '../../../../host/crictl.ts';
import { quote } from '../../../../host/quote.ts';
import { kubeletCertificate } from '../../../../host/kubelet-files.ts';
import { adminKubeconfig, kubeletKubeconfig, manifestsDirectory } from '../../../../modules/contract/kubernetes.ts';

// Each script may run again from its beginning, wherever it was interrupted.

const pki = '/etc/kubernetes/pki';

/**
 * `put FILE` replaces a file with its input in one step, and keeps its owner and mode. kubelet ignores a manifest whose name
 * begins with a dot. `embed FILE...` gives kubeconfigs the CAs of ca.crt.
 */
const prelude = `set -e; umask 077
put() { f=$(readlink -f "$1"); t=\${f%/*}/.hlb-new; cp -p "$f" "$t"; cat >"$t"; [ -s "$t" ]; sync "$t"; mv "$t" "$f"; }
embed() { for k; do [ ! -e "$k" ] || sed -E "s#(certificate-authority-data:).*#\\\\1 $(base64 -w0 ${clusterCa})#" "$k" | put "$k"; done; }`;

const trusting = (round: Round): string =>
  `awk 1 ${trustedAfter[round].map((name) => `${folder}/${name}.crt`).join(' ')} | put ${clusterCa}`;

/** The new CA has a key of the same kind as the old one, kubeadm's ten years, and a name by which people can tell them apart. */
export const generating = `set -e; umask 077; mkdir -p ${folder}; cd ${folder}
cp ${clusterCa} old.crt
about=$(openssl x509 -in old.crt -noout -text)
curve=$(printf '%s\\n' "$about" | sed -n 's/^ *NIST CURVE: //p')
bits=$(printf '%s\\n' "$about" | sed -n 's/.*Public-Key: (\\([0-9]*\\) bit)/\\1/p')
if [ -n "$curve" ]; then set -- ec -pkeyopt "ec_paramgen_curve:$curve"; else set -- "rsa:$bits"; fi
printf '%s\\n' '[req]' distinguished_name=req '[ca]' basicConstraints=critical,CA:TRUE keyUsage=critical,digitalSignature,keyEncipherment,keyCertSign subjectKeyIdentifier=hash >openssl.cnf
openssl req -x509 -config openssl.cnf -extensions ca -newkey "$@" -nodes -keyout new.key -days 3650 -subj "/CN=kubernetes-$(date -u +%Y%m%d%H%M%S)" -out made.crt
sync old.crt new.key made.crt; mv made.crt new.crt`;

/**
 * The controller manager signs only with a file of one certificate, so it gets its own while ca.crt has two.
 * https://github.com/kubernetes/kubeadm/issues/1350
 */
function signingWith(stem: string): string {
  const manifest = `${manifestsDirectory}/kube-controller-manager.yaml`;
  const flag = `(--cluster-signing-[a-z-]*file=)(${pki}/ca|${folder}/old|${folder}/new)\\.`;
  return `sed -E ${quote(`s#${flag}#\\1${stem}.#`)} ${manifest} | put ${manifest}`;
}

/** kubeadm reads the cluster's settings with admin.conf, and leaves only one CA in a kubeconfig that it renews. */
const renewing = `for name in apiserver apiserver-kubelet-client; do kubeadm certs renew $name; done
for name in controller-manager scheduler super-admin admin; do
if [ -e /etc/kubernetes/$name.conf ]; then kubeadm certs renew $name.conf; embed /etc/kubernetes/$name.conf; fi
done`;

const controlPlaneSteps: Readonly<Record<Round, readonly string[]>> = {
  1: [
    `cp ${pki}/ca.key ${folder}/old.key; cp ${adminKubeconfig} ${folder}/old.conf`,
    signingWith(`${folder}/old`),
    trusting(1),
  ],
  2: [signingWith(`${folder}/new`), trusting(2), `put ${pki}/ca.key <${folder}/new.key`, renewing],
  3: [trusting(3), signingWith(`${pki}/ca`)],
};

/** kube-vip mounts one of the kubeconfigs as a file, and sees the new one only in a new container. */
export const ofControlPlane = (round: Round): string =>
  [
    prelude,
    ...controlPlaneSteps[round],
    'for name in controller-manager scheduler super-admin admin; do embed /etc/kubernetes/$name.conf; done',
    `for id in $(${crictl} ps -q --name '^kube-vip$'); do ${crictl} stop --timeout=30 "$id"; done`,
  ].join('\n');

/** Without its serving certificate, a kubelet with serverTLSBootstrap requests a new one when it starts. */
const kubeletSigned = `openssl verify -no_check_time -CAfile ${folder}/new.crt ${kubeletCertificate}
rm -f /var/lib/kubelet/pki/kubelet-server-current.pem`;

export const ofNode = (round: Round): string =>
  [prelude, ...(round === 2 ? [kubeletSigned] : []), trusting(round), `embed ${kubeletKubeconfig}`].join('\n');

/** The old kubeconfig gets the new CA, so that it is the API server that refuses, and not kubectl. */
export const proving = (server: string): string => `${prelude}
embed ${folder}/old.conf
ask() { kubectl --kubeconfig="$1" --server=${quote(server)} --request-timeout=20s get --raw=/api 2>&1; }
ask ${adminKubeconfig} >/dev/null || { ask ${adminKubeconfig} >&2; exit 1; }
if said=$(ask ${folder}/old.conf); then echo 'The API server still accepts the old admin.conf' >&2; exit 1; fi
printf '%s\\n' "$said" | grep -E 'Unauthorized|must be logged in' || { printf '%s\\n' "$said" >&2; exit 1; }`;

import type { ClusterModel } from '../../../model/settings/model.ts';

/** What the first answers of a host say, and what decides the further questions. */
export interface HealthSubject {
  readonly cluster: ClusterModel;
  /** How long a part may take to answer. */
  readonly seconds: number;
  readonly mayHaveJoined: boolean;
  /** What the installed kubelet prints as its version. */
  readonly kubeletVersion: string;
  /** Whether the manifests and the containers of a control plane are asked for. */
  readonly readsComponents: boolean;
  /** Whether kubeadm has failed to report when the certificates expire. */
  readonly hasKubeadmFailed: boolean;
  readonly isApiDown: boolean;
  /** Whether the node uses the endpoint, and one request to it was not answered. */
  readonly missedEndpoint: boolean;
  /** How long the endpoint may take to answer again; undefined while the host waits for its own API server. */
  readonly endpointSeconds: number | undefined;
}

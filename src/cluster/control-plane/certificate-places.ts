const pki = '/etc/kubernetes/pki';

/** The path of each certificate, and the static pod that must be restarted to use it. */
export const places: Readonly<Record<string, { readonly path: string; readonly component: string }>> = {
  'admin.conf': { path: '/etc/kubernetes/admin.conf', component: '' },
  'super-admin.conf': { path: '/etc/kubernetes/super-admin.conf', component: '' },
  'controller-manager.conf': {
    path: '/etc/kubernetes/controller-manager.conf',
    component: 'kube-controller-manager',
  },
  'scheduler.conf': { path: '/etc/kubernetes/scheduler.conf', component: 'kube-scheduler' },
  apiserver: { path: `${pki}/apiserver.crt`, component: 'kube-apiserver' },
  'apiserver-etcd-client': { path: `${pki}/apiserver-etcd-client.crt`, component: 'kube-apiserver' },
  'apiserver-kubelet-client': { path: `${pki}/apiserver-kubelet-client.crt`, component: 'kube-apiserver' },
  'front-proxy-client': { path: `${pki}/front-proxy-client.crt`, component: 'kube-apiserver' },
  'etcd-server': { path: `${pki}/etcd/server.crt`, component: 'etcd' },
  'etcd-peer': { path: `${pki}/etcd/peer.crt`, component: 'etcd' },
  'etcd-healthcheck-client': { path: `${pki}/etcd/healthcheck-client.crt`, component: '' },
};

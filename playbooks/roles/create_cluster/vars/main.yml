# Restored data has the add-ons. Without that phase, kubeadm would store that they are disabled, so it stores nothing either.
create_cluster_skipped: "{{ ['addon', 'upload-config/kubeadm'] if create_cluster_restores else [] }}"
create_cluster_data: "{{ hlb_cluster.kubeadm_config.etcd.local.dataDir | default('/var/lib/etcd') }}"
create_cluster_ignored: "{{ ['DirAvailable-' ~ create_cluster_data | replace('/', '-')] if create_cluster_restores else [] }}"

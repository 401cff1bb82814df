# The work that needs an etcd of kubeadm on the control planes. It continues the sentence "hlb cannot ...".
stacked_etcd_work: do this

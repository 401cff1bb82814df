import type { CodeTable } from '../core/diagnostic.ts';

/** Diagnostic codes of `hlb lab`. */
export const labCodes: CodeTable = {
  'lab/not-linux': {
    title: 'The nspawn provider needs Linux',
    explanation:
      'Hosts of the provider "nspawn" are systemd-nspawn containers, which only Linux has. The provider "vagrant" makes virtual machines with VirtualBox or libvirt and runs anywhere.',
  },
  'lab/not-root': {
    title: 'The nspawn provider needs root',
    explanation:
      'Hosts of the provider "nspawn" are containers with their own network, mounts and cgroups, which only root can make. Run the command with sudo, or take the provider "vagrant".',
  },
  'lab/missing-packages': {
    title: 'The machine lacks programs for the lab',
    explanation:
      'On Debian and Ubuntu, root gets the missing packages installed by itself. Elsewhere install what the message names, or take the provider "vagrant".',
  },
  'lab/command-failed': {
    title: 'A command that creates the lab failed',
    explanation:
      'The message contains the command and the end of its output. After fixing the cause, run "hlb lab up" again, which continues from there.',
  },
  'lab/host-did-not-boot': {
    title: 'A host of the lab did not boot',
    explanation:
      'The console of the host shows where systemd stopped. "hlb lab down" and "hlb lab up" create the host again.',
  },
  'lab/unreadable-state': {
    title: 'The state of a lab was written by another version',
    explanation: 'A lab is cheap: "hlb lab down" removes it whatever its state says, and "hlb lab up" makes another.',
  },
  'lab/too-many': {
    title: 'There is no block of addresses left',
    explanation: 'Each lab takes one of 250 blocks of 198.18.0.0/15. Remove labs that are no longer needed.',
  },
  'lab/image-gone': {
    title: 'The image of a lab was deleted',
    explanation:
      'The hosts of a lab are based on an image in the cache. Without it they cannot be started again: create the lab again.',
  },
  'lab/not-removed': {
    title: 'Part of a lab could not be removed',
    explanation:
      'A process that cannot be killed (usually one that waits for a disk) holds it. "hlb lab down" can be run again.',
  },
  'lab/bad-name': {
    title: 'The name of a lab is not usable',
    explanation:
      'It becomes part of machine names, paths and file names: at most 20 lower-case letters, digits and dashes, beginning with a letter.',
  },
  'lab/bad-shape': {
    title: 'The requested lab cannot be created',
    explanation: 'A lab has at least one host, and no more of a kind than its block of addresses has room for.',
  },
  'lab/bad-k8s-dir': {
    title: 'The folder of Kubernetes binaries is not complete',
    explanation:
      'With --k8s-dir the hosts run the programs in that folder: bin/ needs kubelet, kubeadm and kubectl, and may have crictl; images/ has the images as tar files. The lab downloads the images that kubeadm names and that are not there.',
  },
  'lab/bad-options': {
    title: 'The options of the lab do not fit together',
    explanation:
      'A version of Kubernetes has three numbers. Test doubles have no version to choose and download nothing. The kinds of hosts are options of the provider "nspawn"; for "vagrant", HLB_VAGRANT_BOX chooses the system.',
  },
  'lab/other-hosts': {
    title: 'The lab exists with other hosts',
    explanation:
      '"hlb lab up" adds hosts and versions of Kubernetes to a lab, and never replaces a host. Remove the lab, or create a second one with another name.',
  },
  'lab/inventory-taken': {
    title: "The place of the lab's inventory holds other files",
    explanation:
      'A lab writes inventory.yml and group_vars/all/lab.yml into its folder below inventory/, and knows them by the first line of the latter. It never writes over files that it does not know.',
  },
  'lab/no-kubernetes': {
    title: 'A version of Kubernetes is not to be had',
    explanation:
      'The lab takes Kubernetes from --k8s-dir, else from conda-forge if micromamba, mamba or conda is installed, else from the official downloads and the official registry. The message says why each source failed.',
  },
  'lab/bad-checksum': {
    title: 'A download does not have its published checksum',
    explanation:
      'The lab compares each program that it downloads with the SHA-256 that is published beside it, and keeps none that differs. A proxy or mirror may have replaced or cut the file.',
  },
  'lab/not-built': {
    title: 'The test doubles are not compiled',
    explanation: 'In a checkout, the hosts of a lab run the doubles that "npm run build" writes to dist/.',
  },
  'lab/no-doubles': {
    title: 'An installed package has no test doubles',
    explanation:
      'The doubles that stand in for Kubernetes belong to the tests of hlb. An installed hlb runs its lab with the real programs alone, crictl included.',
  },
  'lab/no-vagrant': {
    title: 'Vagrant is not installed',
    explanation:
      'The provider "vagrant" drives the program of that name, which needs VirtualBox or libvirt. On Linux, root can take the provider "nspawn" instead.',
  },
  'lab/unknown-lab': {
    title: 'There is no lab of that name',
    explanation: '"hlb lab status" lists the labs of this machine; "hlb lab up --name NAME" makes one.',
  },
  'lab/unknown-host': {
    title: 'The lab has no host of that name',
    explanation: 'Control planes are cp1, cp2 …, workers w1 …, balancers lb1 …',
  },
  'lab/host-stopped': {
    title: 'The host does not run',
    explanation: 'It was powered off or its machine was restarted. "hlb lab up" starts every host that has stopped.',
  },
};

import { join } from 'node:path';
import { escapeRegExp } from '../../../src/core/escape-regexp.ts';
import type { Hosts } from '../../rig/inventory-of.ts';
import { projectFolder } from '../operator.ts';

export const controlPlane = 'cp1';
export const spare = 'w2';
export const hosts: Hosts = { control: [controlPlane], workers: ['w1'] };
export const withSpare: Hosts = { ...hosts, workers: [...hosts.workers, spare] };
export const nodes = [...hosts.control, ...hosts.workers];

/** What the search remembers about its cluster. It lasts as long as the lab. */
export const searchFolder = join(projectFolder, '.search');

export const actions = ['removed', 'damaged'] as const;

/** One file or object, removed or damaged. */
export interface Fault {
  /** Such as "removed cp1:/etc/kubernetes/admin.conf" or "damaged ConfigMap kube-system/coredns (garbage)". */
  readonly name: string;
  readonly action: (typeof actions)[number];
  /** The path of the file, or the name of the object, by which a finding would name it. */
  readonly subject: string;
  /** The host of a file. */
  readonly host?: string;
  /** The folder of the file, or the kind of the object. */
  readonly family: string;
  /** Whether the cluster reacts to the fault at once, and needs time to recover from it. */
  readonly isLasting: boolean;
  readonly apply: () => Promise<unknown>;
  /** Returns a text that changes if something repairs the file or the object. */
  readonly fingerprint: () => Promise<string>;
}

/** Reports whether a text has the whole name, and not only a longer one such as "kubeadm:kubelet-config" for "kubelet-config". */
export const mentions = (text: string, name: string): boolean =>
  new RegExp(String.raw`(?<![\w:.-])${escapeRegExp(name)}(?![\w/-]|[.:]\w)`).test(text);

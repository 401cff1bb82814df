import { join } from 'node:path';

/** The directories for labs on this machine. */
export interface LabPlaces {
  /** Files that are built once and shared: images, releases of Kubernetes and the runtime of the doubles. */
  readonly cache: string;
  /** One directory per lab with its state and the file systems of its hosts. */
  readonly labs: string;
}

/**
 * Returns the directories for labs. `HLB_CACHE` and `HLB_LABS` override the defaults. Both must be on the same file
 * system, which must not be an overlay.
 */
export function labPlaces(env: Readonly<Record<string, string | undefined>>): LabPlaces {
  return { cache: env['HLB_CACHE'] ?? '/var/cache/hlb', labs: env['HLB_LABS'] ?? '/var/lib/hlb/labs' };
}

export interface LabFiles {
  /** The lab's name. */
  readonly lab: string;
  readonly home: string;
  readonly state: string;
  readonly key: string;
  readonly knownHosts: string;
  /** The folder that hosts mount at /opt/hlb-doubles. */
  readonly doubles: string;
  /** The files of the mirror: packages, images, keys and certificates. */
  readonly mirror: string;
  /** A kubectl for this machine, if the lab runs real Kubernetes. */
  readonly kubectl: string;
  /** Returns the files of one host. */
  readonly host: (name: string) => HostFiles;
}

export interface HostFiles {
  readonly home: string;
  /** The root of the host, which is the merged overlay. */
  readonly root: string;
  readonly upper: string;
  readonly work: string;
  /** Regular directories that are mounted over the overlay, because containerd does not work on overlayfs. */
  readonly containerd: string;
  readonly kubelet: string;
  readonly etcd: string;
  readonly console: string;
  readonly pid: string;
}

export function labFiles(places: LabPlaces, name: string): LabFiles {
  const home = join(places.labs, name);
  return {
    lab: name,
    home,
    state: join(home, 'state.json'),
    key: join(home, 'id_ed25519'),
    knownHosts: join(home, 'known_hosts'),
    doubles: join(home, 'doubles'),
    mirror: join(home, 'mirror'),
    kubectl: join(home, 'bin/kubectl'),
    host: (host) => {
      const dir = join(home, 'hosts', host);
      return {
        home: dir,
        root: join(dir, 'root'),
        upper: join(dir, 'upper'),
        work: join(dir, 'work'),
        containerd: join(dir, 'containerd'),
        kubelet: join(dir, 'kubelet'),
        etcd: join(dir, 'etcd'),
        console: join(dir, 'console.log'),
        pid: join(dir, 'pid'),
      };
    },
  };
}

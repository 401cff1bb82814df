export interface NeededFile {
  /** A URL, or a name for what another program fetches. Its last part is the name of the file. */
  readonly source: string;
  readonly sha256?: string;
  /** The URL of a list with its checksum. */
  readonly checksums?: string;
}

/** Images whose names only a program knows, such as kubeadm. The folder keeps its answer. */
export interface ImageList {
  /** Changes with every setting that could change the answer. */
  readonly key: string;
  /** Such as "Kubernetes v1.34.3". */
  readonly title: string;
  /** Reports whether the host needs an image of the list. */
  readonly wants: (image: string) => boolean;
}

import type { CodeTable } from '../../core/diagnostic.ts';

/** Diagnostics of `hlb collect`. */
export const collectCodes = {
  'collect/no-folder': {
    title: 'There is no folder to collect into',
    explanation:
      'Set "offline_folder" in the inventory, or name a folder with --output. It must be new, empty, or one that hlb collect has filled.',
  },
  'collect/system': {
    title: 'The system of the hosts is not known',
    explanation:
      'Packages and images depend on the distribution, its version and the architecture. hlb collect asks the hosts, or takes --system, such as debian-12-amd64. If hlb knows no public repository of a system, name yours with --sources.',
  },
  'collect/missing-program': {
    title: 'This machine lacks a program that collects',
    explanation:
      'hlb collect needs Linux with skopeo and curl. For Debian and Ubuntu it needs apt-get and dpkg-deb, and for the RHEL family dnf, createrepo_c and rpm2archive.',
  },
  'collect/failed': {
    title: 'A package, an image or a file could not be collected',
    explanation:
      'The message quotes the program that failed. The folder keeps what was complete, so the same command continues from there.',
  },
} as const satisfies CodeTable;

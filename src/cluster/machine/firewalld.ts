import { z } from 'zod';
import { flag } from '../state.ts';

const names = z.array(z.string());

/** A zone as `--list-all-zones` prints it. `openings` are its ports, rules and the like, such as "ports 2222/tcp". */
const Zone = z.object({ name: z.string(), interfaces: names, sources: names, services: names, openings: names });
export type Zone = z.output<typeof Zone>;

/** A firewalld that runs, or starts at the next boot. */
export const Firewalld = z.object({
  running: flag('Whether it runs now'),
  default_zone: z.string(),
  /** The interface with the address of the node. */
  interface: z.string(),
  permanent: z.array(Zone),
  /** Empty if it does not run. */
  runtime: z.array(Zone),
  /** The ports of hlb's service that are in effect, such as "6443/tcp". */
  open_ports: names,
  /** hlb's own files by their path; empty if one is missing. */
  files: z.record(z.string(), z.string()),
});
export type Firewalld = z.output<typeof Firewalld>;

import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { z } from 'zod';
import { tried } from '../core/result.ts';
import { bridgeExists } from './bridge.ts';
import { namesIn } from './files.ts';
import { type LabPlaces, labFiles } from './places.ts';
import { problem } from './problem.ts';
import { LabShape } from './shape.ts';

const ProcessId = z.strictObject({ pid: z.int(), started: z.int() });

/**
 * The state of a lab. It is written before any part of the lab is created, so that a crash leaves nothing unrecorded.
 */
const LabState = z.strictObject({
  name: z.string(),
  /** The number of the lab's address block. */
  index: z.int(),
  shape: LabShape,
  /** The root file system that all hosts share. */
  image: z.string(),
  debian: z.literal([12, 13]),
  rhelLike: z.boolean().default(false),
  secondInterface: z.boolean(),
  proxy: z.boolean(),
  /** The versions of Kubernetes that the mirror offers, such as "v1.34.3", the cluster's first. None with test doubles. */
  versions: z.array(z.string()),
  /** The path of the inventory, so that `down` can remove it. */
  inventory: z.string(),
  /** The supervisor process of each host, and of the mirror. */
  supervisors: z.record(z.string(), ProcessId),
});
export type LabState = z.infer<typeof LabState>;

export const hasDoubles = ({ versions }: Pick<LabState, 'versions'>): boolean => versions.length === 0;

/** Returns the state of a lab, or `undefined` if it does not exist. */
export function readState(places: LabPlaces, name: string): LabState | undefined {
  const path = labFiles(places, name).state;
  if (!existsSync(path)) return undefined;
  const read = parsed(path);
  if (read.success) return read.data;
  throw problem(
    'lab/unreadable-state',
    `Expected "${path}" to describe a lab of this version of hlb, but it does not: ${z.prettifyError(read.error)}`,
    `Run "hlb lab down --name ${name}" to remove the lab, then "hlb lab up" again`,
  );
}

function parsed(path: string): z.ZodSafeParseResult<LabState> {
  return tried(() => LabState.safeParse(JSON.parse(readFileSync(path, 'utf8')))) ?? LabState.safeParse(undefined);
}

export function writeState(places: LabPlaces, state: LabState): void {
  const { home, state: path } = labFiles(places, state.name);
  mkdirSync(home, { recursive: true });
  writeFileSync(`${path}.new`, `${JSON.stringify(state, undefined, 2)}\n`);
  renameSync(`${path}.new`, path);
}

export function labNames(places: LabPlaces): readonly string[] {
  return namesIn(places.labs).filter((name) => existsSync(labFiles(places, name).state));
}

/** Returns the lowest address block that no other lab uses, according to the state files and the existing bridges. */
export function freeIndex(places: LabPlaces): number {
  const taken = new Set(labNames(places).map((name) => parsed(labFiles(places, name).state).data?.index));
  for (let index = 0; index < 250; index++) if (!taken.has(index) && !bridgeExists(index)) return index;
  throw problem('lab/too-many', 'Expected fewer than 250 labs on this machine', 'Run "hlb lab down --name NAME"');
}

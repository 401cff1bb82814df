import type { z } from 'zod';

export interface About {
  readonly description: string;
  /** What another value does to a running cluster: a sentence that names the playbook, or gives the reason of a refusal. */
  readonly change: string;
  readonly refused?: true;
  /** Describes a default that depends on the inventory; topology.ts computes it. */
  readonly computedDefault?: string;
  /** A value in YAML. `hlb init` writes the settings that have one as comments. */
  readonly example?: string;
  /** The value may contain a password, so no message shows it. */
  readonly secret?: true;
}

const about = new WeakMap<z.core.$ZodType, About>();

export function setting<Schema extends z.ZodType>(schema: Schema, what: About): Schema {
  about.set(schema, what);
  return schema;
}

export const nextRun = 'The next run uses it.';
export const onBootstrap = 'bootstrap.yml applies it.';
export const configured = 'configure.yml applies it, one node at a time, and restarts what reads it.';
export const throughApi = 'configure.yml applies it through the API; nothing restarts.';

export interface Setting extends About {
  readonly name: string;
  readonly schema: z.ZodType;
  /** Whether groups and hosts may have different values. */
  readonly perHost: boolean;
}

export function listed(shape: Readonly<Record<string, z.ZodType>>, perHost: boolean): readonly Setting[] {
  return Object.entries(shape).map(([name, schema]) => {
    const what = about.get(schema);
    if (what === undefined) throw new Error(`The setting "${name}" has no description`);
    return { name, schema, perHost, ...what };
  });
}

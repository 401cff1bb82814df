import type { z } from 'zod';

/** What another value of a setting does to a running cluster. */
export interface Change {
  /** `none`: the value is read when it is next needed, and nothing that runs has to change. */
  readonly kind: 'playbook' | 'refused' | 'none';
  /** A sentence that names the playbook, or gives the reason of the refusal. */
  readonly effect: string;
}

export const topics = [
  'Cluster',
  'Balancers',
  'Kubernetes',
  'Nodes',
  'Container runtime',
  'Network',
  'Maintenance',
  'Checks of hosts',
] as const;

export interface About {
  readonly topic: (typeof topics)[number];
  readonly description: string;
  readonly change: Change;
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

export const applied = (effect: string): Change => ({ kind: 'playbook', effect });
export const refused = (effect: string): Change => ({ kind: 'refused', effect });
export const none = (effect: string): Change => ({ kind: 'none', effect });

export const nextRun = none('The next run uses it.');
export const onBootstrap = applied('bootstrap.yml applies it.');
export const configured = applied('configure.yml applies it, one node at a time, and restarts what reads it.');
export const throughApi = applied('configure.yml applies it through the API; nothing restarts.');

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

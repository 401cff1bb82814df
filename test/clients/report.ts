import { z } from 'zod';

export const ClientKind = z.enum([
  'balancer',
  'balancer-http2',
  'service',
  'service-http2',
  'watch',
  'write',
  'workload',
]);
export type ClientKind = z.infer<typeof ClientKind>;

/** What the clients of one kind saw. A request adds to at most one of `refused`, `cut`, `failed`, `throttled` and `slow`. */
export const ClientTotal = z.strictObject({
  kind: ClientKind,
  requests: z.int(),
  /** No server took the connection, so the request was never sent. */
  refused: z.int(),
  /** The connection broke after the request was sent and before the answer was complete. */
  cut: z.int(),
  /** The answer had an unexpected status other than 429, or did not come in time. */
  failed: z.int(),
  /** The answer had the status 429. */
  throttled: z.int(),
  /** The answer was right, but late. */
  slow: z.int(),
  /** The longest wait of any request, also of one that was lost. */
  slowestMs: z.int(),
  /** Acknowledged writes that the watch never showed, or that were gone when the clients stopped. */
  missed: z.int(),
  /** The first few things that went wrong or were unusual, each with its time. */
  examples: z.array(z.string()).readonly(),
});
export type ClientTotal = Readonly<z.infer<typeof ClientTotal>>;

export interface ClientReport extends ClientTotal {
  readonly host: string;
}

export const mostExamples = 8;

/** Adds up the reports of each kind. Kinds without a report are left out. */
export function totalsByKind(reports: readonly ClientTotal[]): readonly ClientTotal[] {
  return ClientKind.options.flatMap((kind) => {
    const all = reports.filter((one) => one.kind === kind);
    if (all.length === 0) return [];
    const sum = (count: (one: ClientTotal) => number): number => all.reduce((total, one) => total + count(one), 0);
    return {
      kind,
      requests: sum((one) => one.requests),
      refused: sum((one) => one.refused),
      cut: sum((one) => one.cut),
      failed: sum((one) => one.failed),
      throttled: sum((one) => one.throttled),
      slow: sum((one) => one.slow),
      slowestMs: Math.max(...all.map((one) => one.slowestMs)),
      missed: sum((one) => one.missed),
      examples: all
        .flatMap((one) => one.examples)
        .sort()
        .slice(0, mostExamples),
    };
  });
}

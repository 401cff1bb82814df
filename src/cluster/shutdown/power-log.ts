// A cluster that is off cannot say why, so the controller notes each shutdown and start in the folder of the backups.

export const powerLog = 'power.log';

export const powerLine = (state: 'off' | 'on', seconds: number): string =>
  `${new Date(seconds * 1000).toISOString().slice(0, 19)}Z ${state}\n`;

/** Returns the time of the last shutdown; undefined if a start has followed it. */
export const poweredOffAt = (log: string): string | undefined =>
  /(\d{4}-\d\d-\d\dT[\d:]{8}Z) off$/.exec(log.trimEnd())?.[1];

/** The state of one backend server in `show stat`. */
export interface ServerStat {
  readonly backend: string;
  readonly server: string;
  /** `UP`, `DOWN`, `MAINT`, `DRAIN`, `NOLB` or `no check`, with haproxy's additions, such as `UP 1/3`. */
  readonly status: string;
  readonly weight: number;
  readonly sessions: number;
  /** The result of the last health check, such as `L7STS/500`. */
  readonly check: string;
}

/** Parses the CSV of `show stat`. Finds the columns by their header, so that newer versions of haproxy work too. */
export function parseStat(csv: string): readonly ServerStat[] {
  const [header, ...rows] = csv.split('\n').filter((line) => line.trim() !== '');
  if (header === undefined) return [];
  const names = header.replace(/^#\s*/, '').split(',');
  const column = (cells: readonly string[], name: string): string => cells[names.indexOf(name)] ?? '';
  return rows
    .map(cellsOf)
    .filter((cells) => !['FRONTEND', 'BACKEND', ''].includes(column(cells, 'svname')))
    .map((cells) => ({
      backend: column(cells, 'pxname'),
      server: column(cells, 'svname'),
      status: column(cells, 'status'),
      weight: Number(column(cells, 'weight')),
      sessions: Number(column(cells, 'scur')),
      check: [column(cells, 'check_status').replace(/^\* /, ''), column(cells, 'check_code')]
        .filter((part) => part !== '')
        .join('/'),
    }));
}

/** haproxy quotes cells that contain a comma or a quote, such as the response to a health check. */
function cellsOf(row: string): readonly string[] {
  return [...row.matchAll(/(?:^|,)(?:"((?:[^"]|"")*)"|([^,]*))/g)].map(
    ([, quoted, plain]) => quoted?.replaceAll('""', '"') ?? plain ?? '',
  );
}

/** Reports whether a server accepts new connections. */
export function isUp(stat: ServerStat): boolean {
  return stat.status.startsWith('UP') || stat.status === 'no check';
}

/** Returns the number of failed reloads since the last successful one, from the master's answer to `show proc`. */
export const failedReloads = (text: string): number =>
  Number(/^\d+\s+master\s+\d+\s+\[failed: (\d+)\]/m.exec(text)?.[1] ?? 0);

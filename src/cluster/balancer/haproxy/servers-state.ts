import { isIP } from 'node:net';
import { sameAddress } from '../../../core/address.ts';
import { backendName, type Server } from './config.ts';

/** The state of one server in `show servers state`, which haproxy restores after a reload. */
export interface ServerState {
  readonly backend: string;
  readonly server: string;
  readonly address: string;
  /** 0 if the server has no port of its own. */
  readonly port: number;
  readonly state: 'stopped' | 'starting' | 'running' | 'stopping';
  /** Maintenance or draining, set by an operator in the configuration or at run time. */
  readonly admin: 'ready' | 'maintenance' | 'drain';
  readonly weight: number;
}

const states = ['stopped', 'starting', 'running', 'stopping'] as const;
/**
 * The bits of srv_admin_state in haproxy's management manual. Maintenance: forced, inherited, configured, DNS. Drain:
 * forced, inherited.
 * https://docs.haproxy.org/3.2/management.html#9.3
 */
const maintenanceBits = 0x01 | 0x02 | 0x04 | 0x20 | 0x40;
const drainBits = 0x08 | 0x10;

/**
 * Parses the answer to `show servers state`. Finds the columns by their header; returns no servers for an unknown
 * format version.
 */
export function parseServersState(text: string): readonly ServerState[] {
  const [version, header, ...rows] = text.split('\n').filter((line) => line.trim() !== '');
  if (version?.trim() !== '1' || header === undefined) return [];
  const names = header.replace(/^#\s*/, '').split(' ');
  return rows.flatMap((row) => {
    const cells = row.split(' ');
    const column = (name: string): string => cells[names.indexOf(name)] ?? '';
    const state = states[Number(column('srv_op_state'))];
    if (state === undefined || column('srv_name') === '') return [];
    const admin = Number(column('srv_admin_state'));
    return [
      {
        backend: column('be_name'),
        server: column('srv_name'),
        address: column('srv_addr'),
        port: Number(column('srv_port')),
        state,
        admin: (admin & maintenanceBits) !== 0 ? 'maintenance' : (admin & drainBits) !== 0 ? 'drain' : 'ready',
        weight: Number(column('srv_uweight')),
      },
    ];
  });
}

/**
 * Returns the states that the next haproxy process may restore for its list of servers.
 *
 * Removes the lines of servers that are gone or have another address or port: haproxy would keep the old port, and the
 * result of a check at the old address.
 *
 * Adds a line for each new server that marks it as down. Without one, haproxy treats a new server as up until its
 * checks have failed, so requests would reach a server that is not ready. It comes up after its second successful
 * check; existing servers stay up meanwhile.
 */
export function statesFor(text: string, servers: readonly Server[]): string {
  const [version, header, ...rows] = text.split('\n').filter((line) => line.trim() !== '');
  if (version?.trim() !== '1' || header === undefined) return text;
  const names = header.replace(/^#\s*/, '').trim().split(' ');
  const column = (row: string, name: string): string => row.split(' ')[names.indexOf(name)] ?? '';
  const kept = rows.filter((row) =>
    servers.some((server) => column(row, 'be_name') === backendName && isOf(row, server)),
  );
  const model = kept.find((row) => Number(column(row, 'srv_op_state')) === states.indexOf('running'));
  const ids = rows.map((row) => Number(column(row, 'srv_id')));
  const unseen = servers.filter((server) => !kept.some((row) => isOf(row, server)));
  const begun =
    model === undefined ? [] : unseen.map((server, index) => downRow(server, model, Math.max(...ids) + 1 + index));
  return `${[version, header, ...kept, ...begun].join('\n')}\n`;

  function isOf(row: string, { name, address, port }: Server): boolean {
    // haproxy reports the resolved address of a host name.
    const isThere = isIP(address) === 0 || sameAddress(column(row, 'srv_addr'), address);
    return column(row, 'srv_name') === name && isThere && column(row, 'srv_port') === String(port);
  }

  function downRow({ name, address, port }: Server, like: string, id: number): string {
    const own: Readonly<Record<string, string>> = {
      srv_id: String(id),
      srv_name: name,
      srv_addr: isIP(address) === 0 ? '-' : address,
      srv_port: String(port),
      srv_fqdn: isIP(address) === 0 ? address : '-',
      srv_op_state: String(states.indexOf('stopped')),
      srv_time_since_last_change: '0',
      // Neither checked yet nor passed (HCHK_STATUS_INI and CHK_RES_FAILED in haproxy's source).
      srv_check_status: '1',
      srv_check_result: '2',
      srv_check_health: '0',
    };
    const cells = like.split(' ');
    return names.map((column, index) => own[column] ?? cells[index] ?? '-').join(' ');
  }
}

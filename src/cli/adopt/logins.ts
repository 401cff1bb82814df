import { isIP } from 'node:net';
import { addressesOf, type ApiNode } from '../../cluster/adoption/found.ts';
import type { JsonObject } from '../../core/value.ts';
import { connectionVariables } from '../../engine/connection/connection-variables.ts';
import type { Inventory } from '../../project/inventory/model.ts';
import { hostJson } from '../../project/inventory/print.ts';
import { parseJump } from '../../host/transport/jump.ts';
import type { AdoptOptions } from './options.ts';

// A login is the SSH variables of a host, as the inventory will have them.

/** Parses `[user@]host[:port]`. */
export function loginIn(text: string): JsonObject | undefined {
  const [, user, rest = ''] = /^(?:([\w.@\\-]+)@)?([^@]+)$/.exec(text) ?? [];
  const [, host = isIP(rest) === 6 ? rest : '', port] = /^(\w[\w.-]*|\[[\da-f:.]+\])(?::(\d{1,5}))?$/i.exec(rest) ?? [];
  if (host === '' || Number(port ?? 22) > 65_535) return undefined;
  return {
    ansible_host: host.replace(/[[\]]/g, ''),
    ...(user === undefined ? {} : { ansible_user: user }),
    ...(port === undefined ? {} : { ansible_port: Number(port) }),
  };
}

/** Returns the options that later commands need too, as variables. The key belongs to one person, so it stays an option. */
export function loginOfOptions({
  user,
  jump,
  hostKey,
  connection,
  becomeMethod,
}: Pick<AdoptOptions, 'user' | 'jump' | 'hostKey' | 'connection' | 'becomeMethod'>): JsonObject {
  return {
    ...(user === undefined ? {} : { ansible_user: user }),
    ...(jump === undefined ? {} : { ansible_ssh_extra_args: `-o ProxyJump=${jump}` }),
    ...(hostKey === 'off' ? { hlb_host_key: hostKey } : {}),
    ...(connection === 'auto' ? {} : { ansible_connection: connection }),
    ...(becomeMethod === 'sudo' ? {} : { ansible_become_method: becomeMethod }),
  };
}

/** The jump host may be a node itself, and ssh refuses to reach a host through that same host. */
export function withoutLoop(login: JsonObject): JsonObject {
  const { ansible_ssh_extra_args: words, ...direct } = login;
  const jump = parseJump(typeof words === 'string' ? (/^-o ProxyJump=([^\s,]+)$/.exec(words)?.[1] ?? '') : '');
  const isJump = jump !== undefined && jump.host === login['ansible_host'];
  return isJump && (jump.port ?? 22) === (login['ansible_port'] ?? 22) ? direct : login;
}

const variables = Object.values(connectionVariables);
/** Passwords are never copied into the project. */
export const loginNames: readonly string[] = variables.flatMap((one) => ('secret' in one ? [] : one.names));

/** The logins of another inventory, by each name and address that it has for a host. Kubespray's `ip` is that of the Node. */
export function loginsIn(inventory: Inventory, hasOwnKey: boolean): ReadonlyMap<string, JsonObject> {
  const left = ['ansible_become', ...(hasOwnKey ? connectionVariables.keyFile.names : [])];
  return new Map(
    [...inventory.hosts.keys()].flatMap((name) => {
      const all = hostJson(inventory, name);
      const own = Object.entries(all).filter(([key]) => loginNames.includes(key) && !left.includes(key));
      const login = { ansible_host: name, ...Object.fromEntries(own) };
      return [name, all['ansible_host'], all['ip'], all['node_address']]
        .filter((key) => typeof key === 'string')
        .map((key) => [key, login] as const);
    }),
  );
}

export interface Hints {
  /** The login of the control plane that the operator named. */
  readonly contact: JsonObject;
  /** By the name of a Node. */
  readonly given: ReadonlyMap<string, JsonObject>;
  readonly known: ReadonlyMap<string, JsonObject>;
}

/** Returns the logins to try for a Node, in order. An operator who names hosts, as ssh_config does, has names for all. */
export function loginsFor(node: ApiNode, { contact, given, known }: Hints): readonly JsonObject[] {
  const { name } = node.metadata;
  const addresses = [...addressesOf(node, 'InternalIP').slice(0, 1), ...addressesOf(node, 'ExternalIP').slice(0, 1)];
  const names = [name, name.replace(/\..*/, '')].filter((one) => !/^\d+$/.test(one));
  const stated = given.get(name) ?? [...names, ...addresses].map((one) => known.get(one)).find(Boolean);
  if (stated !== undefined) return [withoutLoop({ ...contact, ...stated })];
  const host = contact['ansible_host'];
  const ordered = typeof host === 'string' && isIP(host) === 0 ? [...names, ...addresses] : [...addresses, ...names];
  return [...new Set(ordered)].map((one) => withoutLoop({ ...contact, ansible_host: one }));
}

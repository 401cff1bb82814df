import { ok, type Result } from '../../../core/result.ts';
import type { Location, Source } from '../../../core/source.ts';
import type { Server } from './config.ts';
import { boundRange, endpointOf, linesWith, parseConfig, type Section } from './parse.ts';
import { problem, type Problem } from './words.ts';

/** The sections through which a node's clients reach the API, and the servers behind them. */
export interface ApiBackend {
  readonly frontend: string;
  readonly backend: string;
  readonly servers: readonly Server[];
}

/**
 * Finds the backend behind the listener on `port`, with its servers. The error names the reason and the line if the
 * backend cannot be determined.
 */
export function findApiBackend(source: Source, port: number): Result<ApiBackend, Problem> {
  const sections = parseConfig(source);
  if (!sections.ok) return sections;
  const frontend = frontendOn(source, sections.value, port);
  if (!frontend.ok) return frontend;
  const backend = backendOf(frontend.value, sections.value);
  if (!backend.ok) return backend;
  const servers = serversOf(backend.value, port);
  if (!servers.ok) return servers;
  return ok({ frontend: frontend.value.name, backend: backend.value.name, servers: servers.value });
}

function frontendOn(source: Source, sections: readonly Section[], port: number): Result<Section, Problem> {
  const found: { readonly section: Section; readonly at: Location }[] = [];
  for (const section of sections.filter((one) => one.kind === 'frontend' || one.kind === 'listen')) {
    for (const line of section.lines.filter(([word]) => word.text === 'bind')) {
      const [keyword, word] = line;
      if (word === undefined) return problem('Expected an address and a port after "bind"', keyword.at);
      for (const text of word.text.split(',')) {
        const range = boundRange(text);
        if (range === undefined && !/^(unix|abns|fd|sockpair)@|^\//.test(text))
          return problem(`Expected an address and a port or a range of ports, found "${text}"`, word.at);
        if (range !== undefined && range.first <= port && port <= range.last) found.push({ section, at: word.at });
      }
    }
  }
  const [first] = found;
  if (first === undefined) {
    const at = { source, start: 0, end: 0 };
    return problem(`Expected a frontend that binds port ${port}, found none`, at);
  }
  const second = found.find(({ section }) => section !== first.section);
  if (second !== undefined) {
    const message = `Expected one frontend that binds port ${port}, found "${first.section.name}" and "${second.section.name}"`;
    return problem(message, second.at);
  }
  return ok(first.section);
}

function backendOf(frontend: Section, sections: readonly Section[]): Result<Section, Problem> {
  const [switching] = frontend.lines.filter(([word]) => word.text === 'use_backend');
  if (switching !== undefined)
    return problem(`Frontend "${frontend.name}" chooses its backend by a rule`, switching[0].at);
  const named = linesWith(frontend, 'default_backend').at(-1)?.[1];
  if (named === undefined) {
    if (frontend.kind === 'listen') return ok(frontend);
    const message = `Frontend "${frontend.name}" has no "default_backend"`;
    return problem(message, frontend.header[0].at);
  }
  const backend = sections.find((one) => one.name === named.text && ['backend', 'listen'].includes(one.kind));
  if (backend === undefined) return problem(`There is no backend "${named.text}"`, named.at);
  return ok(backend);
}

function serversOf(backend: Section, port: number): Result<readonly Server[], Problem> {
  const servers: Server[] = [];
  for (const [keyword, name, address] of backend.lines) {
    if (keyword.text === 'server-template')
      return problem('Expected servers by name, found "server-template"', keyword.at);
    if (keyword.text !== 'server') continue;
    if (name === undefined || address === undefined)
      return problem('Expected a name and an address after "server"', keyword.at);
    const place = endpointOf(withPort(address.text, port));
    if (place === undefined || place.address === '')
      return problem(`Expected an address and one port, found "${address.text}"`, address.at);
    if (servers.some((one) => one.name === name.text)) return problem(`Server "${name.text}" is named twice`, name.at);
    servers.push({ name: name.text, ...place });
  }
  if (servers.length === 0) return problem(`Backend "${backend.name}" has no server`, backend.header[0].at);
  return ok(servers);
}

/**
 * Adds the port of a server. Without a port, haproxy uses the port that the client connected to; `+1` and `-1` are
 * relative to it: https://docs.haproxy.org/3.2/configuration.html#4.2-server
 */
function withPort(address: string, port: number): string {
  const [, host = '', offset = ''] = /^(\[[\da-f:.]+\]|[^:/@]+)(?::([+-]\d+)?)?$/i.exec(address) ?? [];
  return host === '' ? address : `${host}:${port + Number(offset)}`;
}

import { unescape } from 'node:querystring';
import { randomWordsOf } from './redact-needles.ts';

/** The scheme, the login, the host with its port, the path, and the query. The login ends at the last `@`. */
const urlParts = /^(https?|oci|ftp):\/\/(?:([^/]*)@)?([^/?]*)([^?]*)(.*)$/is;

export interface Login {
  readonly username: string;
  /** Empty if the user is a token. */
  readonly password: string;
  /** The URL without the login. */
  readonly url: string;
  /** Its scheme, host and port. */
  readonly origin: string;
}

/** Splits a URL that has a password, or a token in place of the user. */
export function splitLogin(url: string): Login | undefined {
  const [, scheme, login = '', host, path, query] = urlParts.exec(url) ?? [];
  const [, username = '', password = ''] = /^([^:]*):?(.*)$/s.exec(login) ?? [];
  if (password === '' && !/^[\w-]{20,}$/.test(username)) return undefined;
  const origin = `${scheme}://${host}`;
  return { username: unescape(username), password: unescape(password), url: `${origin}${path}${query}`, origin };
}

/**
 * Returns whether a text is a URL with a credential. Of the path only words that look random count, because a file that
 * is encrypted as a whole makes secrets of names such as "calico".
 */
export function hasCredential(url: string, hasSecret: (text: string) => boolean): boolean {
  const [, , login = '', , path = '', query = ''] = urlParts.exec(url) ?? [];
  return splitLogin(url) !== undefined || [login, query, ...randomWordsOf(path.replaceAll('/', ' '))].some(hasSecret);
}

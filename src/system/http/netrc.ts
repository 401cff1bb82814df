import { readFileSync } from 'node:fs';
import { tried } from '../../core/result.ts';
import { decodeText } from '../../core/text-file.ts';

/** Returns `user:password` for a host from a netrc file; undefined if there is neither an entry nor the file. */
export function netrcLogin(path: string, host: string): string | undefined {
  const words = textAt(path)
    .replace(/^\s*#.*$/gm, '')
    .split(/\s+/);
  const entries = new Map<string, Map<string, string>>();
  let current = new Map<string, string>();
  for (let at = 0; at < words.length; at += 1) {
    const [word = '', next = ''] = words.slice(at, at + 2);
    if (word === 'machine' || word === 'default') {
      current = new Map();
      entries.set(word === 'machine' ? next : '', current);
    } else if (/^(login|user|password|account)$/.test(word)) current.set(word === 'user' ? 'login' : word, next);
    else continue;
    if (word !== 'default') at += 1;
  }
  const entry = entries.get(host) ?? entries.get('');
  const [login = '', password = ''] = [entry?.get('login'), entry?.get('password')];
  return login === '' || password === '' ? undefined : `${login}:${password}`;
}

function textAt(path: string): string {
  return decodeText(path, tried(() => readFileSync(path)) ?? Buffer.alloc(0));
}

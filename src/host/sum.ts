import type { HashName } from './observation.ts';

/**
 * Returns a command that prints the hash of a file as its first word. `file` is a shell word. For 500 MB, OpenSSL takes
 * 0.5 s with the instructions of the processor, and the sha256sum of Debian 12 takes 2.4 s.
 */
export function sumOf(name: HashName, file: string): string {
  return `{ ${quickSumOf(name, file)} || ${name}sum <${file}; }`;
}

/** The same, but it fails silently without OpenSSL. */
export function quickSumOf(name: HashName, file: string): string {
  return `openssl dgst -${name} -r 2>/dev/null <${file}`;
}

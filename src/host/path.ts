/** Removes duplicate and trailing slashes and `.`. Keeps `..`, because only the host can resolve links. */
export function normalPath(path: string): string {
  // Most paths are normal, and a prediction asks for thousands.
  if (!unusual.test(path)) return path;
  const absolute = path.startsWith('/');
  const parts = path.split('/').filter((part) => part !== '' && part !== '.');
  return (absolute ? '/' : '') + parts.join('/') || '.';
}

/** Decodes the octal escapes in paths of /proc/mounts and /etc/fstab, such as those of spaces. */
export function unescapedPath(text: string): string {
  return text.replace(/\\([0-7]{3})/g, (_, digits: string) => String.fromCharCode(Number.parseInt(digits, 8)));
}

const unusual = /^$|^\.\/|\/\/|\/\.(?:\/|$)|.\/$/;

/** Returns the directory of a path: `/` for `/etc`, `.` for a bare name. */
export function parentOf(path: string): string {
  const at = path.lastIndexOf('/');
  if (at === -1) return '.';
  return at === 0 ? '/' : path.slice(0, at);
}

export function baseOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}

/**
 * Returns shell text that shortens the path in a variable to the nearest directory that exists. Paths below a directory
 * that the user may not search seem absent, so the caller then tests it with `-x`.
 */
export function nearestDirectory(name: string): string {
  return `while [ ! -d "$${name}/" ]; do case $${name} in */*) ${name}=\${${name}%/*};; *) break;; esac; done`;
}

/** Adds a slash to a bare name, so that it has a parent and no tool reads it as an option. */
export function rooted(path: string): string {
  return /^[/~]/.test(path) ? path : `./${path}`;
}

/** Reports whether `path` is `root` or lies below it. */
export function isWithin(path: string, root: string): boolean {
  return path.startsWith(root) && (path.length === root.length || root === '/' || path[root.length] === '/');
}

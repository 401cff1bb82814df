/** The keywords that start a section of haproxy's configuration, up to haproxy 3.4. */
export const sectionKinds: ReadonlySet<string> = new Set([
  'global',
  'defaults',
  'frontend',
  'backend',
  'listen',
  'peers',
  'resolvers',
  'userlist',
  'mailers',
  'cache',
  'program',
  'http-errors',
  'ring',
  'log-forward',
  'log-profile',
  'fcgi-app',
  'crt-store',
  'traces',
  'acme',
]);

/** Reports whether a line without indentation starts a section. */
export const startsSection = (line: string): boolean => sectionKinds.has(line.split(/\s/)[0] ?? '');

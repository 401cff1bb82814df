import { command, file, pkg } from '../../host/ask.ts';
import type { Change } from '../../host/change.ts';
import { hashOf } from '../../host/content.ts';
import type { CommandQuery, Observation } from '../../host/observation.ts';
import { removePath } from '../contract/change.ts';
import type { Context, Plan, Seen } from '../contract/define.ts';
import { plan, planOr, refuse, staged } from '../contract/plan.ts';
import { aptGet } from './apt.ts';
import type { AptParams } from './apt-params.ts';

const isUrl = (deb: string): boolean => /^[a-z]+:\/\//.test(deb);

/** Asks for name, version and architecture, one per line. */
const fieldsQuery = (path: string): CommandQuery =>
  command(['dpkg-deb', '-W', '--showformat', '${Package}\\n${Version}\\n${Architecture}\\n', path], {
    answers: [{ code: 0, lines: '^[A-Za-z0-9.+:~_-]+$', least: 3 }, { code: 2 }],
    expandsHome: true,
  });

export function debQueries(deb: string, seen: Seen): readonly Observation[] {
  return isUrl(deb) ? [] : fileQueries(deb, seen);
}

function fileQueries(path: string, seen: Seen): readonly Observation[] {
  const [name] = seen.maybe(fieldsQuery(path))?.stdout.split('\n') ?? [];
  return [
    file(path, { follow: true }),
    fieldsQuery(path),
    ...(name === undefined || name === '' ? [] : [pkg(name, 'apt')]),
  ];
}

/** Plans the installation of a package file. A URL is downloaded first, because its content is unknown until then. */
export function planDeb(deb: string, p: AptParams, seen: Seen, context: Context): Plan {
  if (!isUrl(deb)) return planFile(deb, p, seen, false);
  const path = `/var/cache/apt/archives/hlb-${hashOf('sha256', deb).slice(0, 16)}.deb`;
  if (context.check) return plan([], { unknown: 'the package has to be fetched before anything is known of it' });
  const download: Change = {
    kind: 'download',
    url: deb,
    path,
    headers: {},
    verifyTls: true,
    timeoutMs: 30_000,
    backup: false,
    quiet: true,
  };
  return staged([download], { observe: (now) => fileQueries(path, now), plan: (now) => planFile(path, p, now, true) });
}

function planFile(path: string, p: AptParams, seen: Seen, isFetched: boolean): Plan {
  if (!seen(file(path, { follow: true })).exists) return refuse(`Unable to install package: "${path}" does not exist`);
  const fields = seen(fieldsQuery(path));
  const [name = '', version = ''] = fields.stdout.split('\n');
  if (fields.code !== 0 || name === '') return refuse(`Unable to install package: ${fields.stderr.trim()}`);
  const fact = seen(pkg(name, 'apt'));
  const cleanup = isFetched ? [{ ...removePath(path), quiet: true }] : [];
  if (fact.installed && fact.version === version) return planOr(cleanup, `${name} ${version} is installed`);
  const target = path.startsWith('/') || path.startsWith('~') ? path : `./${path}`;
  return plan([
    { ...aptGet(['install', target], p), ...(target.startsWith('~') ? { expandsHome: true } : {}) },
    ...cleanup,
  ]);
}

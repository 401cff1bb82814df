import { ask, change, contentOf, defineModule, hashOf, param, plan, refuse, z } from '/tmp/w-history/src/modules/contract/api.ts';

const params = z.strictObject({
  text: param.required(param.text(), 'What the banner says'),
  path: param.withDefault(param.path(), '/etc/issue.net', 'Where the banner lies'),
});
type Params = z.output<typeof params>;

const banner = (p: Params) => ask.file(p.path, { hashes: ['sha256'] });
const wanted = (p: Params): string => `${p.text.trimEnd()}\n`;

/** The text that sshd shows before a login. */
export default defineModule({
  name: 'login_banner',
  summary: 'Keeps the banner that is shown before a login',
  examples: ['login_banner:\n  text: Authorized use only'],
  params,
  returns: z.object({ path: z.string().meta({ description: 'Where the banner lies' }) }),
  convergence: () => 'converges',
  observe: (p) => [banner(p)],
  plan: (p, seen) => {
    const now = seen(banner(p));
    if (now.exists && now.type !== 'file') {
      return refuse(`"${p.path}" is not a file`, { help: 'Name another path, or remove what is there' });
    }
    const same = now.exists && now.hashes.sha256 === hashOf('sha256', wanted(p));
    if (same) return plan([], { why: 'the banner is as it should be' });
    return plan([change.writeFile(p.path, contentOf(wanted(p)), { mode: 0o644 })]);
  },
  result: (p) => ({ path: p.path }),
  fuses: true,
});

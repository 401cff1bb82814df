import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { DefaultTheme } from 'vitepress';

type Item = DefaultTheme.SidebarItem;

/** The order of the guides. A page that does not exist is left out, and one that is missing here comes under "More". */
const groups: Readonly<Record<string, readonly string[]>> = {
  Tasks: [
    'install',
    'first-cluster',
    'adopt',
    'first-playbook',
    'machines',
    'ha-control-plane',
    'upgrading',
    'packages',
    'patching',
    'membership',
    'maintenance',
    'graceful-maintenance',
    'etcd-snapshots',
    'backups',
    'lost-quorum',
  ],
  'A running cluster': [
    'kubeconfig',
    'status',
    'plan',
    'runbook',
    'worst-day',
    'network',
    'containerd',
    'running-settings',
    'kubernetes-settings',
    'recipes',
    'drift',
    'labels-and-taints',
    'encryption-at-rest',
  ],
  Playbooks: [
    'inventory',
    'types',
    'check-mode',
    'ad-hoc',
    'rolling',
    'guards',
    'output',
    'captures',
    'errors',
    'resume',
    'secrets',
    'transports',
  ],
  'Is hlb for you?': ['when-not-hlb', 'from-kubespray', 'coming-from-ansible', 'errors-and-warnings', 'public-trees'],
  Tools: ['editor', 'lab', 'lab-clients', 'ansible-modules', 'writing-a-module', 'library'],
};

/** Titles in the sidebar, for pages whose own title does not name the reader's task. */
const tasks: Readonly<Record<string, string>> = {
  upgrading: 'An upgrade',
  membership: 'A dead control plane, a new node',
  maintenance: 'Certificates and restarts',
  'graceful-maintenance': 'What clients notice',
  'etcd-snapshots': 'Snapshots',
};

/** Makes the sidebar from the pages in the folder docs/. Modules and guards are listed on their own pages. */
export function sidebar(docs: string): Item[] {
  const named = Object.values(groups).flat();
  const others = pagesIn(docs, 'guide').filter((name) => !named.includes(name));
  const guides = Object.entries({ ...groups, More: others }).map(([text, names]) => ({
    text,
    items: names
      .filter((name) => existsSync(join(docs, 'guide', `${name}.md`)))
      .map((name) => itemOf(docs, 'guide', name, tasks[name])),
  }));
  const reference = pagesIn(docs, 'reference').map((name) => itemOf(docs, 'reference', name));
  return [...guides.filter(({ items }) => items.length > 0), { text: 'Reference', items: reference }];
}

function pagesIn(docs: string, folder: string): readonly string[] {
  return readdirSync(join(docs, folder))
    .filter((file) => file.endsWith('.md'))
    .map((file) => file.slice(0, -'.md'.length))
    .sort();
}

function itemOf(docs: string, folder: string, name: string, text?: string): Item {
  const [, title = name] = /^# (.*)$/m.exec(readFileSync(join(docs, folder, `${name}.md`), 'utf8')) ?? [];
  return { text: text ?? title.replaceAll('`', ''), link: `/${folder}/${name}` };
}

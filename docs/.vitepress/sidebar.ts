import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { DefaultTheme } from 'vitepress';

const below = (folder: string, names: string): readonly string[] => names.split(' ').map((name) => `${folder}/${name}`);

const groups: Readonly<Record<string, readonly string[]>> = {
  Start: below('guide', 'install first-cluster adopt kubeconfig lab when-not-hlb'),
  Operate: below('guide', 'plan membership upgrading maintenance backups certificates teams'),
  Configure: below('guide', 'kubernetes-settings recipes network addons machines offline'),
  Troubleshoot: below('guide', 'troubleshooting disaster-recovery'),
  Concepts: below('guide', 'ha-control-plane safety systems glossary'),
  'Playbooks and Ansible': below('guide', 'first-playbook inventory rolling coming-from-ansible writing-a-module'),
  'Cluster reference': [
    ...below('reference', 'commands settings playbooks findings exit-codes'),
    'json-output',
    'track-record',
  ],
  'Playbook reference': below(
    'reference',
    'modules guards keywords filters tests lookups functions diagnostics limits',
  ),
};

/** VitePress opens the group of the current page. The others are collapsed, so that the sidebar fits on one screen. */
export function sidebar(docs: string): DefaultTheme.SidebarItem[] {
  return Object.entries(groups).map(([text, pages]) => ({
    text,
    collapsed: true,
    items: pages.map((page) => {
      const [, title = page] = /^# (.*)$/m.exec(readFileSync(join(docs, `${page}.md`), 'utf8')) ?? [];
      return { text: title, link: `/${page}` };
    }),
  }));
}

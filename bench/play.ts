import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export const numbers = (count: number): readonly number[] => Array.from({ length: count }, (_, index) => index);
const backends = numbers(3).map((index) => ({ name: `cp${index + 1}`, address: `192.0.2.${index + 11}` }));

/** What the play changes on a host. */
export interface Place {
  /** The folder for all files. */
  readonly root: string;
  /** True to create a user too, which needs root. */
  readonly withUser: boolean;
  /** The expression with which the templates print the name of the host. */
  readonly name: string;
}

/** Writes the play to `dir`: 6 directories, 8 templates, 3 drop-ins, 4 copies of 4 KiB, 2 line edits, a link, a user, 5 commands. */
export function writePlay(dir: string, { root, withUser, name }: Place): void {
  mkdirSync(join(dir, 'files'));
  mkdirSync(join(dir, 'templates'));
  for (const index of numbers(4)) writeFileSync(join(dir, 'files', `blob${index}.txt`), blob(index));
  for (const index of numbers(8)) {
    writeFileSync(
      join(dir, 'templates', `app${index}.conf.j2`),
      `# app ${index} on {{ ${name} }}\nlisten {{ port }}\n{% for b in backends %}server {{ b.name }} {{ b.address }}:6443 check\n{% endfor %}\n`,
    );
  }
  const tasks = [
    ...numbers(6).map((i) => ({ file: { path: `${root}/d${i}`, state: 'directory', mode: '0755' } })),
    ...numbers(8).map((i) => ({
      template: { src: `templates/app${i}.conf.j2`, dest: `${root}/d${i % 6}/app${i}.conf`, mode: '0644' },
    })),
    ...numbers(3).map((i) => ({
      copy: { dest: `${root}/d0/2${i}-unit.conf`, mode: '0644', content: `[Service]\nEnvironment=A=${i}\n` },
    })),
    ...numbers(4).map((i) => ({ copy: { src: `files/blob${i}.txt`, dest: `${root}/d1/blob${i}.txt`, mode: '0644' } })),
    ...numbers(2).map((i) => ({
      lineinfile: { path: `${root}/d2/hosts`, line: `192.0.2.${i} cp${i}`, create: true, mode: '0644' },
    })),
    { file: { src: `${root}/d0`, dest: `${root}/current`, state: 'link' } },
    ...(withUser ? [{ user: { name: 'benchuser', shell: '/bin/sh', create_home: false } }] : []),
    ...numbers(5).map(() => ({ command: { cmd: '/bin/true' }, changed_when: false })),
  ].map((task, index) => ({ name: `task ${index}`, ...task }));
  const vars = { port: 16443, node_name: '{{ inventory_hostname }}', backends };
  writeFileSync(join(dir, 'bench.yml'), JSON.stringify([{ hosts: 'all', gather_facts: false, vars, tasks }]));
}

function blob(index: number): string {
  return `${`${String(index).padStart(4, '0')} `.repeat(819)}\n`;
}

/** Returns a shell script that does the same work on one host, written as a person would. */
export function shellScript({ root, withUser }: Place): string {
  const put = (path: string, text: string): string => `cat > ${path} <<'END'\n${text}END\nchmod 0644 ${path}`;
  const servers = backends.map(({ name, address }) => `server ${name} ${address}:6443 check\n`).join('');
  return [
    'set -e',
    ...numbers(6).map((i) => `mkdir -p ${root}/d${i}; chmod 0755 ${root}/d${i}`),
    ...numbers(8).map((i) => put(`${root}/d${i % 6}/app${i}.conf`, `# app ${i} on host\nlisten 16443\n${servers}`)),
    ...numbers(3).map((i) => put(`${root}/d0/2${i}-unit.conf`, `[Service]\nEnvironment=A=${i}\n`)),
    ...numbers(4).map((i) => put(`${root}/d1/blob${i}.txt`, blob(i))),
    `touch ${root}/d2/hosts; chmod 0644 ${root}/d2/hosts`,
    ...numbers(2).map(
      (i) => `grep -qxF '192.0.2.${i} cp${i}' ${root}/d2/hosts || echo '192.0.2.${i} cp${i}' >> ${root}/d2/hosts`,
    ),
    `ln -sfn ${root}/d0 ${root}/current`,
    ...(withUser ? ['id benchuser >/dev/null 2>&1 || useradd -M -s /bin/sh benchuser'] : []),
    ...numbers(5).map(() => '/bin/true'),
  ].join('\n');
}

import { describe, expect, it } from 'vitest';
import { variablesOfNode } from '../../../../src/language/vars/variables.ts';
import { parseYaml } from '../../../../src/language/yaml/parse.ts';
import { said } from './harness.ts';
import { gatherInventory } from './inventory.ts';

const schema = `
- hosts: web
  gather_facts: false
  vars_schema:
    port: {type: int, required: true, description: Where it listens}
    mode: {type: str, choices: [tcp, http]}
    peers: {type: list, elements: dict, options: {name: {type: str, required: true}, weight: {type: int}}}
  tasks:
    - ping:
`;

function saidWith(vars: Readonly<Record<string, string>>, extra = ''): readonly string[] {
  const { root } = parseYaml({ path: 'extra.yml', text: extra });
  const extraVars = variablesOfNode(root, 'extra', '-e').variables;
  return said(schema, { inventory: gatherInventory(['web'], vars), extraVarNames: [...extraVars.keys()], extraVars });
}

describe('Variables that a play declares', () => {
  it('are fine where every host has them as declared', () => {
    expect(saidWith({ web: 'port: 80\nmode: tcp\npeers: [{name: a, weight: 1}]' })).toEqual([]);
    expect(saidWith({ web1: 'port: "80"', web2: 'port: "{{ 80 + 1 }}"' })).toEqual([]);
  });

  it('are reported for each host that lacks them', () => {
    expect(saidWith({ web1: 'port: 80' })).toEqual([
      'site.yml:5:11 args/missing-parameter: The play needs "port", which web2 does not have (Define it in the inventory, in vars or with -e)',
    ]);
  });

  it('are compared with their type, choices and parts, where the value stands', () => {
    expect(saidWith({ web: 'port: many\nmode: tpc\npeers: [{nam: a}]' })).toEqual([
      'hosts.yml:1:7 args/bad-value: "port" expects an integer, found "many" (Where it listens)',
      'hosts.yml:2:7 args/bad-value: "mode" expects one of "tcp", "http", found "tpc" (Did you mean "tcp"?)',
      'hosts.yml:3:10 args/unknown-parameter: "peers" has no "nam" (Did you mean "name"?)',
      'hosts.yml:3:9 args/missing-parameter: "peers" needs "name" (Add "name: ...")',
    ]);
  });

  it('count as -e gives them, whatever the inventory says', () => {
    expect(saidWith({ web: 'port: many' }, 'port: "80"')).toEqual([]);
    expect(saidWith({ web: 'port: 80' }, 'port: many')).toEqual([
      'extra.yml:1:7 args/bad-value: "port" expects an integer, found "many" (Where it listens)',
    ]);
  });

  it('are checked with the definition of highest precedence for a host', () => {
    expect(saidWith({ web: 'port: many', web1: 'port: 80', web2: 'port: 81' })).toEqual([]);
  });

  it('are declared by a role, for every play that has it', () => {
    const files = { 'roles/site/meta/vars_schema.yml': 'port: {type: int, description: Where it listens}\n' };
    const text = '- hosts: web\n  gather_facts: false\n  roles: [site]\n';
    expect(said(text, { files, inventory: gatherInventory(['web'], { web: 'port: many' }) })).toEqual([
      'hosts.yml:1:7 args/bad-value: "port" expects an integer, found "many" (Where it listens)',
    ]);
  });

  it('match their pattern from the first to the last character', () => {
    const text =
      "- hosts: web\n  gather_facts: false\n  vars_schema: {version: {pattern: 'v\\d+', description: Such as v1}}\n  tasks: [{ping: }]\n";
    const saidOf = (version: string, play = text) =>
      said(play, { inventory: gatherInventory(['web'], { web: `version: ${version}` }) });
    expect(saidOf('v12')).toEqual([]);
    expect(saidOf('"{{ latest }}"')).toEqual([]);
    for (const wrong of ['latest', 'v1.2', '1'])
      expect(saidOf(wrong)).toEqual([`hosts.yml:1:10 args/bad-value: "version" cannot be "${wrong}" (Such as v1)`]);
    expect(saidOf('v1', text.replace('v\\d', '(v'))[0]).toContain('"(v+" is not a regular expression');
  });

  it('are declared in the language of argument_specs', () => {
    const wrong = schema.replace('type: int, required', 'typ: int, required');
    expect(said(wrong, { inventory: gatherInventory(['web'], { web: 'port: 80' }) })[0]).toContain('Unknown key "typ"');
  });
});

describe('A variable of -e', () => {
  const saidOf = (extra: string, text = '{{ port | default(1) }}'): readonly string[] => {
    const { root } = parseYaml({ path: '-e', text: extra });
    const extraVars = variablesOfNode(root, 'extra', '-e').variables;
    const inventory = gatherInventory(['web'], { web: 'port: 80' });
    const site = `- hosts: web\n  gather_facts: false\n  tasks: [{debug: {msg: "${text}"}}]\n`;
    return said(site, { inventory, extraVarNames: [...extraVars.keys()], extraVars });
  };

  it('that nothing reads is a warning, with the one that was meant', () => {
    expect(saidOf('prot: 81')).toEqual([
      '-e:1:1 warning playbook/unread-variable: Nothing reads the variable "prot" (Did you mean "port"?)',
    ]);
    expect(saidOf('colour: red')).toEqual([
      '-e:1:1 warning playbook/unread-variable: Nothing reads the variable "colour"',
    ]);
  });

  it('is fine where a file has its name, and where it belongs to the connection', () => {
    expect(saidOf('port: 81\nansible_user: me')).toEqual([]);
  });
});

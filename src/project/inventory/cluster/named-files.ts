import { dirname, resolve } from 'node:path';
import { commaSeparated } from '../../../cluster/model/settings/types.ts';
import { clusterGroups } from '../../../cluster/model/settings/topology.ts';
import { isList } from '../../../core/value.ts';
import { constantOf } from '../../../language/vars/constant.ts';
import type { Term } from '../../../language/vars/term.ts';
import { hostLayers } from '../layers.ts';
import type { Inventory } from '../model.ts';
import { hostsOf } from '../relations.ts';

/** The settings that name files or folders beside the inventory. */
const naming = ['control_plane_files', 'kubeadm_patches', 'network_plugin', 'network_plugin_images'];

const entriesOf = (term: Term | undefined) => (term?.kind === 'mapping' ? term.entries : []);

/** Reads the terms one by one, because the values of an add-on may have templates. */
const addonPaths = (addons: Term | undefined): readonly string[] =>
  entriesOf(addons)
    .flatMap(({ value }) => entriesOf(value))
    .filter(({ key }) => constantOf(key) === 'chart' || constantOf(key) === 'manifest')
    .map(({ value }) => constantOf(value))
    .filter((path) => typeof path === 'string');

/** Returns the absolute paths of the files and folders that settings name without a template. */
export function namedFiles(inventory: Inventory): readonly string[] {
  const [first] = hostsOf(inventory, clusterGroups.controlPlane);
  const layers = first === undefined ? [] : hostLayers(inventory, first);
  const texts = (name: string): readonly string[] =>
    layers.flatMap((layer) => {
      const term = layer.get(name)?.term;
      const value = term === undefined ? undefined : constantOf(term);
      return (isList(value) ? value : [value]).filter((one) => typeof one === 'string');
    });
  const file = texts('inventory_file').at(-1);
  return file === undefined
    ? []
    : [
        ...naming.flatMap(texts).flatMap(commaSeparated),
        ...layers.flatMap((layer) => addonPaths(layer.get('addons')?.term)),
      ].map((path) => resolve(dirname(file), path));
}

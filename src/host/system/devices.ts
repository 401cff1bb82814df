import { addTo } from '../../core/lists-by-key.ts';
import type { JsonObject } from '../../core/value.ts';
import { baseOf } from '../path.ts';
import type { Gathered } from './gathered.ts';

/** The other names of block devices, and the devices that are built on them, by the name of each device. */
type Links = Readonly<Record<'ids' | 'labels' | 'masters' | 'uuids', ReadonlyMap<string, readonly string[]>>>;

function linksOf(from: Gathered): Links {
  const byTarget = (folder: string): ReadonlyMap<string, readonly string[]> => {
    const names = new Map<string, string[]>();
    for (const [path, target] of from.links(`/dev/disk/${folder}/`)) addTo(names, target, baseOf(path));
    return names;
  };
  const masters = new Map<string, string[]>();
  for (const [path, target] of from.links('/sys/block/')) addTo(masters, path.split('/').at(-3) ?? '', target);
  return { ids: byTarget('by-id'), labels: byTarget('by-label'), masters, uuids: byTarget('by-uuid') };
}

/** Returns the UUID of the file system on a device, such as /dev/sda1 or /dev/mapper/root. */
export function uuidOf(from: Gathered, device: string): string | undefined {
  const name = new Map(from.links('/dev/')).get(device) ?? baseOf(device);
  const link = from.links('/dev/disk/by-uuid/').find(([, target]) => target === name);
  return link === undefined ? undefined : baseOf(link[0]);
}

export function deviceFacts(from: Gathered): JsonObject {
  const links = linksOf(from);
  const names = from.paths('/sys/block/').flatMap((path) => /^\/sys\/block\/([^/]+)\/size$/.exec(path)?.[1] ?? []);
  return {
    devices: Object.fromEntries(names.map((name) => [name, diskFacts(from, name, links)])),
    device_links: Object.fromEntries(Object.entries(links).map(([kind, all]) => [kind, Object.fromEntries(all)])),
  };
}

/** Sizes in sysfs are in sectors of 512 bytes. */
function diskFacts(from: Gathered, name: string, links: Links): JsonObject {
  const base = `/sys/block/${name}`;
  const read = (file: string): string | undefined => from.first(`${base}/${file}`);
  const sectors = Number(read('size') ?? 0);
  const partitions = from
    .paths(`${base}/`)
    .flatMap((path) => /^\/sys\/block\/[^/]+\/([^/]+)\/start$/.exec(path)?.[1] ?? []);
  const wwn = links.ids.get(name)?.find((id) => id.startsWith('wwn-'));
  return {
    model: read('device/model') ?? null,
    vendor: read('device/vendor') ?? null,
    sas_address: read('device/sas_address') ?? null,
    sas_device_handle: read('device/sas_device_handle') ?? null,
    removable: read('removable') ?? '0',
    rotational: read('queue/rotational') ?? '0',
    scheduler_mode: /\[(.*)\]/.exec(read('queue/scheduler') ?? '')?.[1] ?? '',
    support_discard: read('queue/discard_granularity') ?? null,
    sectors,
    sectorsize: read('queue/hw_sector_size') ?? '512',
    size: human(sectors * 512),
    // Ansible gives this value for every disk.
    virtual: 1,
    ...(wwn === undefined ? {} : { wwn: wwn.slice('wwn-'.length) }),
    ...usersOf(from, name, links),
    partitions: Object.fromEntries(partitions.map((one) => [one, partitionFacts(from, base, one, links)])),
  };
}

function partitionFacts(from: Gathered, disk: string, name: string, links: Links): JsonObject {
  const sectors = from.first(`${disk}/${name}/size`) ?? '0';
  return {
    start: from.first(`${disk}/${name}/start`) ?? '0',
    sectors,
    sectorsize: 512,
    size: human(Number(sectors) * 512),
    uuid: links.uuids.get(name)?.[0] ?? null,
    ...usersOf(from, name, links),
  };
}

function usersOf(from: Gathered, name: string, links: Links): JsonObject {
  const mapped = (links.masters.get(name) ?? []).filter((one) => one.startsWith('dm-'));
  return {
    holders: mapped.map((one) => from.first(`/sys/block/${one}/dm/name`) ?? one),
    links: Object.fromEntries(Object.entries(links).map(([kind, all]) => [kind, all.get(name) ?? []])),
  };
}

function human(bytes: number): string {
  const units = ['Bytes', 'KB', 'MB', 'GB', 'TB', 'PB'];
  const power = Math.min(units.length - 1, bytes < 1024 ? 0 : Math.floor(Math.log2(bytes) / 10));
  return `${(bytes / 1024 ** power).toFixed(2)} ${units[power] ?? ''}`;
}

/** An integer in a set, with the value that stands for it: 1, 1.0 and True are the same key. */
export interface Entry<T> {
  readonly key: bigint;
  readonly value: T;
}

/**
 * The hash table of a Python set. Its slots decide the order in which Python lists the set, and the hash of an integer is
 * the integer, so that this order is the same in every run.
 * https://github.com/python/cpython/blob/3.13/Objects/setobject.c
 */
interface Table<T> {
  slots: (Entry<T> | 'removed' | undefined)[];
  /** Slots that are not empty. */
  fill: number;
  used: number;
}

const smallest = 8;
const neighbors = 9;
const modulus = 2n ** 61n - 1n;

function hashOf(key: bigint): bigint {
  const hash = key % modulus;
  return BigInt.asUintN(64, hash === -1n ? -2n : hash);
}

function empty<T>(): Table<T> {
  return { slots: Array.from({ length: smallest }), fill: 0, used: 0 };
}

/** Yields the slots in which Python looks for a key. */
function* probed(key: bigint, size: number): Generator<number> {
  const mask = BigInt(size - 1);
  let perturb = hashOf(key);
  let at = perturb & mask;
  for (;;) {
    const first = Number(at);
    const last = first + neighbors <= size - 1 ? first + neighbors : first;
    for (let slot = first; slot <= last; slot++) yield slot;
    perturb >>= 5n;
    at = (at * 5n + 1n + perturb) & mask;
  }
}

/** Returns the slot of a key, or else the empty one where it would be. */
function find<T>({ slots }: Table<T>, key: bigint): number {
  for (const slot of probed(key, slots.length)) {
    const entry = slots[slot];
    if (entry === undefined || (entry !== 'removed' && entry.key === key)) return slot;
  }
  return 0;
}

function has<T>(table: Table<T>, { key }: Entry<T>): boolean {
  return table.slots[find(table, key)] !== undefined;
}

function entriesOf<T>({ slots }: Table<T>): Entry<T>[] {
  return slots.filter((one) => one !== undefined && one !== 'removed');
}

function resize<T>(table: Table<T>, least: number): void {
  const entries = entriesOf(table);
  let size = smallest;
  while (size <= least) size *= 2;
  table.slots = Array.from({ length: size });
  for (const entry of entries) table.slots[find(table, entry.key)] = entry;
  table.fill = table.used;
}

function add<T>(table: Table<T>, entry: Entry<T>): void {
  let free: number | undefined;
  for (const slot of probed(entry.key, table.slots.length)) {
    const found = table.slots[slot];
    if (found === 'removed') free = slot;
    else if (found?.key === entry.key) return;
    else if (found === undefined) {
      table.slots[free ?? slot] = entry;
      if (free === undefined) table.fill += 1;
      break;
    }
  }
  table.used += 1;
  if (table.fill * 5 >= (table.slots.length - 1) * 3) resize(table, table.used * (table.used > 50_000 ? 2 : 4));
}

function remove<T>(table: Table<T>, entry: Entry<T>): boolean {
  const slot = find(table, entry.key);
  if (table.slots[slot] === undefined) return false;
  table.slots[slot] = 'removed';
  table.used -= 1;
  return true;
}

function setOf<T>(entries: readonly Entry<T>[]): Table<T> {
  const made = empty<T>();
  for (const entry of entries) add(made, entry);
  return made;
}

function merge<T>(into: Table<T>, other: Table<T>): void {
  if ((into.fill + other.used) * 5 >= (into.slots.length - 1) * 3) resize(into, (into.used + other.used) * 2);
  if (into.fill === 0 && into.slots.length === other.slots.length && other.fill === other.used) {
    Object.assign(into, { slots: [...other.slots], fill: other.fill, used: other.used });
    return;
  }
  for (const entry of entriesOf(other)) add(into, entry);
}

function copyOf<T>(table: Table<T>): Table<T> {
  const made = empty<T>();
  merge(made, table);
  return made;
}

export type Operation = 'union' | 'intersect' | 'difference' | 'symmetric_difference';

/** Returns `list(set(left) | set(right))`, or what another operator gives, in the order of Python. */
export function combineSets<T>(operation: Operation, left: readonly Entry<T>[], right: readonly Entry<T>[]): T[] {
  return entriesOf(combined(operation, setOf(left), setOf(right))).map(({ value }) => value);
}

function combined<T>(operation: Operation, left: Table<T>, right: Table<T>): Table<T> {
  switch (operation) {
    case 'union': {
      const made = copyOf(left);
      merge(made, right);
      return made;
    }
    case 'intersect': {
      const [few, many] = right.used > left.used ? [left, right] : [right, left];
      return setOf(entriesOf(few).filter((entry) => has(many, entry)));
    }
    case 'difference': {
      if (left.used >> 2 <= right.used) return setOf(entriesOf(left).filter((entry) => !has(right, entry)));
      const made = copyOf(left);
      for (const entry of entriesOf(right)) remove(made, entry);
      if (made.fill - made.used > (made.slots.length - 1) >> 2) resize(made, made.used * (made.used > 50_000 ? 2 : 4));
      return made;
    }
    case 'symmetric_difference': {
      const made = copyOf(right);
      for (const entry of entriesOf(left)) if (!remove(made, entry)) add(made, entry);
      return made;
    }
  }
}

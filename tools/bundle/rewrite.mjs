import { dirname, join } from 'node:path';
import { parse } from 'acorn';
import { ancestor, simple } from 'acorn-walk';

/** Returns code with the text of some nodes replaced. `edits` are `[from, to, text]`, and do not overlap. */
const spliced = (code, edits) => {
  const sorted = edits.toSorted(([a], [b]) => a - b);
  const pieces = sorted.map(([from, , text], index) => code.slice(sorted[index - 1]?.[1] ?? 0, from) + text);
  return pieces.join('') + code.slice(sorted.at(-1)?.[1] ?? 0);
};

/**
 * Rewrites `{...a, b, c}` to `{...null, ...a, ...{b, c}}`, which has the same value. The V8 of Node 20 is slow with the first form:
 * - it gives every object a hidden class of its own if `a` lacks `b`. That takes 3 µs instead of 0.3, and slows down all code
 *   that reads the object;
 * - it defines each property after a spread by a call into its runtime, which takes three times as long as copying it.
 */
export const withFasterSpreads = (code) => {
  const edits = [];
  const insert = (at, text) => edits.push([at, at, text]);
  // A spread would call a getter, and a method may use `super`.
  const isPlain = (one) => one?.kind === 'init' && !one.method && (one.key.name ?? one.key.value) !== '__proto__';
  simple(parse(code, { ecmaVersion: 'latest' }), {
    ObjectExpression: ({ properties }) => {
      const first = properties.findIndex(({ type }) => type === 'SpreadElement');
      if (first === -1 || !properties.every((one) => one.type === 'SpreadElement' || isPlain(one))) return;
      if (first === 0 && properties.length > 1) insert(properties[0].start, '...null,');
      properties.forEach((one, index) => {
        if (index < first || !isPlain(one)) return;
        if (!isPlain(properties[index - 1])) insert(one.start, '...{');
        if (!isPlain(properties[index + 1])) insert(one.end, '}');
      });
    },
  });
  return spliced(code, edits);
};

/** Does what the method does with one argument. */
function $flatMap(list, map) {
  if (!Array.isArray(list)) return list.flatMap(map);
  const flat = [];
  for (let index = 0, { length } = list; index < length; index++) {
    if (!(index in list)) continue;
    const mapped = map(list[index], index, list);
    if (!Array.isArray(mapped)) flat.push(mapped);
    else for (let inner = 0; inner < mapped.length; inner++) if (inner in mapped) flat.push(mapped[inner]);
  }
  return flat;
}

/** Rewrites `a.flatMap(b)` to `$flatMap(a, b)`. The method of Node 20 adds each item by a call into the runtime of V8. */
export const withFasterFlatMap = (code) => {
  const edits = [];
  ancestor(parse(code, { ecmaVersion: 'latest' }), {
    CallExpression: ({ start, callee, arguments: [map, ...more] }, _, around) => {
      if (callee.type !== 'MemberExpression' || !code.startsWith('.flatMap(', callee.property.start - 1)) return;
      // In `a?.b.flatMap(c)`, the call may be skipped.
      if (around.some(({ type }) => type === 'ChainExpression')) return;
      if (map === undefined || map.type === 'SpreadElement' || more.length > 0 || callee.object.type === 'Super') return;
      edits.push([start, start, ' $flatMap('], [callee.property.start - 1, callee.end + 1, ',']);
    },
  });
  return `${spliced(code, edits)}\n${$flatMap.toString()}\n`;
};

/**
 * Turns an ES module that esbuild has split off into a function that returns its exports. Such a chunk has only plain lists
 * of imports and exports. Throws if a function changes an export with `=` or `++`, since other chunks get a copy of the first value.
 */
const asFunction = (path, code) => {
  const edits = [];
  const exported = [];
  const assigned = new Set();
  const assigns = ({ name }, around) => around.some(({ type }) => type.includes('Function')) && assigned.add(name);
  const loading = ({ value }) =>
    value.startsWith('.') ? `$load(${JSON.stringify(join(dirname(path), value))})` : `require(${JSON.stringify(value)})`;
  ancestor(parse(code, { ecmaVersion: 'latest', sourceType: 'module' }), {
    ImportDeclaration: ({ start, end, source, specifiers }) => {
      const whole = specifiers.filter(({ imported }) => imported === undefined).map(({ local }) => local.name);
      const named = specifiers.filter(({ imported }) => imported).map(({ imported, local }) => `${imported.name}:${local.name}`);
      const targets = named.length > 0 ? [...whole, `{${named.join()}}`] : whole;
      const text = targets.map((target) => `const ${target}=${loading(source)};`).join('');
      edits.push([start, end, text || `${loading(source)};`]);
    },
    ImportExpression: ({ start, end, source }) => edits.push([start, end, `(async()=>${loading(source)})()`]),
    AssignmentExpression: ({ left }, _, around) => assigns(left, around),
    UpdateExpression: ({ argument }, _, around) => assigns(argument, around),
    // esbuild writes this list last.
    ExportNamedDeclaration: ({ start, end, specifiers }) => {
      const changing = specifiers.find(({ local }) => assigned.has(local.name));
      if (changing !== undefined) throw new Error(`${path} assigns to its export "${changing.local.name}"`);
      exported.push(...specifiers.map(({ exported: { name }, local }) => `${name}:${local.name}`));
      edits.push([start, end, '']);
    },
    ExportDefaultDeclaration: ({ start, declaration }) => {
      exported.push('default:$default');
      edits.push([start, declaration.start, 'const $default=']);
    },
  });
  return `function(){${spliced(code, edits)}return{${exported.join()}}}`;
};

/**
 * Joins chunks, given as `[path, code]`, into one CommonJS file. It exports a function that loads the chunk for each path in
 * `parts`, and `loadedChunks` for bin/code-cache.js. Its code can call `$load(path)`. V8 skips the text of a chunk that is never
 * loaded. If all files shared one scope, it would create all their functions at every start, from 1 MB more cached code.
 */
export const linked = (chunks, parts) => `
const chunks = {${chunks.map(([path, code]) => `${JSON.stringify(path)}:${asFunction(path, code)}`).join(',\n')}};
const loaded = new Map();
const $load = (path) => loaded.get(path) ?? loaded.set(path, chunks[path]()).get(path);
for (const part of ${JSON.stringify(parts)}) exports[part] = () => $load(part);
exports.loadedChunks = () => [...loaded.keys()];
`;

import { runInNewContext } from 'node:vm';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { linked, withFasterFlatMap, withFasterSpreads } from '../../tools/bundle/rewrite.mjs';

/** `say` notes the order in which values are computed. */
const { literal } = fc.letrec<{ literal: string; property: string }>((tie) => ({
  // Without the same name twice, which TypeScript forbids, and whose order V8 gets wrong after a spread.
  literal: fc
    .uniqueArray(tie('property'), { maxLength: 5, selector: (one) => one.replace(/^(get )?(\w).*/, '$2') })
    .map((properties) => `{${properties.join(',')}}`),
  property: fc.oneof(
    { maxDepth: 3 },
    fc.constantFrom(
      'a:say(1)',
      'b:say(2)',
      'short',
      '[say("a")]:say(3)',
      '2:(say(4),say(5))',
      'c:()=>1',
      'get b(){return say(6)}',
      'method(){return super.inherited}',
      '...say(undefined)',
      '...say({a:7,d:8})',
      '...{get e(){return say(9)}}',
    ),
    tie('literal').map((inner) => `...${inner}`),
    tie('literal').map((inner) => `f:${inner}`),
  ),
}));

/** Runs code that sets `made`, and describes that object and the order of the calls of `say`. */
function described(code: string): unknown {
  return runInNewContext(`
    const said = [], short = 0, say = (value) => (said.push(value), value);
    ${code};
    const shown = (_, value) => (typeof value === 'function' ? [value.name, value.call(made)] : value);
    JSON.stringify([[...said], Object.getOwnPropertyDescriptors(made), made.inherited], shown);
  `);
}

describe('an object with spreads', () => {
  it('is the same after the bundle has rewritten it, and is computed in the same order', () => {
    fc.assert(
      fc.property(literal, fc.boolean(), (text, inherits) => {
        const own = inherits ? `${text.slice(0, -1)}${text === '{}' ? '' : ','}__proto__:{inherited:1}}` : text;
        const code = `const made=${own}`;
        expect(described(withFasterSpreads(code))).toBe(described(code));
      }),
      { numRuns: 5000 },
    );
  });
});

const { list } = fc.letrec<{ list: string; call: string; map: string }>((tie) => ({
  list: fc.oneof(
    { maxDepth: 3 },
    fc.constantFrom('[]', '[1,[2,[3]],,"ab",[4,,5]]', '(say(null)??[say(6)])', 'new Array(7,8)'),
    tie('call'),
  ),
  call: fc.oneof(
    fc.tuple(tie('list'), tie('map')).map(([items, map]) => `${items}.flatMap(${map})`),
    fc.tuple(tie('list'), tie('map')).map(([items, map]) => `[${items}][0]?.flatMap(${map})`),
    tie('map').map((map) => `(say(null)?.a.flatMap(${map})??[9])`),
    tie('map').map((map) => `({flatMap(){return[typeof this.flatMap]}}).flatMap(${map})`),
  ),
  map: fc.oneof(
    fc.constantFrom(
      'say',
      '(say(10),(one,index,all)=>[index,all.length,one])',
      '(one,_,all)=>all.push(one)',
      '(one,_,all)=>[one,all.pop()]',
      'function(){return this.length},"abc"',
      '...[say]',
    ),
    tie('list').map((items) => `()=>${items}`),
  ),
}));

describe('a call of flatMap', () => {
  it('has the same result after the bundle has rewritten it, and is computed in the same order', () => {
    fc.assert(
      fc.property(list, (text) => {
        const code = `const made=(()=>{return${/^\w/.test(text) ? ' ' : ''}${text}})()`;
        expect(described(withFasterFlatMap(code))).toBe(described(code));
      }),
      { numRuns: 2000 },
    );
  });
});

describe('linked chunks', () => {
  it('run once each, when they are first needed, and get what they import', async () => {
    const chunks = [
      ['shared.js', 'ran.push("shared");var load=1,chunks=2;export{load as a,chunks as b};'],
      ['effect.js', 'ran.push("effect");'],
      ['in/later.js', 'import{b as x}from"../shared.js";ran.push("later");export default x;'],
      [
        'in/first.js',
        'import{a}from"../shared.js";import"../effect.js";import os,{EOL}from"os";var all=[a,os.EOL,EOL],later=()=>import("./later.js");export{all,later};',
      ],
    ] as const;
    const ran: string[] = [];
    const used = `
      const before = [...ran], { all, later } = exports['in/first.js'](), between = [...ran];
      later().then((last) => JSON.stringify({ before, all, between, last, same: all === exports['in/first.js']().all }));`;
    const found: unknown = await runInNewContext(linked(chunks, ['in/first.js']) + used, {
      ran,
      exports: {},
      require: (name: string) => ({ EOL: name }),
    });
    expect(JSON.parse(String(found))).toEqual({
      before: [],
      all: [1, 'os', 'os'],
      between: ['shared', 'effect'],
      last: { default: 2 },
      same: true,
    });
    expect(ran).toEqual(['shared', 'effect', 'later']);
  });

  it('are refused if a function changes an export, which other chunks would not see', () => {
    expect(() => linked([['a.js', 'var n=0,add=()=>n++;export{n,add};']], [])).toThrow('assigns to its export "n"');
  });
});

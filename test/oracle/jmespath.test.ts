import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { attempt } from '../../src/language/python/error.ts';
import { searchJmespath } from '../../src/language/python/jmespath/search.ts';
import { loadJson } from '../../src/language/python/json-load.ts';
import { dumpJson } from '../../src/language/python/json.ts';
import { debianPython } from '../rig/python.ts';

/** The Python library that Ansible's `json_query` uses finds the same in the same data. */

const data = `{"a": {"b": [{"n": "x", "v": 1}, {"n": "y", "v": 2.0}, {"n": "z", "v": 3, "t": ["p", "q"]}],
  "c": {"d": null, "e": "text", "f": [[1, 2], [3, [4]]]}}, "s": "Hällo", "n": -2.5, "t": true, "e": [], "k-y": 1,
  "l": ["b", "a", "c"], "m": {"x": {"i": 1}, "y": {"i": 2}}}`;

/** One a line; `~` stands for a backtick. */
const expressions = String.raw`a
a.b
a.b[0]
a.b[-1].n
a.b[9]
a.b[*].n
a.b[].v
a.c.*
a.c.d.x
"k-y"
@.s
*
[*]
a.c.f[]
a.c.f[][]
a.c.f[*][0]
a.b[1:]
a.b[::-1].n
a.b[0:1].n
a.b[::0]
a.b[*].t[]
a.b[*].t[0]
a.b[:2].{name: n, value: v}
a.b[*].[n,v]
[s,n]
{x: s}
m.*.i
(a.b)[0]
a.b | [0].n
a.b[?v > ~1~].n
a.b[?n=='y']
a.b[?n=='y' || v==~3~].v
a.b[?t].n
a.b[?!t].n
a.b[?t][0]
a.b[?v==~2~]
a.b[?v<~3~ && n!='x'].n
l[?@=='a']
l[?@ > 'a']
a.b[?v >= ~2~] | [*].n | [0]
a.b[?contains(n,'x')]
!t
!e
e || s
a.x && s
~[1,2]~
~foo~
'it\'s'
length(a.b)
length(s)
sort(l)
sort_by(a.b,&n)[-1].n
max_by(a.b,&v).n
min_by(a.b, &v).v
max(l)
sum(a.b[*].v)
avg(a.b[*].v)
sum(e)
max(e)
join('-',l)
keys(m)
values(m)[*].i
merge(m, {z: t})
contains(l,'a')
contains(s,'H')
to_string(a.b[1])
to_number('12')
to_number('1.5')
to_number('x')
type(a)
type(e)
not_null(a.x, s)
reverse(l)
reverse(s)
map(&v, a.b)
abs(n)
ceil(n)
floor(n)
to_array(s)
starts_with(s,'H')
ends_with(s,'o')
foo(
a..b
nofn(a)
abs(s)
a[
sort(a.b)
length(n)
a b
join(',',a.b)
sum(l)`
  .replaceAll('~', '`')
  .split('\n');

const program = `
import json, sys, jmespath
data, found = json.loads(sys.argv[1]), []
for expression in json.loads(sys.argv[2]):
    try: found.append(json.dumps(jmespath.search(expression, data), ensure_ascii=False))
    except Exception: found.append('error')
print(json.dumps(found))`;

it('json_query returns the same as the Python library, with the same types of numbers', async () => {
  const python = await debianPython(['jmespath']);
  const args = ['-c', program, data, JSON.stringify(expressions)];
  const expected: unknown = JSON.parse(execFileSync(python, args, { encoding: 'utf8' }));
  const value = loadJson(data);
  const found = expressions.map((expression) => {
    const result = attempt(() => searchJmespath(expression, value));
    return result.ok ? dumpJson(result.value, { ascii: false }) : 'error';
  });
  expect(found).toEqual(expected);
});

/** The style sheet of the HTML report. Supports light and dark mode, and narrow screens. */
export const style = `
:root { color-scheme: light dark; --back: #fff; --fore: #1b1f24; --faint: #626a73; --line: #d5dae0; --soft: #f4f6f8;
  --red: #c1121f; --yellow: #8a5a00; --green: #1a7f37; --cyan: #0b6e8a; }
@media (prefers-color-scheme: dark) { :root { --back: #14171a; --fore: #e4e7eb; --faint: #9aa3ad; --line: #363c43;
  --soft: #1d2125; --red: #ff7b72; --yellow: #e3b341; --green: #56d364; --cyan: #67c7e2; } }
* { box-sizing: border-box; }
body { margin: 0 auto; max-width: 72rem; padding: 1rem; background: var(--back); color: var(--fore);
  font: 1rem/1.5 system-ui, sans-serif; overflow-wrap: anywhere; }
h1 { font-size: 1.4rem; margin: 0; } h2 { font-size: 1.15rem; margin: 2rem 0 .5rem; } h3, h4 { font-size: 1rem; margin: 1.2rem 0 .3rem; } h4 { font-size: .85rem; color: var(--faint); }
p { margin: .4rem 0; } pre { margin: .4rem 0; padding: .6rem; background: var(--soft); overflow-x: auto; overflow-wrap: normal; }
pre, code, kbd { font: .85rem/1.45 ui-monospace, monospace; } pre:focus-visible { outline: 2px solid var(--cyan); }
kbd { border: 1px solid var(--line); border-radius: 3px; padding: 0 .3em; }
.verdict.bad, .red, .failed, .unreachable { color: var(--red); } .verdict.good, .green, .ok { color: var(--green); }
.yellow, .changed, .unknown, .rescued, .ignored, .stopped { color: var(--yellow); } .cyan, .skipped { color: var(--cyan); }
.bold { font-weight: 600; } .dim, .faint { color: var(--faint); }
.bar { position: sticky; top: 0; z-index: 1; display: flex; flex-wrap: wrap; gap: .5rem; align-items: center;
  padding: .5rem 0; background: var(--back); border-bottom: 1px solid var(--line); }
input { flex: 1 1 12rem; font: inherit; color: inherit; background: var(--soft); border: 1px solid var(--faint); border-radius: 4px; padding: .3rem .5rem; }
summary { cursor: pointer; padding: .3rem .2rem; } summary:focus-visible, input:focus-visible { outline: 2px solid var(--cyan); }
details { border-bottom: 1px solid var(--line); } details > div { padding: 0 0 .5rem 1.4rem; }
dl { display: grid; grid-template-columns: max-content 1fr; gap: .1rem .8rem; margin: .3rem 0; } dd { margin: 0; }
.row { display: grid; grid-template-columns: minmax(4rem, 12rem) 1fr; gap: .5rem; align-items: center; font-size: .85rem; }
.row > span { text-align: right; color: var(--faint); } svg { width: 100%; height: .8rem; background: var(--soft); display: block; }
path { fill: currentColor; } .cells { display: flex; min-width: 0; }
.cells span { flex: 1 1 0; min-width: 1.1em; text-align: center; color: var(--fore); border-left: 1px solid var(--back); }
.live3 { background: color-mix(in srgb, var(--green) 30%, var(--back)); } .live2 { background: color-mix(in srgb, var(--yellow) 30%, var(--back)); }
.live1 { background: color-mix(in srgb, var(--red) 30%, var(--back)); } .live0 { background: var(--red); }
.cells .live0 { color: var(--back); } .cells .unknown { background: var(--soft); } .cells .lowest { outline: 2px solid var(--red); outline-offset: -2px; font-weight: 700; }
.row.phase { grid-template-columns: minmax(0, 28rem) minmax(30%, 1fr); } dd pre { white-space: pre-wrap; overflow-wrap: anywhere; }
svg.routes { height: auto; max-width: 34rem; background: none; } .routes text { fill: var(--fore); font-size: 14px; } .routes line { stroke: currentColor; stroke-width: 1.5; }
[hidden] { display: none !important; }
@media (max-width: 40rem) { body { padding: .6rem; } .row { grid-template-columns: 5rem 1fr; } .row > span { text-align: left; } }
@media print { .bar { display: none; } }
`;

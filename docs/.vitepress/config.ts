import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { DefaultTheme, MarkdownRenderer, UserConfig } from 'vitepress';
import { anchorOf, createSourceLinks } from './links.ts';
import { sidebar } from './sidebar.ts';
import { showTemplates } from './templates.ts';

/** `npm run docs:site` builds a site from docs/. The pages are plain Markdown, so that code hosts can show them too. */
const docs = join(import.meta.dirname, '..');
const sources = createSourceLinks(join(docs, '..'));

export default {
  title: 'hlb',
  description: 'Agentless orchestration for kubeadm clusters',
  outDir: '../dist/site',
  cacheDir: '../dist/site-cache',
  head: [['style', {}, readFileSync(join(import.meta.dirname, 'site.css'), 'utf8')]],
  markdown: {
    html: false,
    linkify: false,
    attrs: { disable: true },
    anchor: { slugify: anchorOf },
    config: (markdown: MarkdownRenderer) => {
      // It would replace ":end:" in "begin:end:step" by an emoji.
      markdown.disable('emoji');
      showTemplates(markdown);
      sources.rewrite(markdown);
    },
  },
  buildEnd: ({ outDir }) => sources.copy(outDir),
  themeConfig: {
    nav: [
      { text: 'Guide', link: '/guide/install' },
      { text: 'Reference', link: '/reference/commands' },
    ],
    sidebar: sidebar(docs),
    outline: [2, 3],
    search: {
      provider: 'local',
      options: {
        detailedView: true,
        miniSearch: {
          // VitePress sends these functions to the browser as text, so they cannot use anything outside themselves.
          options: {
            // Names such as lb_port stay whole; otherwise "add node" would find add_host and node_address.
            // "back up", "roll back" and "air gap" are also spelled as one word.
            tokenize: (text) =>
              text.replace(/\b(back|roll|air)[ -](?=up\b|back\b|gap)/gi, '$1').split(/[^\p{L}\p{N}_]+/u),
            // Drops the filler words of questions, and the endings of "upgrade", "upgrades" and "upgrading".
            processTerm: (term) =>
              /^(an?|and|are|can|do|does|how|i|in|is|my|of|on|or|the|to|what|which|with)$/i.test(term)
                ? null
                : term.toLowerCase().replace(/(?<=\w{4})(ing|es?)$|(?<=\w\w[^s])s$/, ''),
          },
          searchOptions: {
            fuzzy: (term) => (term.length > 5 ? 1 : 0),
            boost: { title: 6, text: 2, titles: 1 },
            // Guides come before the reference, and the top of a guide, which has the command, before its sections.
            boostDocument: (id, _term, stored) => {
              if (!String(id).includes('/guide/')) return 0.4;
              return String(stored?.['titles']) === '' ? 1.4 : 1;
            },
          },
        },
      },
    },
  },
} satisfies UserConfig<DefaultTheme.Config>;

import { writeFileSync } from 'node:fs';
import { capturesPage } from './captures/page.ts';

/** `npm run docs:captures` runs the built hlb on terminals, and writes their contents into the guide. */
writeFileSync('docs/captures.md', await capturesPage());

import type { Loading } from '../loading.ts';
import { createTemplateFiles, type TemplateFiles } from './templates.ts';
import { createExpander, type Expander } from './walk.ts';

/** Caches shared by the checks of all plays. */
export interface Tools {
  readonly expander: Expander;
  readonly templates: TemplateFiles;
}

export function createTools(loading: Loading): Tools {
  return { expander: createExpander(loading), templates: createTemplateFiles(loading) };
}

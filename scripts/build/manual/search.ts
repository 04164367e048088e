/** The manual's search. VitePress sends these functions to the browser as text, so they use nothing from outside. */
import type { Plugin } from 'vite';

/** Chinese has no spaces, so each pair of neighbouring characters is a term. */
export const searchTerms = (text: string): string[] =>
  text
    .replaceAll(/\p{Script=Han}+/gu, (run) => {
      const pairs = Array.from(run.matchAll(/(?=(..))/gu), ([, pair]) => pair);
      return ` ${pairs.join(' ') || run} `;
    })
    .split(/[^\p{L}\p{N}]+/u)
    .filter(Boolean);

/** One index has both languages. The reader's own comes first, and the pages for developers last. */
export const weightOf = (id: string): number =>
  (id.includes('zh-CN/') === (document.documentElement.lang === 'zh-CN') ? 1 : 0.25) *
  (id.includes('develop/') ? 0.5 : 1);

const ROLE_FIXES: readonly (readonly [RegExp, string])[] = [
  [/role="button"\s+:aria-owns=[^]*?aria-haspopup="listbox"/, 'role="dialog" aria-modal="true"'],
  [/(:id="'localsearch-item-'[^]*?role="option")\s*>\s*<a\b/, 'role="none"><a $1'],
  [/:aria-label="\[\.\.\.p\.titles.*/, ''],
  [/<kbd :aria-label="[^"]*"/g, '<kbd'],
];

/** VitePress's search dialog is marked up as a button, and its options contain links. Neither works in a screen reader. */
export const accessibleSearch: Plugin = {
  name: 'accessible-search',
  enforce: 'pre',
  transform(code, id) {
    if (!id.endsWith('/VPLocalSearchBox.vue')) return undefined;
    return ROLE_FIXES.reduce((before, [pattern, replacement]) => {
      const after = before.replace(pattern, replacement);
      if (after === before) throw new Error(`VitePress's search dialog no longer matches ${pattern}.`);
      return after;
    }, code);
  },
};

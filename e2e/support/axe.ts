import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import AxeBuilder from '@axe-core/playwright';
import { expect, type Page } from '@playwright/test';
import { translationFiles } from '../../scripts/check/translation-files.ts';

const ROOT = join(import.meta.dirname, '../..');

/** Every code of the translation files, and what their codes begin with. */
const codes = translationFiles('en').flatMap((file) =>
  Object.keys(JSON.parse(readFileSync(join(ROOT, file), 'utf8')) as Record<string, string>),
);
const areas = [...new Set(codes.map((code) => code.slice(0, code.indexOf('.'))))];

const AXE_SOURCE = readFileSync(join(ROOT, 'node_modules/axe-core/axe.min.js'), 'utf8');
/** WCAG 2.2 A and AA. axe has no rule for the A criteria that 2.2 has added. */
const WCAG_TAGS = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'];

interface AxeRule {
  readonly id: string;
  readonly impact?: string;
  readonly tags: readonly string[];
}

interface AxeWindow {
  readonly axe: { readonly _audit: { readonly rules: readonly AxeRule[] } };
}

const isChecked = ({ tags, impact }: AxeRule): boolean =>
  tags.some((tag) => WCAG_TAGS.includes(tag)) ||
  (tags.includes('best-practice') && (impact === 'serious' || impact === 'critical'));

/** Loads axe once per document, and returns the rules to run. Only by name does axe run its experimental ones. */
async function loadAxe(page: Page): Promise<string[]> {
  if (!(await page.evaluate(() => Object.hasOwn(window, 'axe')))) await page.evaluate(AXE_SOURCE);
  const rules = await page.evaluate(() => {
    const { _audit: audit } = (window as unknown as AxeWindow).axe;
    return audit.rules.map(({ id, impact = '', tags }) => ({ id, impact, tags }));
  });
  return rules.filter(isChecked).map(({ id }) => id);
}

/** A view that is still fading in has too little contrast. */
const finishAnimations = (page: Page): Promise<void> =>
  page.evaluate(() => {
    for (const animation of document.getAnimations())
      if (animation.playState === 'running' && animation.effect?.getComputedTiming().endTime !== Infinity)
        animation.finish();
  });

/** axe finds nothing on the whole page, by any WCAG 2.2 A or AA rule or any serious best practice. */
export async function expectAccessible(page: Page, place: string): Promise<void> {
  const rules = await loadAxe(page);
  await finishAnimations(page);
  // With its own source, the builder would load axe twice for every scan.
  const { violations } = await new AxeBuilder({ page, axeSource: 'undefined' })
    // The other mode opens an extra page for every scan, to collect results from frames.
    .setLegacyMode()
    .options({ resultTypes: ['violations'] })
    .withRules(rules)
    .analyze();
  const findings = violations.flatMap(({ id, nodes }) =>
    nodes.map(({ target, html, failureSummary }) => `${id}: ${target.join(' ')} ${html} ${failureSummary}`),
  );
  expect.soft(findings, place).toEqual([]);
}

/** No text and no label on the screen is a code that has no template. */
export async function expectTranslated(page: Page, place: string): Promise<void> {
  const said = await page.evaluate(() => {
    const texts: string[] = [];
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_ELEMENT | NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      if (node instanceof Element) {
        for (const name of ['aria-label', 'title', 'placeholder']) texts.push(node.getAttribute(name) ?? '');
      } else if (node.parentElement?.checkVisibility() === true) texts.push(node.textContent ?? '');
    }
    return texts.flatMap((text) => text.split(/\s+/));
  });
  const naked = said
    .map((word) => word.replace(/[:,.…)]+$/, '').replace(/^[(]+/, ''))
    .filter(
      (word) => /^[a-z]+(\.[a-zA-Z0-9-]+)+$/.test(word) && areas.includes(word.slice(0, word.indexOf('.'))),
    );
  // An Event of Pod "web" may be called web.18a…, a resource deployments.apps: only known areas count.
  // The scene also shows a ConfigMap's keys, and index.html is no code of the area `index`.
  expect
    .soft(
      naked.filter((word) => word !== 'index.html'),
      place,
    )
    .toEqual([]);
}

/** Smoke test of the offline page: opens it from its folder in a browser and runs the first Pod. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { BrowserKind } from '../browser/browser-kinds.ts';

const PATIENCE_IN_MS = 300_000;

/** What a person does with the page, each as soon as it can be done. */
const STEPS = [
  { name: 'the first button', body: `return press('Run your first Pod')` },
  { name: 'a booted cluster', body: `return document.querySelector('[data-motion="request"]')` },
  {
    name: 'a running Pod',
    body: `return document.querySelector('[data-motion="summary"]') || void press('Next')`,
  },
];

const PRESS = `const press = (name) => {
  const button = [...document.querySelectorAll('button')].find((known) => known.textContent.includes(name));
  button?.click();
  return button;
};
return Boolean((() => {`;

/** Opens the page from its folder and plays the first Pod. Answers what to tell; throws with what was missed. */
export async function smokeTestIn(
  { title, launch, isOffline }: BrowserKind,
  address: string,
): Promise<string> {
  const browser = await launch();
  const beganAtMs = Date.now();
  try {
    await browser.open(address);
    for (const { name, body } of STEPS) {
      // oxlint-disable-next-line no-await-in-loop -- one after the other
      while (!(await browser.run(`${PRESS} ${body} })());`))) {
        if (Date.now() - beganAtMs > PATIENCE_IN_MS) throw new Error(`In ${title} there never was ${name}.`);
        // oxlint-disable-next-line no-await-in-loop
        await sleep(1000);
      }
    }
    return `${title}, ${isOffline ? 'without a network, ' : ''}from a folder: the first Pod runs (${((Date.now() - beganAtMs) / 1000).toFixed(1)} s).`;
  } finally {
    await browser.close();
  }
}

import { OLDEST_BROWSERS } from '../../src/app/startup/browser-support.ts';

const { chrome, firefox, safari } = OLDEST_BROWSERS;

/** The bundler lowers syntax and prefixes CSS for these. */
export const BROWSER_TARGETS = [
  `chrome${chrome}`,
  `edge${chrome}`,
  `firefox${firefox}`,
  `safari${safari}`,
  `ios${safari}`,
];

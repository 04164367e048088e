import type { Descriptions } from './descriptions.ts';
import DESCRIPTIONS from './descriptions.json' with { type: 'json' };

/**
 * All descriptions, at once: what the engine answers may not depend on when they come. In the page's worker, which does not carry them, the bundler
 * puts src/host/worker/request-descriptions.ts in the place of this file.
 */
export const readDescriptions = (): Descriptions => DESCRIPTIONS;

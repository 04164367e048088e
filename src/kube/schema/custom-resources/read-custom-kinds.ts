import { customKinds, type CustomKinds } from './custom-kinds.ts';

/** The code for custom kinds, at once: what the engine answers may not depend on when it comes. A bundler can put something in the place of this file that gets it first. */
export const readCustomKinds = (): CustomKinds => customKinds;

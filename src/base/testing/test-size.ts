/** How much a test run does. `npm run test:full` sets TEST_FULL=1. */
export const IS_FULL_RUN = process.env['TEST_FULL'] === '1';

/** The number of seeds or steps of a random test. The environment variable overrides both defaults. */
export function testSize(variable: string, quick: number, full = quick): number {
  const given = process.env[variable];
  if (given === undefined) return IS_FULL_RUN ? full : quick;
  if (!/^[1-9]\d*$/.test(given)) throw new Error(`${variable} must be a positive integer, not "${given}".`);
  return Number(given);
}

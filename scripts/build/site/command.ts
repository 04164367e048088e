/** What `npm run site` and `npm run site:check` both take. */
import type { CommandSpec } from '../../../src/host/node/cli-commands.ts';
import { exitWithUsage } from '../../../src/host/node/command-line.ts';
import { parseSiteUrl } from './addresses.ts';

export const DIST_FLAG = {
  name: 'dist',
  value: 'FOLDER',
  default: 'dist',
  description: 'The folder of the built app.',
} as const;

export function siteUrlFor(command: CommandSpec): string | undefined {
  try {
    return parseSiteUrl(process.env['SITE_URL']);
  } catch (error) {
    return exitWithUsage(command, error);
  }
}

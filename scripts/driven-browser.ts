/** What scripts need of a browser, whichever remote control it has. */
import { accessSync, constants } from 'node:fs';
import { delimiter, join } from 'node:path';

export interface DrivenBrowser {
  /** May return before the page is there. */
  readonly open: (address: string) => Promise<void>;
  /** Runs the body of a function in the page; gives what it returns, as JSON has it. */
  readonly run: (body: string) => Promise<unknown>;
  readonly close: () => Promise<void>;
}

/** The program that somebody has named, else the first of these names on the PATH. */
export function findProgram(names: readonly string[], named = ''): string | undefined {
  const folders = (process.env['PATH'] ?? '').split(delimiter);
  return [named, ...names.flatMap((name) => folders.map((folder) => join(folder, name)))].find(isProgram);
}

function isProgram(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

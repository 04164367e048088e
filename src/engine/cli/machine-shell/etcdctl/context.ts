/** What every command of etcdctl gets: its words, its flags, and whom to ask. */
import type { Flags, FlagSpec } from '../../../../base/getopt.ts';
import type { Subroutine } from '../program.ts';
import type { Client } from './client.ts';
import type { Format } from './output.ts';

export interface Context {
  readonly client: Client;
  readonly args: readonly string[];
  readonly flags: Flags;
  readonly format: Format;
  readonly isHex: boolean;
  readonly stdin: string | null;
}

export interface Command {
  /** What it does, in a few words. */
  readonly does: string;
  /** Behind its name: `<key> [range_end]`. */
  readonly usage?: string;
  readonly values?: FlagSpec['values'];
  readonly switches?: FlagSpec['switches'];
  readonly run: (context: Context) => Subroutine<number>;
}

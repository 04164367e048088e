/** A view draws the part of the user's computer that a command worked with. */
import type { Variables } from '../../../protocol/cited-text.ts';
import type { Evidence } from '../../../protocol/evidence.ts';
import type { LocalFact } from '../../../protocol/local-fact.ts';
import type { Box } from '../../diagram/box.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Scale } from '../../shapes/basics.ts';
import type { Command } from '../command/command.ts';
import type { Run } from '../command/runs.ts';
import type { OutputLine } from '../parts/output.ts';
import type { EqualField } from './equal-fields.ts';
import type { Named } from '../parts/texts.ts';

export const NO_FACT: LocalFact = { files: [] };
/** When a local command has its effect. */
export const DONE_AT = 0.55;

export interface LocalRun {
  readonly command: Command;
  readonly fact: LocalFact;
  /** The exit, which carries that fact. */
  readonly exit: Evidence;
  /** The program that the picture is about. */
  readonly run: Run;
  /** The output, without the error. */
  readonly lines: readonly OutputLine[];
  readonly error: string;
  /** What the simulator says about its own limits, although the command succeeds. */
  readonly notice: string;
  /** What the client has sent before it stopped, apart from discovery. */
  readonly sent: 'nothing' | 'reads' | 'writes';
  readonly t: Translate;
}

/** The server outside the cluster that a download comes from. */
export interface Remote {
  /** The first is drawn, and the hosts of the others are named. */
  readonly urls: readonly string[];
  readonly contents: readonly string[];
  readonly state: 'fetched' | 'builtIn' | 'blocked';
}

export interface View {
  readonly what: Named<'what'>;
  readonly why: Named<'why'>;
  readonly variables?: Variables;
  readonly draw: (scale: Scale, width: number, height: number) => Box;
  /** The typed word that leads to this view. The command is then drawn above it, even if this is empty. */
  readonly culprit?: string;
  /** The model stops here, and the user has made no mistake. */
  readonly isLimit?: boolean;
  /** It has the output in it. */
  readonly hasOutput?: boolean;
  /** The objects that the client has read belong to the picture. */
  readonly showsReads?: boolean;
  /** The field of the first of them that the output has a copy of. */
  readonly copied?: EqualField;
  readonly remote?: Remote | undefined;
  /** What it rests on, if the command's log does not have that. */
  readonly evidence?: Evidence;
}

export type ViewFinder = (run: LocalRun) => View | undefined;

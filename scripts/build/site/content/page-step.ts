/** What a page shows of a played step, in one language. */
import type { StepPosters } from '../../../../src/app/prepared/poster-file.ts';
import type { Frame } from '../../../../src/ui/diagram/frame.ts';
import type { Locale, TranslatableText } from '../../../../src/ui/kit/i18n.ts';
import type { TextBlock } from '../../../../src/ui/learn/exhibits/blocks.ts';

export interface Caption {
  readonly what: TranslatableText;
  readonly why?: TranslatableText | undefined;
}

export interface Picture {
  readonly wide: Frame;
  readonly narrow: Frame;
}

export interface FileChange {
  /** The name of the earlier file. */
  readonly from: string;
  readonly count: number;
  readonly lines: readonly { readonly kind: 'same' | 'removed' | 'added' | 'gap'; readonly text: string }[];
}

export interface FileRow {
  readonly kind: 'file';
  readonly name: string;
  readonly text: string;
  readonly change: FileChange | undefined;
}

export interface CommandRow {
  readonly kind: 'command';
  readonly line: string;
  /** Set if the lesson uses more than one. */
  readonly terminal?: number | undefined;
  /** An earlier step has run it, and this row is only for its output. */
  readonly isEarlier?: boolean;
  readonly output: readonly TextBlock[];
}

/** A row of a code box. An `action` is anything but a command. */
export type Row =
  | FileRow
  | CommandRow
  | {
      readonly kind: 'action';
      readonly icon: 'fault' | 'heal' | 'traffic' | 'click';
      readonly text: TranslatableText;
    };

export interface Choice {
  readonly label: TranslatableText | string;
  readonly isRight: boolean;
  readonly feedback: Caption;
}

export interface Offer {
  readonly label: TranslatableText;
  readonly rows: readonly Row[];
}

/** What the step asks of the learner. The page follows the first offer. */
export type Turn =
  | { readonly kind: 'question'; readonly choices: readonly Choice[] }
  | { readonly kind: 'offers'; readonly offers: readonly Offer[] }
  | {
      readonly kind: 'task';
      /** The right value of each blank, as a line of YAML. */
      readonly blanks: readonly string[];
      readonly solution: readonly Row[];
    };

export interface PageDial {
  readonly caption: Caption;
  readonly setting: TranslatableText;
  readonly start: string;
  readonly runs: readonly { readonly value: string; readonly picture: Picture }[];
}

export interface PageStep extends Caption {
  readonly id: string;
  /** Its address in the app. */
  readonly place: string;
  /** What leads to the step, and what has been printed since the previous one. */
  readonly actions?: readonly Row[];
  /** The picture has the file's important lines. */
  readonly drawsFile?: boolean;
  /** Undefined if the previous picture or the dial shows the same. */
  readonly picture?: Picture | undefined;
  readonly dial?: PageDial | undefined;
  /** Notes below the picture. */
  readonly remarks?: readonly TranslatableText[];
  readonly evidence?: readonly Row[];
  /** Only at the first step. */
  readonly setup?: readonly Row[];
  readonly turn?: Turn | undefined;
  readonly hints?: readonly TranslatableText[];
  readonly notes?: Caption | undefined;
}

export interface PlayedSteps {
  readonly steps: Readonly<Record<Locale, readonly PageStep[]>>;
  /** The first page has none. */
  readonly posters?: Readonly<Record<Locale, StepPosters['posters']>>;
  /** In English, for the link preview. */
  readonly keyFrame: Frame | undefined;
}

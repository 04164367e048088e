/** A lab as plain data. docs/reference/lab-format.md describes the files. */
import type { LessonLocale } from '../../lessons/format/lesson.ts';
import type { JournalEntry } from '../../protocol/action.ts';
import type { LabCheck, LabCondition, LabStep } from '../../protocol/lab.ts';

export const LAB_KINDS = ['troubleshoot', 'build'] as const;
export const LAB_LEVELS = ['beginner', 'intermediate', 'advanced'] as const;
export const LAB_TOPICS = [
  'workloads',
  'scheduling',
  'configuration',
  'probes',
  'resources',
  'storage',
  'services',
  'ingress',
  'security',
  'extending',
  'nodes',
  'control-plane',
  'incidents',
] as const;

/** Raised when a release changes what an attempt would score. Each attempt is graded at its own revision. */
export const LAB_REVISION = 2;

export const PLAN_FILE = 'lab.yaml';

export type Localized<T> = Readonly<Record<LessonLocale, T>>;

/** The files of a lab, before a seed has chosen its variant. */
export interface LabSource {
  readonly id: string;
  readonly files: Readonly<Record<string, string>>;
  /** For a `.lab` file: its name, and how many of its lines precede each of the files. */
  readonly origin?: { readonly name: string; readonly linesBefore: Readonly<Record<string, number>> };
}

/** What the index shows. It is the same for every variant. */
export interface LabCard {
  readonly id: string;
  readonly kind: (typeof LAB_KINDS)[number];
  readonly level: (typeof LAB_LEVELS)[number];
  readonly topic: (typeof LAB_TOPICS)[number];
  readonly minutes: number;
  readonly competencies: readonly string[];
  readonly title: Localized<string>;
  readonly summary: Localized<string>;
}

/** In a paragraph or list item, backticks mark code and `**` bold text. Nothing else is markup. */
export type TextBlock =
  | { readonly kind: 'paragraph' | 'code'; readonly text: string }
  /** `start` is the first number of a numbered list. */
  | { readonly kind: 'list'; readonly start?: number; readonly items: readonly string[] };

export type LabText = Localized<readonly TextBlock[]>;

export interface GradedCheck extends LabCheck {
  readonly label: Localized<string>;
  /** The author's words for a failure, by the condition's index or for `experiment`. Empty ones are generated. */
  readonly wording: Readonly<Record<string, Readonly<Record<'tried' | 'expected', Localized<string>>>>>;
  /** A guard holds at the start and must not be broken. It earns nothing. */
  readonly isGuard: boolean;
  readonly weight: number;
  /** The first revision that has this check. */
  readonly since: number;
}

/** A planted fault. A lab without faults has one problem with an empty ID: its task. */
export interface LabProblem {
  readonly id: string;
  /** Holds once this problem is solved, even if others remain. */
  readonly fixed: readonly LabCondition[];
  /** A command that reveals the fault, and the texts that its output contains. */
  readonly clue: { readonly line: string; readonly prints: readonly string[] } | null;
  /** The first is the reference solution, which the last hint shows. */
  readonly solutions: readonly (readonly LabStep[])[];
  readonly cheats: readonly (readonly LabStep[])[];
  /** The ID of the lesson to link, or empty. */
  readonly lesson: string;
  /** Where to look, and what to compare. Empty if the lab has none. */
  readonly hints: readonly [LabText, LabText];
  /** One sentence each, or empty: the root cause, the state after the fix, and what to do next time. */
  readonly cause: Localized<string>;
  readonly fix: Localized<string>;
  readonly advice: Localized<string>;
  readonly explanation: LabText;
}

/** One variant of a lab. */
export interface Lab extends LabCard {
  readonly seed: number;
  readonly world: { readonly preset: string; readonly seed: number };
  /** The actions that prepare the cluster. The student takes over at `startUs`. */
  readonly setup: readonly JournalEntry[];
  /** The lines of the setup that may fail. */
  readonly mayFail: readonly string[];
  readonly startUs: number;
  readonly task: LabText;
  readonly checks: readonly GradedCheck[];
  readonly problems: readonly LabProblem[];
  /** How many faults the lab can plant. Consecutive seeds go through all of them. */
  readonly faultCount: number;
  /** Whether it has variables, or several faults to choose from. */
  readonly hasVariants: boolean;
}

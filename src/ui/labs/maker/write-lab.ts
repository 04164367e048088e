/** Writes the `.lab` file for what the teacher did and chose. */
import { stringify } from 'yaml';
import { formatDurationUs } from '../../../base/go/duration.ts';
import { joinLabFile } from '../../../labs/format/lab-file.ts';
import { TEXT_FILES } from '../../../labs/format/lab-texts.ts';
import { PLAN_FILE } from '../../../labs/format/lab.ts';
import type { Locale } from '../../kit/catalog.ts';
import type { RecordedStep } from './recorded-steps.ts';
import type { SuggestedCheck } from './suggest-checks.ts';

export const TEXT_FIELDS = ['title', 'task', 'hint-1', 'hint-2', 'explanation'] as const;
export type DraftTexts = Readonly<Record<(typeof TEXT_FIELDS)[number], string>>;

export interface LabDraft {
  readonly world: { readonly preset: string; readonly seed: number };
  readonly setup: readonly RecordedStep[];
  readonly solution: readonly RecordedStep[];
  /** The machine that the solution starts on, if the teacher had logged in during the setup. */
  readonly login: string;
  /** When the teacher opened the maker. */
  readonly endUs: number;
  readonly checks: readonly (SuggestedCheck & { readonly isGuard: boolean })[];
  readonly locale: Locale;
  readonly texts: DraftTexts;
}

const SECOND = 1_000_000;
/** The teacher's pauses are shortened, so that the lab starts quickly. */
const PAUSE_MAX_IN_US = 60 * SECOND;
/** Long enough for a back-off or an eviction to run its course. */
const LAST_PAUSE_MAX_IN_US = 360 * SECOND;

const duration = (us: number, minInUs: number, maxInUs: number): string =>
  formatDurationUs(Math.ceil(Math.max(minInUs, Math.min(us, maxInUs)) / SECOND) * SECOND);

const pauseAfter = ({ atUs, takesInUs }: RecordedStep, untilUs: number): number => untilUs - atUs - takesInUs;

function setupOf({ setup }: LabDraft): readonly unknown[] {
  return setup.flatMap((recorded, i) => {
    const { step, takesInUs, hasFailed } = recorded;
    const pauseInUs = Math.min(pauseAfter(recorded, setup[i + 1]?.atUs ?? 0), PAUSE_MAX_IN_US);
    if (typeof step !== 'string') return [step, { wait: duration(pauseInUs, SECOND, PAUSE_MAX_IN_US) }];
    // A command that waits for the cluster may take longer in another run.
    const takes = duration(2 * takesInUs + Math.max(0, pauseInUs), 2 * SECOND, Number.POSITIVE_INFINITY);
    return [{ run: step, takes, ...(hasFailed && { 'may-fail': true }) }];
  });
}

function solutionOf({ solution, login, endUs }: LabDraft): readonly unknown[] {
  const steps = solution.flatMap((recorded, i) => {
    const next = solution[i + 1];
    const maxInUs = next === undefined ? LAST_PAUSE_MAX_IN_US : PAUSE_MAX_IN_US;
    return [
      recorded.hasFailed ? { run: recorded.step, 'may-fail': true } : recorded.step,
      { wait: duration(pauseAfter(recorded, next?.atUs ?? endUs), SECOND, maxInUs) },
    ];
  });
  return login === '' ? steps : [`ssh ${login}`, ...steps];
}

const CODE_BLOCK = /(^[^\S\n]*```.*\n(?:.*\n)*?[^\S\n]*```[^\S\n]*$)/m;

/** Keeps a line that looks like a heading or a file marker as text. A code block would show the backslash. */
const prose = (text: string): string =>
  text
    .trim()
    .split(CODE_BLOCK)
    .map((piece, i) =>
      i % 2 === 0
        ? piece.replaceAll(/^(\s*)(#|---|\\)/gm, '$1\\$2')
        : piece.replaceAll(/^---[^\S\n]+\S/gm, ' $&'),
    )
    .join('');
const oneLine = (text: string): string => text.replaceAll(/\s+/g, ' ').trim();

function markdownOf({ texts, checks }: LabDraft): string {
  const sections = [
    ...TEXT_FIELDS.flatMap((id) => (id === 'title' ? [] : [[id, texts[id]] as const])),
    ...checks.map(({ label }, i) => [`check.${i + 1}`, oneLine(label)] as const),
  ];
  const written = sections.flatMap(([id, text]) => (text.trim() === '' ? [] : [`## ${id}\n${prose(text)}`]));
  return [`# ${oneLine(texts.title)}`, ...written].join('\n\n');
}

export function writeLab(draft: LabDraft): string {
  const { world, setup, solution, endUs, checks, locale } = draft;
  const last = setup.at(-1);
  const pauseInUs = last === undefined ? 0 : pauseAfter(last, solution[0]?.atUs ?? endUs);
  const plan = {
    world: world.preset,
    seed: world.seed,
    setup: setupOf(draft),
    'starts-after': duration(pauseInUs, 10 * SECOND, LAST_PAUSE_MAX_IN_US),
    checks: Object.fromEntries(
      checks.map(({ plan: check, isGuard }, i) => [i + 1, { ...(isGuard && { guard: true }), ...check }]),
    ),
    solutions: [solutionOf(draft)],
  };
  const files = {
    [PLAN_FILE]: stringify(plan, { lineWidth: 0, aliasDuplicateObjects: false }),
    [TEXT_FILES[locale]]: markdownOf(draft),
  };
  return joinLabFile({ id: '', files });
}

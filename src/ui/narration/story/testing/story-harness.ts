/** Test harness: a cluster and its trace, without a page. */
import { cachedHost } from '../../../../host/testing/cached-host.ts';
import type { Action } from '../../../../protocol/action.ts';
import { ANYONE, type Fault, type FaultKind } from '../../../../protocol/fault.ts';
import type { RosterEntry } from '../../../../protocol/update.ts';
import { type Locale, translatorFor } from '../../../kit/i18n.ts';
import { diagnosedCaption, needsDiagnosis } from '../../diagnosed-caption.ts';
import { diagnosisAt, loadDiagnosis } from '../../diagnosis-at.ts';
import type { NarratedStep, StoryStep } from '../../story-step.ts';
import type { Depth } from '../../depth.ts';
import { storyOf } from '../../story.ts';
import { type HeadlessRun, openHeadlessRun } from '../../../figure/headless-run.ts';

await loadDiagnosis();

const STEP_IN_US = 1_000_000;
/** A run that has not ended after so long never will. */
const RUN_MAX_IN_US = 90_000_000;

/** A cluster and what the page knows of it, without a page. */
export interface StoryHarness extends HeadlessRun {
  /** Does something, and lets time pass until the story of it has ended and all is quiet. Answers the beats told for it. */
  readonly tell: (action: Action, depth: Depth) => readonly NarratedStep[];
  /** A step's caption with its diagnosis, as the page shows it just before the next step. */
  readonly read: (step: StoryStep, depth?: Depth, locale?: Locale) => string;
}

export function openStoryHarness(seed = 42, preset = 'standard'): StoryHarness {
  const { trace, roster, runTo, act } = openHeadlessRun(cachedHost, preset, seed);
  const tell = (action: Action, depth: Depth) => {
    const fromUs = trace.frontierUs;
    const told = storyOf(trace, depth).length;
    act(action);
    let endedAtUs = Number.POSITIVE_INFINITY;
    while (trace.frontierUs < Math.min(endedAtUs + 2 * STEP_IN_US, fromUs + RUN_MAX_IN_US)) {
      runTo(trace.frontierUs + STEP_IN_US);
      const last = storyOf(trace, depth).slice(told).at(-1);
      endedAtUs = last?.ending === undefined ? Number.POSITIVE_INFINITY : last.atUs;
    }
    return storyOf(trace, depth).slice(told);
  };
  const read = (step: StoryStep, depth: Depth = 1, locale: Locale = 'en') => {
    const t = translatorFor(locale);
    const untilUs = storyOf(trace, depth).find(({ atUs }) => atUs > step.atUs)?.atUs ?? trace.frontierUs;
    const diagnosis = needsDiagnosis(step) ? diagnosisAt(trace, untilUs - 1) : undefined;
    const { what, why } = diagnosedCaption(step, diagnosis?.chains ?? [], t);
    const ending = step.ending === undefined ? '' : ` [${step.ending}]`;
    return `${what}${locale === 'en' ? ' ' : ''}${t.say(why)}${ending}`;
  };
  return { trace, roster, runTo, act, tell, read };
}

interface FaultWords {
  readonly names: readonly string[];
  readonly amount: number | undefined;
  readonly partOf: (name: string | undefined) => string;
}

const onPart = ({ names, partOf }: FaultWords) => ({ part: partOf(names[0]) });
const onMachine = ({ names: [machine = ''] }: FaultWords) => ({ machine });
const onLink = ({ names: [a, b, to], partOf }: FaultWords) =>
  b === 'to' ? { from: partOf(a), to: partOf(to) } : { a: partOf(a), b: partOf(b) };

/** The faults of single messages need a message in flight, which a line cannot name. */
const FAULTS: Readonly<Record<Exclude<FaultKind, `${string}-message`>, (words: FaultWords) => object>> = {
  stop: onPart,
  crash: onPart,
  restart: onPart,
  pause: onPart,
  isolate: onPart,
  slow: (words) => ({ ...onPart(words), factor: words.amount ?? 8 }),
  'power-off': onMachine,
  'disk-full': onMachine,
  'clock-skew': (words) => ({ ...onMachine(words), offsetInSeconds: words.amount ?? 300 }),
  cut: onLink,
  delay: (words) => ({ ...onLink(words), delayInUs: (words.amount ?? 200) * 1000 }),
  loss: (words) => ({ ...onLink(words), share: (words.amount ?? 30) / 100 }),
};

/**
 * A line that starts with a kind of fault adds that fault, and `heal` ends all faults. Any other is typed in the terminal.
 *
 * - `stop`, `crash`, `restart`, `pause`, `isolate` or `slow` take a part: `crash etcd-1`, `stop kube-scheduler`, `pause coredns`.
 *   A name is a part's ID, its start, or the start of a Pod's name.
 * - `power-off node-2`, `disk-full cp-1`, `clock-skew node-1 -300` (seconds)
 * - `cut A B`, `delay A B 2000` (milliseconds), `loss A B 30` (percent). `A to B` is one direction, and `*` is everyone.
 */
export function actionFromLine(
  line: string,
  roster: readonly Pick<RosterEntry, 'id'>[],
  files?: Readonly<Record<string, string>>,
): Action {
  const [kind = '', ...words] = line.trim().split(/\s+/);
  if (line.trim() === 'heal') return { kind: 'heal-all' };
  // The shell has a `cut` too.
  if (!Object.hasOwn(FAULTS, kind) || words[0]?.startsWith('-'))
    return { kind: 'kubectl', session: 't1', line, ...(files === undefined ? {} : { files }) };
  const ids = [ANYONE, ...roster.map(({ id }) => id)];
  const partOf = (name = '') => {
    const part =
      ids.find((id) => id === name || id.startsWith(`${name}/`)) ??
      ids.find((id) => id.split('/')[3]?.startsWith(name));
    if (part === undefined) throw new Error(`There is no part "${name}". There are: ${ids.join(', ')}.`);
    return part;
  };
  const amount = /^-?\d+$/.test(words.at(-1) ?? '') ? Number(words.pop()) : undefined;
  const target = FAULTS[kind as keyof typeof FAULTS]({ names: words, amount, partOf });
  return { kind: 'fault', fault: { kind, ...target } as Fault };
}

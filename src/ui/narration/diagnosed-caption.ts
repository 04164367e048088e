/** Puts the diagnosis at the playhead into the last caption of a run, so that the two never disagree. */
import type { Chain } from '../../diagnosis/chain.ts';
import type { Text } from '../../protocol/text.ts';
import type { Translate } from '../kit/i18n.ts';
import { rootOf, type StoryStep } from './story-step.ts';

export interface DiagnosedCaption {
  readonly what: string;
  /** Backticks mark code. */
  readonly why: Text;
  /** Set if there is a problem: the subject whose Diagnosis tab explains it. */
  readonly problem?: string;
}

/** These say only that nothing is happening. The diagnosis has a better headline. */
const VAGUE = /^captions\.story\.wait-(long|answer|deleting)\./;

const concernsOf = (step: StoryStep): readonly string[] | undefined =>
  step.kind === 'lesson' || step.kind === 'reconcile' ? undefined : step.concerns;

/** Lessons explain their own problems, and a run that is still in progress has none yet. */
export const needsDiagnosis = (step: StoryStep | undefined): boolean =>
  step !== undefined &&
  rootOf(step) !== undefined &&
  (step.ending !== undefined || concernsOf(step) !== undefined);

function problemAmong(subjects: readonly string[], chains: readonly Chain[]) {
  for (const subject of subjects) {
    const chain = chains.find(({ affected }) => affected.includes(subject));
    if (chain !== undefined) return { subject, chain };
  }
  return undefined;
}

export function diagnosedCaption(step: StoryStep, chains: readonly Chain[], t: Translate): DiagnosedCaption {
  const plain = { what: t.say(step.what), why: step.why };
  const found = needsDiagnosis(step) ? problemAmong(concernsOf(step) ?? step.lights, chains) : undefined;
  if (found === undefined) return plain;
  const { subject, chain } = found;
  // The caption of a fault already names the root cause.
  if (concernsOf(step) === undefined) return { ...plain, problem: subject };
  const link = chain.links.find((one) => one.subject === subject) ?? chain.links[0];
  const namesSymptom = (step.ending === 'waits' || step.ending === 'refused') && !VAGUE.test(step.what.code);
  const what =
    namesSymptom || link === undefined
      ? plain.what
      : t('story.symptom', { claim: t.say(link.claim).replaceAll('`', '') });
  return { what, why: chain.rootCause.text, problem: subject };
}

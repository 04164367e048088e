import type { Text } from '../../../protocol/text.ts';
import { markedCode } from '../../kit/catalog.ts';
import { useText } from '../../kit/i18n.ts';
import { diagnosedCaption, needsDiagnosis } from '../../narration/diagnosed-caption.ts';
import type { StoryStep } from '../../narration/story-step.ts';
import { useSessionState } from '../../session/hooks.ts';
import { useDiagnosis } from '../diagnosis/use-diagnosis.ts';

export interface CaptionText {
  /** Changes when there is something new to announce. Empty before the first action. */
  readonly id: string;
  readonly what: string;
  readonly why: string;
  /** The two sentences of a lesson step, which may mark code. */
  readonly marked?: Pick<StoryStep, 'what' | 'why'>;
  /** The subject whose diagnosis explains a problem, and `why` with its code marks. */
  readonly problem?: { readonly subject: string; readonly why: Text };
}

/** A step's caption in the user's language, with the diagnosis at the playhead. */
export function useCaptionText(step: StoryStep | undefined): CaptionText {
  const t = useText();
  const hasActed = useSessionState((state) => state.hasActed);
  // A lesson's captions cover all clusters.
  const cluster = useSessionState((state) => (state.place.kind !== 'lesson' ? state.cluster : ''));
  const isLesson = useSessionState((state) => state.place.kind === 'lesson');
  const chains = useDiagnosis(hasActed && needsDiagnosis(step));
  if (!hasActed || step === undefined) {
    const code = isLesson ? 'shell.setup' : hasActed ? 'transport.live.caption' : 'shell.first';
    return { id: '', what: t(code), why: t(`${code}.why`) };
  }
  const { what, why, problem } = diagnosedCaption(step, chains, t);
  const text = {
    id: `${step.atUs} ${step.what.code} ${why.code}`,
    what: cluster === '' ? what : `${cluster} · ${what}`,
    why: t.say(why),
  };
  if (problem === undefined) return t.has(markedCode(step.what.code)) ? { ...text, marked: step } : text;
  return { ...text, why: text.why.replaceAll('`', ''), problem: { subject: problem, why } };
}

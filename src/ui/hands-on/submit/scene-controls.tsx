/** Submit and Add node: in the slots that the layout keeps free, or in a bar below it. */
import { ArrowLeft, Plus, SendHorizontal, SlidersHorizontal } from 'lucide-react';
import { type CSSProperties, useLayoutEffect } from 'react';
import type { Frame } from '../../diagram/frame.ts';
import { useText } from '../../kit/i18n.ts';
import { milliCpuToCores } from '../../narration/decision/captions.ts';
import { withOverlay } from '../../session/canvas.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import type { Session } from '../../session/session.ts';
import type { Gesture } from '../../session/state.ts';
import { nextMachineName } from '../../widgets/objects/node-machines.ts';
import { SLOTS } from '../../shapes/poses/cluster-pose.ts';
import { appStyle, placeIn } from '../controls/box-view.tsx';
import controls from '../controls/controls.module.css';
import { GestureButton } from '../controls/gesture-button.tsx';
import '../texts.ts';
import { CONSTRAINTS, podCountOf } from './draft.ts';
import css from './scene-controls.module.css';
import { useSubmission, type Submission } from './use-draft.ts';

interface SubmissionProps {
  readonly submission: Submission;
}

function SubmitButton({ submission: { gesture, onRun } }: SubmissionProps) {
  const t = useText();
  return (
    <GestureButton className={controls.primary} gesture={gesture} onRun={onRun}>
      <SendHorizontal size={20} aria-hidden />
      {t('hands.submit')}
    </GestureButton>
  );
}

function openCard(session: Session): void {
  session.select(null);
  session.set({ canvas: withOverlay(session.state.canvas, { kind: 'composer' }), menu: null });
}

function DraftButton({ submission: { draft, name, colour } }: SubmissionProps) {
  const t = useText();
  const session = useSession();
  const [count, n] = [podCountOf(draft), CONSTRAINTS.filter((one) => draft[one]).length];
  const choices = [
    ...(draft.placement === 'spread' ? [] : [t(`hands.placement.${draft.placement}`)]),
    ...(n > 0 ? [t('hands.constraints', { n })] : []),
  ];
  return (
    <button
      type="button"
      className={`${controls.paper} ${css.draft}`}
      style={appStyle(colour)}
      onClick={() => openCard(session)}
    >
      <span className="unseen">{t('hands.change.label', { kind: draft.kind, name })}</span>
      <strong>{t('hands.new', { kind: draft.kind })}</strong>
      <span>
        <span className={controls.ghost}>{name}</span>
        <small>
          {count > 1 && `${count} × `}
          {t('scene.cpus', { cpu: milliCpuToCores(draft.milliCpu) })}
        </small>
      </span>
      <em>
        <SlidersHorizontal size={16} aria-hidden />
        <span>{choices.join(' · ') || t('hands.change')}</span>
      </em>
    </button>
  );
}

function AddNodeButton({ style }: { readonly style?: CSSProperties | undefined }) {
  const t = useText();
  const machine = useSessionState(({ roster }) => nextMachineName(roster));
  if (machine === undefined) return null;
  const gesture: Gesture = {
    action: { kind: 'add-machine', machine },
    comment: t('hands.addNode.comment', { machine }),
    trigger: 'click',
  };
  return (
    <GestureButton className={css.addNode} style={style} gesture={gesture} aria-label={t('hands.addNode')}>
      <Plus size={18} aria-hidden />
      <span>{t('hands.addNode')}</span>
    </GestureButton>
  );
}

export function SlotControls({ frame, zoom }: { readonly frame: Frame; readonly zoom: number }) {
  const t = useText();
  const submission = useSubmission();
  const hasSelection = useSessionState(({ selection }) => selection !== null);
  const [hint, addNode] = [SLOTS.hint, SLOTS.addNode].map((id) => placeIn(frame, id));
  /* A form has no slots. */
  if (!placeIn(frame, SLOTS.submit)) return null;
  return (
    <div className={`${css.slots} nopan`} style={{ scale: 1 / zoom }}>
      <div className={css.card} style={placeIn(frame, SLOTS.submit)}>
        <DraftButton submission={submission} />
        <SubmitButton submission={submission} />
      </div>
      {addNode && <AddNodeButton style={addNode} />}
      {hint && !hasSelection && (
        <p className={css.hint} style={hint}>
          <ArrowLeft size={22} aria-hidden />
          {t('hands.hint')}
        </p>
      )}
    </div>
  );
}

export function SubmitBar() {
  const submission = useSubmission();
  // For the banners. A `:has()` on the page would restyle it whenever an element is added anywhere.
  useLayoutEffect(() => {
    document.body.toggleAttribute('data-has-submit-bar', true);
    return () => document.body.removeAttribute('data-has-submit-bar');
  }, []);
  return (
    <div className={css.bar} data-submit-bar>
      <DraftButton submission={submission} />
      <SubmitButton submission={submission} />
      <AddNodeButton />
    </div>
  );
}

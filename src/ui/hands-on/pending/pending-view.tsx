/** Why a Pod is Pending and what would help. From here, the user can also place it by hand. */
import { Hand, Scale } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import { appOf } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { isRejected } from '../../../kube/pods/rejection.ts';
import type { Text } from '../../../protocol/text.ts';
import type { Remedy } from '../../../scheduling/explanation.ts';
import { type Translate, useText } from '../../kit/i18n.ts';
import { SegmentedControl } from '../../kit/tabs.tsx';
import { closeOnCanvas } from '../../session/change-canvas.ts';
import { runGesture } from '../../session/gesture.ts';
import { useSession } from '../../session/hooks.ts';
import { CodeText } from '../../widgets/diagnosis/code-text.tsx';
import { useAppColours } from '../../widgets/objects/app-colour.ts';
import '../../widgets/scheduling/texts.ts';
import { FrameView } from '../../canvas/frame-view.tsx';
import { usePreview } from '../controls/gesture-button.tsx';
import { blockingClaimOf } from '../fit/claim.ts';
import { FitPicture, FitSheet } from '../fit/fit-picture.tsx';
import { blockingSpreadOf, fitPoseOf, type FitOptions, ROWS_MAX } from '../fit/fit-pose.ts';
import { choiceHeadline, pendingHeadline, remedyHeadline } from '../fit/headlines.ts';
import { measureOf } from '../fit/measure.ts';
import { podNameOf } from '../fit/obstacles.ts';
import { isWaiting } from '../../canvas/input/open-menu.ts';
import { BindingResult, FilterList, bindingGesture, filtersWires } from './binding.tsx';
import { DropTargets } from './drop-targets.tsx';
import { Navigation } from './navigation.tsx';
import css from './pending.module.css';
import { PodCard, type Placing } from './pod-card.tsx';
import { Remedies, remedyGesture, remedyWires, slotsOf } from './remedies.tsx';
import { isByHand, useWaitingPod, type WaitingPod } from './use-waiting-pod.ts';

export interface PendingViewProps {
  /** The Pod's object key. */
  readonly pod: string;
  /** It is the last step of a past decision, so it only previews. The value replaces the buttons. */
  readonly whatIf?: ReactNode;
}

function usePlacing(pod: Pod): Placing {
  const session = useSession();
  const [isHeld, setIsHeld] = useState(false);
  const [pointed, point] = useState<string>();
  const hold = (isNowHeld: boolean) => {
    setIsHeld(isNowHeld);
    if (!isNowHeld) point(undefined);
  };
  const drop = (node: string) => {
    hold(false);
    placedByHand.add(`${pod.metadata.uid} ${node}`);
    void runGesture(session, bindingGesture(pod, node));
  };
  usePreview(pointed === undefined || pod.spec.nodeName ? undefined : bindingGesture(pod, pointed));
  return { isHeld, hold, pointed, point, drop };
}

/** The view is closed while the Binding is replayed, so its own state would not do. */
const placedByHand = new Set<string>();

type Phase = 'pending' | 'placing' | 'placed' | 'scheduled';

function phaseOf(pod: Pod, isHeld: boolean): Phase {
  const { nodeName } = pod.spec;
  if (nodeName) return placedByHand.has(`${pod.metadata.uid} ${nodeName}`) ? 'placed' : 'scheduled';
  return isHeld || isByHand(pod) ? 'placing' : 'pending';
}

function headlineOf(phase: Phase, { pod, explanation }: WaitingPod, t: Translate): Text {
  const node = pod.spec.nodeName ?? '';
  if (phase === 'pending') return pendingHeadline(explanation, t);
  if (phase === 'placed') return choiceHeadline(explanation, node);
  if (isRejected(pod))
    return {
      code: 'hands.head.rejected',
      params: { node, pod: appOf(pod).name, reason: pod.status?.reason ?? '' },
    };
  return { code: `hands.head.${phase}`, params: { node, pod: appOf(pod).name } };
}

function notesOf({ pod, explanation }: WaitingPod, headline: Text): readonly Text[] {
  return isByHand(pod) || pod.spec.nodeName ? [] : explanation.notes.filter((note) => note !== headline);
}

interface NodesProps {
  readonly waiting: WaitingPod;
  readonly phase: Phase;
  readonly remedy: Remedy | undefined;
  readonly options: FitOptions;
  readonly placing?: Placing;
  /** Replaces the usual one. */
  readonly headline?: Text | undefined;
}

export function Nodes({ waiting, phase, remedy, options, placing, headline: given }: NodesProps) {
  const t = useText();
  const { playhead } = useSession();
  const headline = given ?? headlineOf(phase, waiting, t);
  const { pod, explanation } = waiting;
  const [form, setForm] = useState<'domains' | 'nodes'>('domains');
  const spreadBy = phase === 'pending' ? blockingSpreadOf(explanation) : undefined;
  // The focus can return to a node after the drop.
  const pointed = phase === 'placing' ? placing?.pointed : undefined;
  const pose = fitPoseOf(remedy?.after ?? explanation, {
    ...options,
    us: playhead.us,
    pointed,
    isOverview: phase === 'pending',
    isRemedy: remedy !== undefined,
    isOwnChoice: phase === 'placed',
    hidesChoice: phase === 'placing',
    bound: pod.spec.nodeName ? pod : undefined,
    spreadBy: form === 'domains' ? spreadBy : undefined,
    claim: phase === 'pending' ? blockingClaimOf(explanation)?.claim : undefined,
  });
  const isGrouped = explanation.nodes.length > ROWS_MAX;
  const slots = slotsOf(waiting.remedies ?? [], explanation);
  return (
    <div className={css.nodes}>
      <div className={css.heading}>
        <header>
          <h2 aria-live="polite">
            <CodeText
              text={remedy ? remedyHeadline(explanation, remedy.after) : headline}
              colourOf={() => options.colour}
            />
          </h2>
          {spreadBy && (
            <SegmentedControl
              small
              label={t('hands.form')}
              options={(['domains', 'nodes'] as const).map((id) => ({ id, label: t(`hands.form.${id}`) }))}
              value={form}
              onChange={setForm}
            />
          )}
        </header>
        {notesOf(waiting, headline).map((note) => (
          <p key={JSON.stringify(note)} className={css.note} style={remedy && { visibility: 'hidden' }}>
            <CodeText text={note} />
          </p>
        ))}
      </div>
      <FitPicture pose={pose}>
        {(frame) => {
          const wires =
            phase === 'pending'
              ? [...slots].flatMap(([one, slot]) =>
                  // A group's row is one of many nodes.
                  one === remedy || !(remedy || isGrouped)
                    ? remedyWires(frame, slot, one, one === remedy)
                    : [],
                )
              : filtersWires(frame, isGrouped ? undefined : pointed);
          return (
            <>
              {wires.length > 0 && (
                <svg {...frame.size} className={css.arrow} aria-hidden>
                  <FrameView frame={{ wires }} />
                </svg>
              )}
              {phase === 'placing' && placing && (
                <DropTargets frame={frame} rows={pose.rows} placing={placing} />
              )}
            </>
          );
        }}
      </FitPicture>
    </div>
  );
}

export function Scheduler({ phase, children }: { readonly phase: Phase; readonly children: ReactNode }) {
  const t = useText();
  const [Icon, name] = phase === 'placing' ? [Hand, t('hands.you')] : [Scale, 'kube-scheduler'];
  return (
    <div className={css.scheduler}>
      <h3>
        <Icon size={20} aria-hidden /> {name}
      </h3>
      {children}
    </div>
  );
}

function Explained({
  waiting,
  colour,
  canAct,
}: {
  readonly waiting: WaitingPod;
  readonly colour: string;
  readonly canAct: boolean;
}) {
  const t = useText();
  const session = useSession();
  const { pod, explanation, remedies } = waiting;
  const placing = usePlacing(pod);
  const phase = phaseOf(pod, placing.isHeld);
  const [pointed, setPointed] = useState<string>();
  const remedy = phase === 'pending' ? remedies?.find(({ id }) => id === pointed) : undefined;
  usePreview(canAct && remedy ? remedyGesture(remedy, t) : undefined);
  const options = { t, colour, trace: session.trace, measure: measureOf(explanation, pod.spec.nodeName) };
  const close = () => closeOnCanvas(session, 'pending');
  const apply = (chosen: Remedy) => {
    close();
    void runGesture(session, remedyGesture(chosen, t));
  };
  const sides: Readonly<Record<Phase, ReactNode>> = {
    pending: remedies && (
      <Remedies
        {...{ remedies, explanation, options }}
        onPoint={setPointed}
        onApply={canAct ? apply : undefined}
      />
    ),
    placing: <FilterList explanation={explanation} node={placing.pointed} colour={colour} />,
    placed: <BindingResult pod={pod} onClose={close} />,
    scheduled: null,
  };
  return (
    <>
      {phase !== 'placed' && (
        <Scheduler phase={phase}>
          <PodCard
            explanation={remedy?.after ?? explanation}
            pod={pod}
            colour={colour}
            placing={canAct && isWaiting(pod) ? placing : undefined}
          />
        </Scheduler>
      )}
      <div
        className={css.inside}
        data-phase={phase}
        data-wide={phase === 'placing' && explanation.nodes.length <= ROWS_MAX}
      >
        <Nodes {...{ waiting, phase, remedy, options, placing }} />
        {sides[phase]}
      </div>
    </>
  );
}

export function PendingView({ pod, whatIf }: PendingViewProps) {
  const t = useText();
  const waiting = useWaitingPod(pod);
  const colours = useAppColours();
  const [name, colour] = [podNameOf(pod), waiting ? colours(appOf(waiting.pod)) : 'var(--t3)'];
  return (
    <FitSheet label={t('hands.title', { name })} className={css.pending} colour={colour}>
      <div className={css.navigation}>{whatIf ?? <Navigation pod={pod} />}</div>
      {waiting ? (
        <Explained key={pod} waiting={waiting} colour={colour} canAct={whatIf === undefined} />
      ) : (
        <div className={css.inside}>
          <h2>{t('hands.noPod', { name })}</h2>
        </div>
      )}
    </FitSheet>
  );
}

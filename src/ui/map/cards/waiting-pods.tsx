import type { Node, NodeProps } from '@xyflow/react';
import { type CSSProperties, memo } from 'react';
import type { PartId } from '../../../protocol/ids.ts';
import { type Translate, useText } from '../../kit/i18n.ts';
import { StatusGlyph } from '../../kit/status-glyph.tsx';
import { useAtPlayhead, useSession, useSessionState } from '../../session/hooks.ts';
import type { ObjectNow } from '../../trace/trace-window.ts';
import type { MapForm } from '../graph/model.ts';
import { pointerHandlers } from '../../scene/cluster/input/pointer-handlers.ts';
import { podView, shortStatus } from '../../scene/cluster/model/pod-view.ts';
import { shortName } from '../../widgets/objects/short-name.ts';
import { unscheduledPods, unscheduledReasons } from '../../scene/cluster/model/unscheduled-pods.ts';
import card from './card.module.css';
import { useIsFoldingSystem, usePodFilter } from '../../scene/cluster/input/use-pods.ts';
import {
  useIsHighlighted,
  useIsCaptionFocus,
  usePartFault,
  useShownPart,
  useCaptionFocus,
} from '../../scene/cluster/input/use-part.ts';
import css from './waiting-pods.module.css';
import { groupBy } from '../../../base/collections/group-by.ts';
import { usePodSubject, useSubjectEnds } from './use-subject.ts';

export type WaitingPodsNode = Node<
  { readonly form: MapForm | 'portrait'; readonly schedulers: readonly PartId[] },
  'waiting'
>;

/** Letters of a name that there is room for. */
const LETTERS_MAX = { story: 16, other: 13 } as const;

/** The name, the status and the padding above the reason, in px. */
const HEAD_HEIGHT = 45;
const LINE_HEIGHT = 16;

const appIdOf = ({ key, object }: ObjectNow): string => podView(key, object, undefined, true).app.id;

/** The unscheduled Pods and the reason. One is named; the others are counted, and a click goes through them. */
export const WaitingPods = memo(function WaitingPods({ data, height = 0 }: NodeProps<WaitingPodsNode>) {
  const isFolding = useIsFoldingSystem();
  // A system Pod appears once the scheduler has found no node for it.
  const all = useAtPlayhead(unscheduledPods).filter(
    ({ key, object }) =>
      !isFolding || !podView(key, object, undefined, true).isSystem || unscheduledReasons(object).length > 0,
  );
  const filter = usePodFilter();
  const pods = all.filter((pod) => filter(podView(pod.key, pod.object, undefined, true), pod.object));
  const chosen = useSessionState((state) => state.selection?.id ?? '');
  const spokenOf = useCaptionFocus(pods.map((pod) => pod.key));
  const subjects = useSubjectEnds();
  const wanted = pods.filter(({ key }) => subjects.includes(key));
  const first = [chosen, spokenOf].flatMap((id) => pods.filter(({ key }) => key === id))[0] ?? pods[0];
  if (first === undefined) return null;
  // Every subject is named; replicas of one app share a chip.
  const groups = wanted.length === 0 ? [[first]] : [...groupBy(wanted, appIdOf).values()];
  const others = pods.filter((pod) => !groups.flat().includes(pod));
  const lines = Math.max(
    1,
    Math.floor((height - HEAD_HEIGHT - (pods.length > 1 ? LINE_HEIGHT : 0)) / LINE_HEIGHT),
  );
  return (
    <div
      className={css.waiting}
      data-form={data.form === 'story' || data.form === 'portrait' ? data.form : 'other'}
      style={{ '--lines': lines } as CSSProperties}
    >
      {groups.map(
        ([pod, ...alike]) =>
          pod && (
            <Waiting
              key={pod.key}
              pod={pod}
              alike={alike}
              hasReason={groups.length === 1}
              form={data.form}
              schedulers={data.schedulers}
            />
          ),
      )}
      {others.length > 0 && <Others others={others} shown={first} />}
    </div>
  );
});

interface WaitingProps {
  readonly pod: ObjectNow;
  /** Other Pods of its app that share the chip. */
  readonly alike: readonly ObjectNow[];
  readonly hasReason: boolean;
  readonly form: MapForm | 'portrait';
  readonly schedulers: readonly PartId[];
}

function Waiting({ pod, alike, hasReason, form, schedulers }: WaitingProps) {
  const t = useText();
  const session = useSession();
  const selected = useSessionState((state) => state.selection?.id === pod.key);
  const lit = useIsHighlighted([pod.key]);
  const spokenOf = useIsCaptionFocus([pod.key]);
  const fault = usePartFault(useShownPart(schedulers));
  const subject = usePodSubject([pod, ...alike].map(({ key }) => key));
  const { name, word, status, app } = podView(pod.key, pod.object, undefined, true);
  const idle = fault === null || fault === 'slow' ? '' : t(`canvas.fault.${fault}`);
  const why = reasonOf(t, pod.object, idle);
  const names = [css.pod, selected ? card.selected : '', lit ? card.lit : '', spokenOf ? card.spokenOf : ''];
  const full = t('canvas.label.waiting', { name, status: word, why });
  const letters = form === 'story' ? LETTERS_MAX.story : LETTERS_MAX.other;
  return (
    <button
      type="button"
      tabIndex={-1}
      className={names.filter(Boolean).join(' ')}
      aria-label={full}
      aria-pressed={selected}
      aria-current={spokenOf ? 'step' : undefined}
      title={full}
      data-focus={pod.key}
      data-pod={name}
      data-subject={subject}
      {...pointerHandlers(session, { kind: 'pod', id: pod.key }, null)}
    >
      <strong>{alike.length > 0 ? `${app.name} ×${alike.length + 1}` : shortName(name, letters)}</strong>
      <StatusGlyph
        status={status}
        word={form === 'story' ? word : shortStatus(word)}
        tiny={form !== 'story'}
        size={form === 'story' ? 18 : 13}
      />
      {hasReason && <span className={css.why}>{why}</span>}
    </button>
  );
}

/** In the scheduler's words; where it has said nothing yet, that it has not, or that it cannot. */
function reasonOf(t: Translate, object: unknown, schedulerIs: string): string {
  const reasons = unscheduledReasons(object).map((reason) => t.say(reason));
  if (reasons.length > 0) return reasons.join(t('canvas.waiting.and'));
  return schedulerIs === ''
    ? t('canvas.waiting.scheduler')
    : t('canvas.waiting.schedulerIs', { word: schedulerIs });
}

interface OthersProps {
  readonly others: readonly ObjectNow[];
  readonly shown: ObjectNow;
}

function Others({ others, shown }: OthersProps) {
  const t = useText();
  const session = useSession();
  const next = others.find(({ key }) => key > shown.key) ?? others[0] ?? shown;
  const label = t('canvas.waiting.others', { n: others.length });
  return (
    <button
      type="button"
      tabIndex={-1}
      className={css.others}
      aria-label={label}
      title={label}
      data-focus="waiting:others"
      onClick={(event) => {
        event.stopPropagation();
        session.select({ kind: 'pod', id: next.key });
      }}
    >
      +{others.length}
    </button>
  );
}

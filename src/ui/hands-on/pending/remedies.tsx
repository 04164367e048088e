/** The tested remedies. Pointing at one shows the cluster with it. */
import { CircleCheck, FlaskConical } from 'lucide-react';
import type { CSSProperties } from 'react';
import { keyOf } from '../../../kube/json/value.ts';
import type { Remedy, Explanation, SpreadCounts } from '../../../scheduling/explanation.ts';
import { isControlPlane } from '../../../scheduling/nodes.ts';
import { type Box, row } from '../../diagram/box.ts';
import type { Frame, Wire } from '../../diagram/frame.ts';
import { centreOf, clamp, point, rightOf } from '../../diagram/geometry.ts';
import { useText, type Translate } from '../../kit/i18n.ts';
import { closeOnCanvas } from '../../session/change-canvas.ts';
import { useSession } from '../../session/hooks.ts';
import type { Gesture } from '../../session/state.ts';
import { CodeText } from '../../widgets/diagnosis/code-text.tsx';
import { openDiagnosis } from '../../widgets/diagnosis/open-diagnosis.ts';
import { useDiagnosisOf } from '../../widgets/diagnosis/use-diagnosis.ts';
import { MEDIUM, QUIET, SMALL, TONES } from '../../shapes/basics.ts';
import { markBox } from '../../shapes/nodes/marks.ts';
import { trackBox } from '../../shapes/nodes/track.ts';
import { BoxView } from '../controls/box-view.tsx';
import controls from '../controls/controls.module.css';
import { pointingHandlers } from '../controls/gesture-button.tsx';
import { blockingClaimOf } from '../fit/claim.ts';
import { verdictsId } from '../fit/fit-frame.ts';
import { LINK_LANE } from '../fit/fit-picture.tsx';
import { smallDomainsBox } from '../fit/domains.ts';
import { blockingSpreadOf, type FitOptions, fitPoseOf, ROWS_MAX, trialOf } from '../fit/fit-pose.ts';
import css from './pending.module.css';
import { elide } from '../../diagram/measure-text.ts';
import { possibleNodesOf } from '../../../scheduling/groups.ts';

export const remedyGesture = ({ shortAction: action, changes }: Remedy, t: Translate): Gesture => ({
  action,
  trigger: 'click',
  ...(action.kind === 'kubectl' && action.files && { hint: changes.map(({ field }) => field).join(', ') }),
  ...(action.kind === 'add-machine' && {
    comment: t('hands.addNode.comment', { machine: action.machine }),
  }),
});

const PICTURE = { width: 226, height: 34 } as const;
const SLOT_COUNT = 3;

/** The slot of each remedy, from the top. Where the nodes have as many rows, it is beside its destination. */
export function slotsOf(remedies: readonly Remedy[], explanation: Explanation): ReadonlyMap<Remedy, number> {
  const { nodes } = explanation;
  // A control plane node may have the first row, but is never the first suggestion.
  if (
    nodes.length > SLOT_COUNT ||
    blockingSpreadOf(explanation) ||
    blockingClaimOf(explanation) ||
    nodes.some(({ node }) => isControlPlane(node))
  )
    return new Map(remedies.map((remedy, i) => [remedy, i]));
  const rowOf = ({ after }: Remedy) => {
    const i = nodes.findIndex(({ name }) => after.best.includes(name));
    return i < 0 ? SLOT_COUNT : i;
  };
  let slot = -1;
  return new Map(
    remedies
      .toSorted((a, b) => rowOf(a) - rowOf(b))
      .map((remedy, i) => {
        slot = clamp(rowOf(remedy), slot + 1, SLOT_COUNT - remedies.length + i);
        return [remedy, slot];
      }),
  );
}

/** From the middle of a slot to its remedy's destination. Pointed at, it goes on to that node's verdict. */
export function remedyWires(
  { size, items }: Frame,
  slot: number,
  { id, after }: Remedy,
  isPointed: boolean,
): readonly Wire[] {
  const verdict = items.find((item) => after.best.some((node) => item.id === verdictsId(node)))?.rect;
  if (verdict === undefined) return [];
  const isArrow = isPointed && size.width - rightOf(verdict) >= 30;
  const end = point(isArrow ? rightOf(verdict) + 12 : size.width + 5, centreOf(verdict).y);
  const y =
    Math.floor((end.y / size.height) * SLOT_COUNT) === slot
      ? end.y
      : ((slot + 0.5) / SLOT_COUNT) * size.height;
  const points = [
    point(size.width + LINK_LANE, y),
    point(size.width + 14, y),
    point(size.width + 14, end.y),
    end,
  ];
  return [
    {
      id,
      points,
      colour: isPointed ? TONES.good : QUIET,
      width: isPointed ? 2.5 : 1.5,
      ...(isArrow ? { evidence: trialOf(after.pod, true) } : { junction: end }),
    },
  ];
}

/** The diagnosis follows what the scheduler's filters cannot, such as a claim to its StorageClass. */
function NoRemedy({ pod }: { readonly pod: string }) {
  const t = useText();
  const session = useSession();
  const [chain] = useDiagnosisOf(pod);
  const diagnose = () => {
    closeOnCanvas(session, 'pending');
    openDiagnosis(session, pod);
  };
  return (
    <div className={css.panel}>
      <b>{t('hands.remedies.none')}</b>
      {chain && (
        <p>
          <CodeText text={chain.rootCause.text} />
        </p>
      )}
      <button type="button" className={controls.plain} onClick={diagnose}>
        {t('shell.diagnose')}
      </button>
    </div>
  );
}

function destinationBox(
  { after, changes }: Remedy,
  spread: SpreadCounts | undefined,
  options: FitOptions,
): Box {
  if (spread) return smallDomainsBox(spread, after, options.colour, PICTURE);
  const claim = changes.some(({ kind }) => kind === 'create-claim') && options.claim;
  if (claim) return row({}, markBox({ kind: 'volume', text: claim, state: 'preview' }, 18, PICTURE.width));
  const shown = fitPoseOf(after, options).rows.find(({ name }) => after.best.includes(name));
  const ticket = shown?.ticket && markBox(shown.ticket, SMALL.label, 70);
  return row(
    { gap: 4 },
    shown &&
      trackBox(
        shown.name,
        shown.track,
        { ...PICTURE, width: PICTURE.width - (ticket ? ticket.width + 4 : 0) },
        MEDIUM,
        0,
      ),
    ticket,
  );
}

interface RemediesProps {
  readonly remedies: readonly Remedy[];
  readonly explanation: Explanation;
  readonly options: FitOptions;
  readonly onPoint: (id: string | undefined) => void;
  /** Without it, the remedies can only be previewed. */
  readonly onApply: ((remedy: Remedy) => void) | undefined;
  /** The button's label, if it does something else than apply. */
  readonly labelOf?: (remedy: Remedy) => string;
}

export function Remedies({ remedies, explanation, options, onPoint, onApply, labelOf }: RemediesProps) {
  const t = useText();
  const spread = explanation.spread.find(({ topologyKey }) => topologyKey === blockingSpreadOf(explanation));
  return (
    <div className={css.side}>
      <h3>
        <FlaskConical size={18} aria-hidden /> {t('hands.remedies')}
      </h3>
      <div className={css.remedies}>
        {remedies.length === 0 && <NoRemedy pod={`pods/${keyOf(explanation.pod)}`} />}
        {[...slotsOf(remedies, explanation)].map(([remedy, slot]) => {
          const { id, changes, sideEffect, after } = remedy;
          const n = (after.nodes.length > ROWS_MAX ? possibleNodesOf(after) : after.best).length;
          const title = changes.map((change) => t.say(change.title).replaceAll('`', '')).join('\n+ ');
          return (
            <div
              key={id}
              role="group"
              aria-label={title}
              className={css.remedy}
              style={{ '--slot': slot + 1 } as CSSProperties}
              {...pointingHandlers((isPointed) => onPoint(isPointed ? id : undefined))}
            >
              <div>
                <b>{title}</b>
                <p>
                  <CodeText text={sideEffect} />
                </p>
              </div>
              <BoxView
                box={destinationBox(remedy, spread, {
                  ...options,
                  isRemedy: true,
                  claim: blockingClaimOf(explanation)?.claim,
                })}
              />
              <footer>
                <CircleCheck size={18} aria-hidden />
                {n > 1 ? (
                  t('hands.oneOf', { n })
                ) : (
                  <span title={after.best[0]}>{elide(after.best[0] ?? '', 14)}</span>
                )}
                <button
                  type="button"
                  className={controls.plain}
                  onClick={() => (onApply ? onApply(remedy) : onPoint(id))}
                >
                  {labelOf?.(remedy) ?? t(onApply ? 'hands.apply' : 'hands.preview')}
                </button>
              </footer>
            </div>
          );
        })}
      </div>
    </div>
  );
}

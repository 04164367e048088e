/** A claim that keeps the Pod off every node is drawn once, as the chain from the Pod to its volume. */
import type { TraceWindow } from '../../trace/trace-window.ts';
import { evidenceAt } from '../../trace/evidence-at.ts';
import { absent, type Cited, inferred } from '../../../protocol/evidence.ts';
import type { Explanation, ObstacleOf } from '../../../scheduling/explanation.ts';
import { ofKind } from '../../../scheduling/obstacles.ts';
import { type Box, column, firstFitting, row } from '../../diagram/box.ts';
import { elide } from '../../diagram/measure-text.ts';
import type { Translate } from '../../kit/i18n.ts';
import {
  centred,
  icon,
  LARGE,
  MEDIUM,
  paragraph,
  QUIET,
  type Scale,
  SMALL,
  surface,
  tint,
  TONES,
} from '../../shapes/basics.ts';
import { verdictLine } from '../../shapes/scheduling/candidates.ts';
import { ghostBox } from '../../shapes/nodes/track.ts';
import { diskBox } from '../../shapes/pods/volume.ts';
import { recordPaint, recordTitle } from '../../shapes/things/record.ts';

export interface ClaimView extends Cited {
  readonly name: string;
  /** `new`: a remedy would create it. */
  readonly state: 'missing' | 'unusable' | 'new';
  readonly verdict: string;
  /** In kube-scheduler's words. */
  readonly reason: string;
}

/** A Filter's reason is about a node, even if every node has it. */
export function blockingClaimOf({ nodes }: Explanation): ObstacleOf<'volume'> | undefined {
  return nodes[0] && ofKind('volume', nodes[0]).find(({ isPreFilter }) => isPreFilter);
}

export function claimViewOf(
  name: string,
  explanation: Explanation,
  { t, trace, us }: { readonly t: Translate; readonly trace: TraceWindow; readonly us: number },
): ClaimView {
  const reason = blockingClaimOf(explanation)?.reason;
  const key = `persistentvolumeclaims/${explanation.pod.metadata.namespace}/${name}`;
  const state = reason === undefined ? 'new' : trace.objectAt(key, us) ? 'unusable' : 'missing';
  const found = state === 'unusable' ? evidenceAt(trace, key, us) : absent(key);
  const evidence = state === 'new' ? inferred('supposed') : found;
  return {
    name,
    state,
    evidence,
    reason: reason ?? t('hands.claim.new.why'),
    verdict: t(`hands.claim.${state}`),
  };
}

function chainBox(
  { name, state, evidence }: ClaimView,
  pod: { readonly name: string; readonly colour: string },
  scale: Scale,
): Box {
  const colour = state === 'new' ? pod.colour : TONES.bad;
  const link = (isBroken: boolean) =>
    icon(isBroken ? 'cross' : 'plain', scale.subject * 1.2, isBroken ? TONES.bad : QUIET);
  return row(
    { gap: scale.gap },
    ghostBox(
      'claim:pod',
      pod.name,
      pod.colour,
      { width: scale.subject * 4.8, height: scale.subject * 2.6 },
      scale,
    ),
    link(state === 'missing'),
    column(
      {
        id: 'claim:record',
        evidence,
        padding: scale.padding,
        paint: {
          ...recordPaint({ colour, state: state === 'missing' ? state : 'stored' }),
          isDashed: state !== 'unusable',
        },
      },
      recordTitle({ kind: 'PVC', name: elide(name, scale === SMALL ? 12 : 16), colour }, scale),
    ),
    link(state === 'unusable'),
    diskBox(
      {
        id: 'claim:volume',
        name: 'PV',
        note: '',
        colour: state === 'new' ? pod.colour : QUIET,
        target: undefined,
        isSubject: false,
        pods: [],
      },
      { ...scale, subject: scale.label },
    ),
  );
}

export function claimBox(view: ClaimView, pod: Parameters<typeof chainBox>[1], width: number): Box {
  const tone = view.state === 'new' ? 'good' : 'bad';
  const inner = width - 24;
  const isBeside = width >= 640;
  const chain = firstFitting([LARGE, MEDIUM, SMALL], { width: isBeside ? inner - 250 : inner }, (scale) =>
    chainBox(view, pod, scale),
  );
  const room = isBeside ? inner - chain.width - 28 : inner;
  return (isBeside ? row : centred)(
    {
      id: 'claim',
      width,
      gap: isBeside ? 28 : 6,
      padding: 12,
      paint: surface(tint(TONES[tone], 0.04), { stroke: TONES[tone], strokeWidth: 2, radius: 13 }),
    },
    chain,
    column(
      { gap: 2 },
      verdictLine({ text: view.verdict, tone }, LARGE.subject, room),
      paragraph(view.reason, MEDIUM.label, room, 'var(--t2)'),
    ),
  );
}

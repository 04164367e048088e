/** The user as the scheduler: what the filters say about a node, the Binding, and the kubelet's answer. */
import { CircleCheck, CircleX, Hand, HeartPulse, Undo2 } from 'lucide-react';
import { printYaml } from '../../../kube/printers/yaml-json.ts';
import { appOf } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Explanation, Obstacle } from '../../../scheduling/explanation.ts';
import { type Box, row } from '../../diagram/box.ts';
import type { Frame, Wire } from '../../diagram/frame.ts';
import { point, rightOf } from '../../diagram/geometry.ts';
import { useText } from '../../kit/i18n.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import type { Gesture } from '../../session/state.ts';
import { type AppColours, useAppColours } from '../../widgets/objects/app-colour.ts';
import { INK, LARGE, TONES, surface } from '../../shapes/basics.ts';
import { barrierPaint, markBox } from '../../shapes/nodes/marks.ts';
import { OVERFLOW_SURFACE, ghostBox } from '../../shapes/nodes/track.ts';
import { nodeId } from '../../shapes/things/node.ts';
import { BoxView } from '../controls/box-view.tsx';
import controls from '../controls/controls.module.css';
import { commandGesture } from '../controls/gesture-button.tsx';
import { admissionOf } from '../fit/binding-path.ts';
import { LINK_LANE } from '../fit/fit-picture.tsx';
import { verdictOf } from '../fit/obstacles.ts';
import { repellerBox } from './pod-card.tsx';
import css from './pending.module.css';

const BIND = 'kubectl create -f binding.yaml';

export function bindingGesture({ metadata: { name, namespace } }: Pod, node: string): Gesture {
  const binding = {
    apiVersion: 'v1',
    kind: 'Binding',
    metadata: { name, namespace },
    target: { apiVersion: 'v1', kind: 'Node', name: node },
  };
  return commandGesture(
    BIND,
    { trigger: 'drop', hint: `kind: Binding, target: { name: ${node} }` },
    { 'binding.yaml': printYaml(binding) },
  );
}

/** The obstacle as its node's track shows it. */
function evidenceBox(
  obstacle: Obstacle,
  explanation: Explanation,
  colour: string,
  colours: AppColours,
): Box | undefined {
  const { kind } = obstacle;
  const { name } = appOf(explanation.pod);
  const ghost = ghostBox('pod', name, colour, { width: 88, height: 42 }, LARGE);
  if (kind === 'resource')
    return row(
      {},
      ghost,
      row({ width: 3, height: 56, paint: surface(TONES.bad) }),
      row({ width: 44, height: 42, paint: OVERFLOW_SURFACE }),
    );
  if (kind === 'cordon') return row({}, row({ width: 70, height: 42, paint: barrierPaint('rope') }), ghost);
  const repeller = kind === 'anti-affinity' && repellerBox(obstacle.pods, explanation, colours, 42);
  return repeller ? row({ gap: 6 }, repeller, ghost) : undefined;
}

/** From the node under the Pod to the list of its filters. */
export function filtersWires({ size, items }: Frame, node: string | undefined): readonly Wire[] {
  const card = items.find(({ id }) => id === nodeId(node ?? ''))?.rect;
  if (card === undefined) return [];
  const points = [point(rightOf(card), card.y + 22), point(size.width + LINK_LANE, card.y + 22)];
  return [{ id: 'filters', points, colour: INK, width: 2.5 }];
}

export function FilterList({
  explanation,
  node,
  colour,
}: {
  readonly colour: string;
  readonly explanation: Explanation;
  readonly node: string | undefined;
}) {
  const t = useText();
  const colours = useAppColours();
  const obstacles = explanation.nodes.find(({ name }) => name === node)?.obstacles;
  if (obstacles === undefined || node === undefined)
    return (
      <div className={css.panel} aria-live="polite">
        <h3>
          <Hand size={20} aria-hidden /> {t('hands.drag.title')}
        </h3>
        <p>{t('hands.drag.how')}</p>
        <p>{t('hands.drag.keys')}</p>
      </div>
    );
  const n = new Set(obstacles.map(({ plugin }) => plugin)).size;
  const prospect =
    n === 0 ? 'fits' : obstacles.some(({ isRechecked }) => isRechecked) ? 'rechecked' : 'unchecked';
  return (
    <div className={css.panel} aria-live="polite">
      <h3>{t(n === 0 ? 'hands.filters.pass' : 'hands.filters.refuse', { n, node })}</h3>
      {obstacles.map((obstacle) => {
        const { text, detail, mark } = verdictOf(obstacle, explanation, t);
        const evidence = mark ? markBox(mark, 18, 210) : evidenceBox(obstacle, explanation, colour, colours);
        return (
          <div key={text + detail} className={css.filter}>
            <div>
              <b data-tone="bad">
                <CircleX size={18} aria-hidden /> {text}
              </b>
              <code>{obstacle.plugin}</code>
              {mark?.kind !== 'label' && <p>{detail}</p>}
            </div>
            {evidence && <BoxView box={evidence} />}
          </div>
        );
      })}
      <b data-tone="good">
        <CircleCheck size={18} aria-hidden /> {t(n === 0 ? 'scene.fits' : 'hands.filters.others')}
      </b>
      <footer>
        <b>
          <HeartPulse size={18} aria-hidden /> {t(n === 0 ? 'hands.drop' : 'hands.drop.anyway')}
        </b>
        <p>{t(`hands.drop.${prospect}`)}</p>
      </footer>
    </div>
  );
}

export function BindingResult({ pod, onClose }: { readonly pod: Pod; readonly onClose: () => void }) {
  const t = useText();
  const session = useSession();
  const isLatest = useSessionState(({ branches, branch }) => {
    const action = branches.find(({ id }) => id === branch)?.journal.at(-1)?.action;
    return action?.kind === 'kubectl' && action.line === BIND;
  });
  const answer = admissionOf(pod);
  return (
    <div className={css.result} aria-live="polite" data-answer={answer}>
      <HeartPulse aria-hidden />
      <div>
        <h3 title={pod.status?.message}>
          {t(`hands.kubelet.${answer}`, { reason: pod.status?.reason ?? '' })}
        </h3>
        <p>{t(`hands.kubelet.${answer}.why`)}</p>
      </div>
      {isLatest && (
        <button type="button" className={controls.plain} onClick={() => session.undo()}>
          <Undo2 size={18} aria-hidden /> {t('hands.tryAgain')}
        </button>
      )}
      <button type="button" className={controls.primary} onClick={onClose}>
        {t('hands.done')}
      </button>
    </div>
  );
}

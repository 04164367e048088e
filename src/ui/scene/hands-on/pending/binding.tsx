/** The user as the scheduler: what the filters say about a node, the Binding, and the kubelet's answer. */
import { CircleCheck, CircleX, Hand, HeartPulse, Route, Terminal, Undo2 } from 'lucide-react';
import { printedPodStatus } from '../../../../kube/pods/pod-status.ts';
import { printYaml } from '../../../../kube/printers/yaml-json.ts';
import { appOf } from '../../../../kube/relations/app.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Explanation, Obstacle } from '../../../../scheduling/explanation.ts';
import { type Box, row } from '../../../diagram/box.ts';
import { useText } from '../../../kit/i18n.ts';
import { useSession, useSessionState } from '../../../session/hooks.ts';
import type { Gesture } from '../../../session/state.ts';
import { MEDIUM, TONES, surface, QUIET } from '../../stage/shapes/basics.ts';
import { barrierPaint, markBox } from '../../stage/shapes/marks.ts';
import { OVERFLOW_SURFACE, ghostBox, blankBlock, trackBlockBox } from '../../stage/shapes/track.ts';
import { isRejected } from '../../stage/story/effect.ts';
import { BoxView } from '../controls/box-view.tsx';
import controls from '../controls/controls.module.css';
import { commandGesture } from '../controls/gesture-button.tsx';
import { verdictOf, podNamesOf } from '../fit/obstacles.ts';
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
function evidenceBox(obstacle: Obstacle, explanation: Explanation, colour: string): Box | undefined {
  const { kind } = obstacle;
  const { name } = appOf(explanation.pod);
  const ghost = ghostBox('pod', name, colour, { width: 84, height: 34 }, MEDIUM);
  if (kind === 'resource')
    return row(
      {},
      ghost,
      row({ width: 3, height: 46, paint: surface(TONES.bad) }),
      row({ width: 40, height: 34, paint: OVERFLOW_SURFACE }),
    );
  if (kind === 'cordon') return row({}, row({ width: 70, height: 34, paint: barrierPaint('rope') }), ghost);
  return kind === 'anti-affinity'
    ? row(
        { gap: 6 },
        trackBlockBox(
          { ...blankBlock('other', 0, QUIET), name: podNamesOf(obstacle.pods, explanation) },
          { width: 72, height: 34 },
          MEDIUM,
        ),
        row({ width: 20, height: 30, paint: { kind: 'barrier', shape: 'waves', colour: TONES.bad } }),
        ghost,
      )
    : undefined;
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
        const evidence = mark ? markBox(mark, 15, 180) : evidenceBox(obstacle, explanation, colour);
        return (
          <div key={text + detail} className={css.filter}>
            <div>
              <b data-tone="bad">
                <CircleX size={18} aria-hidden /> {text}
              </b>
              <code>{obstacle.plugin}</code>
              {!mark && <p>{detail}</p>}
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
  const { message, startTime } = pod.status ?? {};
  const isLatest = useSessionState(({ branches, branch }) => {
    const action = branches.find(({ id }) => id === branch)?.journal.at(-1)?.action;
    return action?.kind === 'kubectl' && action.line === BIND;
  });
  const answer = isRejected(pod) ? 'rejected' : startTime ? 'admitted' : 'waiting';
  return (
    <div className={css.panel} aria-live="polite">
      <ol className={css.path}>
        <li>
          <Terminal aria-hidden />
          <b>kubectl</b>
          <code>POST Binding</code>
        </li>
        <li>
          <Route aria-hidden />
          <b>kube-apiserver</b>
          <code>nodeName: {pod.spec.nodeName}</code>
        </li>
        <li data-tone={answer === 'rejected' ? 'bad' : 'good'}>
          <HeartPulse aria-hidden />
          <h3>{t(`hands.kubelet.${answer}`)}</h3>
          <code title={message}>{printedPodStatus(pod).status}</code>
        </li>
      </ol>
      <p>{t(`hands.kubelet.${answer}.why`)}</p>
      <span className={css.spacer} />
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

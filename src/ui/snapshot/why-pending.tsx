/** The Playground's Why Pending, with Copy in place of Apply. */
import { Lock } from 'lucide-react';
import { useEffect, useMemo, useState } from 'react';
import { keyOf } from '../../kube/json/value.ts';
import { ageOf } from '../../kube/notation/duration.ts';
import { appOf } from '../../kube/relations/app.ts';
import type { Pod } from '../../kube/types/pod.ts';
import type { Text } from '../../protocol/text.ts';
import { explainPod } from '../../scheduling/explain.ts';
import type { Explanation, Remedy } from '../../scheduling/explanation.ts';
import { type Assessment, assess, commandOf, pendingIn, remediesFor } from '../../snapshot/pending.ts';
import { notesOf } from '../../snapshot/report.ts';
import type { ClusterSnapshot } from '../../snapshot/snapshot.ts';
import { copyToClipboard } from '../kit/copy-button.tsx';
import { useText } from '../kit/i18n.ts';
import { BoxView } from '../hands-on/controls/box-view.tsx';
import { FitSheet } from '../hands-on/fit/fit-picture.tsx';
import { measureOf } from '../hands-on/fit/measure.ts';
import { Nodes, Scheduler } from '../hands-on/pending/pending-view.tsx';
import pendingCss from '../hands-on/pending/pending.module.css';
import { PodCard } from '../hands-on/pending/pod-card.tsx';
import { Remedies } from '../hands-on/pending/remedies.tsx';
import { namedLike } from '../hands-on/pending/use-waiting-pod.ts';
import { findOverlay } from '../session/canvas.ts';
import { openOnCanvas } from '../session/change-canvas.ts';
import { appSheet } from '../shapes/control-plane/etcd.ts';
import { useSession, useSessionState } from '../session/hooks.ts';
import { CodeText } from '../widgets/diagnosis/code-text.tsx';
import { useAppColours } from '../widgets/objects/app-colour.ts';
import { MessageBar } from './message-bar.tsx';
import { SnapshotNotes } from './notes.tsx';
import { chosenShell } from './shell-choice.tsx';
import css from './snapshot.module.css';

interface Props {
  readonly snapshot: ClusterSnapshot;
  readonly pod: Pod;
}

function Gaps({ snapshot }: Pick<Props, 'snapshot'>) {
  return snapshot.gaps.map((gap) => (
    <p key={gap.code}>
      <CodeText text={gap} />
    </p>
  ));
}

function PodList({ snapshot, pod }: Props) {
  const t = useText();
  const session = useSession();
  const colours = useAppColours();
  const { objects, cluster, unixUs } = snapshot;
  return (
    <div className={css.pods}>
      <h3>
        <Lock size={17} aria-hidden /> {t('snapshot.readOnly')}
      </h3>
      <p>
        {t('hands.nodes', { n: objects.list('nodes').length })} ·{' '}
        {t('snapshot.pending', { n: cluster.pending.length })}
      </p>
      {pendingIn(snapshot).map((pods) => {
        const [first] = pods;
        const { namespace, name, creationTimestamp } = first.metadata;
        const isStateful = first.metadata.ownerReferences?.[0]?.kind === 'StatefulSet' && pods.length === 1;
        return (
          <button
            key={keyOf(first)}
            type="button"
            title={keyOf(first)}
            aria-pressed={pods.includes(pod)}
            onClick={() => openOnCanvas(session, { kind: 'pending', pod: `pods/${keyOf(first)}` })}
          >
            <BoxView box={appSheet(colours(appOf(first)), false, 20)} />
            <code>{isStateful ? name : appOf(first).name}</code>
            <b>{pods.length > 1 && `×${pods.length}`}</b>
            <span>{namespace}</span>
            <span>{creationTimestamp && ageOf(creationTimestamp, unixUs)}</span>
          </button>
        );
      })}
      <Gaps snapshot={snapshot} />
    </div>
  );
}

/** The usual headlines would claim that the Pod is about to be bound, or that the cluster has no nodes. */
function headlineOf({ nodes, best, held, pod }: Explanation, { isReliable }: Assessment): Text | undefined {
  const isUnexplained = held === null && !isReliable && (nodes.length === 0 || best.length > 0);
  return isUnexplained ? { code: 'snapshot.head.unknown', params: { pod: appOf(pod).name } } : undefined;
}

/** The search can take a second, so the nodes are drawn first. */
function useRemedies({ snapshot, pod }: Props, isStuck: boolean): readonly Remedy[] | undefined {
  const [remedies, setRemedies] = useState<readonly Remedy[]>();
  useEffect(() => {
    if (!isStuck) return undefined;
    const timer = setTimeout(
      () => setRemedies(remediesFor(snapshot, pod).map((one) => namedLike(pod, one))),
      50,
    );
    return () => clearTimeout(timer);
  }, [snapshot, pod, isStuck]);
  return remedies;
}

function Explained({ snapshot, pod, colour }: Props & { readonly colour: string }) {
  const t = useText();
  const { trace } = useSession();
  const [explanation, assessment] = useMemo(
    () => [explainPod(snapshot.cluster, pod), assess(snapshot, pod)] as const,
    [snapshot, pod],
  );
  const { held, preemption } = explanation;
  const remedies = useRemedies({ snapshot, pod }, held !== null || (assessment.needsRemedy && !preemption));
  const [pointed, setPointed] = useState<string>();
  const [copied, setCopied] = useState<string>();
  const shell = chosenShell.use();
  const remedy = remedies?.find(({ id }) => id === pointed);
  const copyOrPreview = (one: Remedy) => {
    const command = commandOf(one, shell);
    if (command === '') setPointed(one.id);
    else void copyToClipboard(command).then((isDone) => isDone && setCopied(command));
  };
  const labelOf = (one: Remedy) => {
    const command = commandOf(one, shell);
    return t(command === '' ? 'hands.preview' : command === copied ? 'snapshot.copied' : 'snapshot.copy');
  };
  const headline = headlineOf(explanation, assessment);
  const options = {
    t,
    colour,
    trace,
    measure: measureOf(explanation),
    doubt: headline && t('snapshot.noObstacle'),
  };
  const waiting = { pod, remedies, explanation: { ...explanation, notes: notesOf(explanation, assessment) } };
  return (
    <>
      <Scheduler phase="pending">
        <PodCard explanation={remedy?.after ?? explanation} pod={pod} colour={colour} placing={undefined} />
      </Scheduler>
      <div className={pendingCss.inside}>
        <Nodes {...{ waiting, remedy, options }} phase="pending" headline={headline} />
        {headline && snapshot.gaps.length > 0 && (
          <div className={pendingCss.panel}>
            <b>{t('snapshot.gaps')}</b>
            <Gaps snapshot={snapshot} />
          </div>
        )}
        {remedies && (held === null || remedies.length > 0) && (
          <Remedies
            {...{ remedies, explanation, options }}
            onPoint={setPointed}
            labelOf={labelOf}
            onApply={copyOrPreview}
          />
        )}
      </div>
      <MessageBar {...{ assessment, explanation, remedies, remedy }} />
    </>
  );
}

export function WhyPending({ snapshot }: Pick<Props, 'snapshot'>) {
  const t = useText();
  const colours = useAppColours();
  const key = useSessionState(({ canvas }) => findOverlay(canvas, 'pending')?.pod ?? null);
  // The diagnosis button closes Why Pending.
  const [lastKey, setLastKey] = useState(key);
  if (key !== null && key !== lastKey) setLastKey(key);
  const pod = snapshot.objects.get<Pod>(lastKey ?? '') ?? snapshot.cluster.pending[0];
  if (pod === undefined)
    return (
      <div className={css.form}>
        <h2>{t('snapshot.nonePending')}</h2>
        <p>{t('snapshot.nonePending.hint')}</p>
        <SnapshotNotes snapshot={snapshot} />
      </div>
    );
  const colour = colours(appOf(pod));
  return (
    <FitSheet
      label={t('hands.title', { name: pod.metadata.name ?? '' })}
      className={`${pendingCss.pending} ${css.pending}`}
      colour={colour}
    >
      <PodList snapshot={snapshot} pod={pod} />
      <Explained key={keyOf(pod)} {...{ snapshot, pod, colour }} />
    </FitSheet>
  );
}

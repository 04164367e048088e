import { Globe, Power, Scissors, ZoomIn } from 'lucide-react';
import { useCallback } from 'react';
import { type Translate, useText } from '../../../kit/i18n.ts';
import { IconButton } from '../../../kit/button.tsx';
import { PartIcon } from '../../../kit/part-icon.tsx';
import { StatusGlyph } from '../../../kit/status-glyph.tsx';
import { useSession, useSessionState } from '../../../session/hooks.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { useAllClusters } from './use-all-clusters.ts';
import {
  type ClusterView,
  clusterView,
  outageFaultsFor,
  clusterFaultIds,
  type NodeOfCluster,
  type Outage,
  type PodOfCluster,
  type WorldParts,
} from './cluster-view.ts';
import { ClusterName } from './cluster-name.tsx';
import css from './federation.module.css';
import { useSubjects } from '../../../widgets/subjects/use-subjects.ts';
import { subjectEnds } from '../../../widgets/subjects/subject-keys.ts';
import { nameIn } from '../../../../protocol/cluster-id.ts';
import { shortName } from '../../../widgets/objects/short-name.ts';
import { shortStatus } from '../../../scene/cluster/model/pod-view.ts';
import { ControlPlaneParts } from './control-plane-parts.tsx';
import { ObjectChips } from './object-chips.tsx';
import { subjectObjectsOf } from './object-summaries.ts';

const PODS_NAMED_MAX = 3;
const POD_NAME_LETTERS = 9;

/** A member cluster with its control plane, nodes and Pods. A click selects it; Enter or a double click opens it. */
export function ClusterCard({ name, world }: { readonly name: string; readonly world: WorldParts }) {
  const t = useText();
  const session = useSession();
  const isTold = useSessionState((state) => state.cluster === name && state.subjects.length === 0);
  const read = useCallback(
    (trace: TraceWindow, us: number) => clusterView(trace, us, world, name),
    [world, name],
  );
  const view = useAllClusters(read, 'sometimes');
  const lookInto = () => session.lookInto(name);
  return (
    <section
      className={[css.cluster, view.outage === null ? '' : css.lost, isTold ? css.told : ''].join(' ')}
      aria-label={name}
      data-subject={name}
    >
      <header className={css.head}>
        <ClusterName cluster={name} title={name} icon={Globe} />
        <span className={css.end}>
          <ClusterState view={view} />
          <OutageButton outage="cut" view={view} world={world} />
          <OutageButton outage="off" view={view} world={world} />
          <IconButton
            icon={ZoomIn}
            size="small"
            label={t('canvas.clusters.lookInto', { name })}
            keyName="Enter"
            onClick={lookInto}
          />
        </span>
      </header>
      <ControlPlaneParts cluster={name} parts={view.parts} />
      <ObjectChips cluster={name} read={subjectObjectsOf} />
      <div className={css.nodes}>
        {view.nodes.map((node) => (
          <NodeBox key={node.name} cluster={name} node={node} isHeard={view.outage === null} />
        ))}
      </div>
      {view.waiting.length > 0 && <Pods pods={view.waiting} isHeard={view.outage === null} />}
    </section>
  );
}

/** In words how the cluster is, as seen from outside of it. */
function ClusterState({ view }: { readonly view: ClusterView }) {
  const t = useText();
  if (view.outage !== null)
    return <StatusGlyph status="unknown" word={t(`canvas.clusters.${view.outage}Seen`)} tiny />;
  return view.isUp ? (
    <StatusGlyph status="ready" word="Ready" tiny />
  ) : (
    <StatusGlyph status="failed" word={t('canvas.clusters.apiDown')} tiny />
  );
}

interface OutageButtonProps {
  readonly outage: Outage;
  readonly view: ClusterView;
  readonly world: WorldParts;
}

/** Cuts a whole cluster off, or takes its power; once more gives both back. */
function OutageButton({ outage, view, world }: OutageButtonProps) {
  const t = useText();
  const session = useSession();
  const isOn = view.outage === outage;
  const change = () => {
    const heal = clusterFaultIds(session.clusters.trace, session.playhead.us, world, view.name);
    const begin = isOn ? [] : outageFaultsFor(outage, world, view.name);
    // A lost cluster is the business of the one above it.
    session.lookInto(session.state.clusters[0] ?? '', { fromAfar: true });
    void session.actAsIs({ kind: 'faults', begin, heal });
  };
  return (
    <IconButton
      icon={outage === 'cut' ? Scissors : Power}
      size="small"
      label={labelOf(t, outage, isOn, view.name)}
      pressed={isOn}
      onClick={change}
    />
  );
}

const labelOf = (t: Translate, outage: Outage, isOn: boolean, name: string): string =>
  t(isOn ? `canvas.clusters.${outage}.end` : `canvas.clusters.${outage}`, { name });

interface NodeBoxProps {
  readonly cluster: string;
  readonly node: NodeOfCluster;
  readonly isHeard: boolean;
}

function NodeBox({ cluster, node, isHeard }: NodeBoxProps) {
  const t = useText();
  return (
    <section className={css.node} aria-label={node.name} data-subject={nameIn(cluster, `nodes/${node.name}`)}>
      <h4>
        <PartIcon kind="node" size={14} />
        {node.name}
        {!node.isReady && isHeard && (
          <StatusGlyph status="failed" word={t('canvas.clusters.notReady')} tiny />
        )}
      </h4>
      <Pods pods={node.pods} isHeard={isHeard} />
    </section>
  );
}

function Pods({ pods, isHeard }: { readonly pods: readonly PodOfCluster[]; readonly isHeard: boolean }) {
  const t = useText();
  const subjects = subjectEnds(useSubjects());
  // Several running Pods take one line each.
  const isBrief = (word: string) => pods.length > 1 && isHeard && word === 'Running';
  const named = pods.filter(
    ({ key }, i) => pods.length <= PODS_NAMED_MAX || i < PODS_NAMED_MAX - 1 || subjects.includes(key),
  );
  return (
    <ul className={css.pods}>
      {named.map(({ key, name, status, word }) => (
        <li
          key={key}
          className={css.pod}
          title={`${name}: ${word}`}
          data-heard={isHeard}
          data-brief={isBrief(word)}
          data-subject={key}
        >
          <span className={css.podName}>{shortName(name, POD_NAME_LETTERS)}</span>
          <StatusGlyph
            status={status}
            word={isBrief(word) ? null : isHeard ? shortStatus(word) : t('canvas.pod.unheard', { word })}
            tiny
          />
        </li>
      ))}
      {named.length < pods.length && (
        <li className={css.more}>{t('canvas.clusters.morePods', { n: pods.length - named.length })}</li>
      )}
    </ul>
  );
}

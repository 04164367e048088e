import { useMemo } from 'react';
import { isObject, type KubeObject, parseApiVersion } from '../../../../kube/json/value.ts';
import { printerOf } from '../../../../kube/printers/printers.ts';
import { resourceOfKey } from '../../../../kube/relations/object-index.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { useText } from '../../../kit/i18n.ts';
import { useObjects, useSessionState } from '../../../session/hooks.ts';
import { ActionBar } from '../action-bar.tsx';
import { ConditionList } from '../condition-list.tsx';
import { IngressFacts } from '../ingress-facts.tsx';
import css from '../inspector.module.css';
import { logSourcesOf, podsOwnedBy } from '../../../widgets/listings/log-lines.ts';
import { LogView } from '../log-view.tsx';
import { PodFacts } from '../pod-facts.tsx';
import { RelatedObjects } from '../related-objects.tsx';
import { PropertyList, Section } from '../section.tsx';
import { RequestsByNode, RequestsToPod } from '../send-requests.tsx';
import { ServiceFacts } from '../service-facts.tsx';

interface ObjectProps {
  readonly id: string;
  readonly object: KubeObject;
}

/** Kinds whose Pods have logs. */
const OWNERS = /^(deployments|replicasets|statefulsets|daemonsets|jobs)\b/;

/** The Details tab: commands, facts, related objects, logs and conditions. */
export function ObjectDetails({ id, object, exists }: ObjectProps & { readonly exists: boolean }) {
  const t = useText();
  const isPod = id.startsWith('pods/');
  const conditions = isObject(object['status']) ? object['status']['conditions'] : undefined;
  return (
    <>
      <div className={css.facts}>
        {exists && (
          <Section>
            <ActionBar id={id} object={object} />
          </Section>
        )}
        {isPod ? <PodFacts pod={object as Pod} /> : <Summary object={object} />}
        <Network id={id} object={object} />
      </div>
      <div className={css.middle}>
        <RelatedObjects id={id} />
        {(isPod || OWNERS.test(id)) && <Logs id={id} object={object} />}
      </div>
      <div className={css.chain}>
        {Array.isArray(conditions) && conditions.length > 0 && (
          <Section title={t('inspector.conditions')}>
            <ConditionList conditions={conditions} />
          </Section>
        )}
        {isPod && <RequestsToPod id={id} />}
        <Metadata id={id} object={object} />
      </div>
    </>
  );
}

/** How requests reach an object or pass through it. */
function Network({ id, object }: ObjectProps) {
  switch (resourceOfKey(id)) {
    case 'nodes':
      return <RequestsByNode />;
    case 'services':
      return <ServiceFacts id={id} service={object} />;
    case 'ingresses.networking.k8s.io':
      return <IngressFacts id={id} ingress={object} />;
    default:
      return null;
  }
}

/** The logs of a Pod, or of all Pods of a workload in order of time. */
function Logs({ id, object }: ObjectProps) {
  const pods = useObjects('pods/');
  const replicaSets = useObjects('replicasets');
  const isPod = id.startsWith('pods/');
  const sources = useMemo(
    () =>
      (isPod ? [{ key: id, object }] : podsOwnedBy(object, pods, replicaSets)).flatMap((pod) =>
        logSourcesOf(pod.key, pod.object as Pod),
      ),
    [id, isPod, object, pods, replicaSets],
  );
  return <LogView sources={sources} named={!isPod || sources.length > 1} />;
}

/** The columns of `kubectl get -o wide`. */
function Summary({ object }: { readonly object: KubeObject }) {
  const unixUs = useSessionState((state) => state.epochSeconds * 1_000_000 + state.playheadUs);
  const printer = printerOf(parseApiVersion(object.apiVersion).group, object.kind);
  const cells = printer.cells(object, unixUs);
  const rows = printer.columns
    .map(({ name }, i) => ({ name: name.toUpperCase(), value: String(cells[i] ?? '') }))
    .filter(({ name, value }) => name !== 'NAME' && value !== '');
  return (
    <Section>
      <PropertyList rows={rows} />
    </Section>
  );
}

function Metadata({ id, object: { apiVersion, metadata, status } }: ObjectProps) {
  const t = useText();
  const { labels = {}, finalizers = [], resourceVersion, generation } = metadata;
  const lines = (list: readonly string[]) => list.map((line) => <div key={line}>{line}</div>);
  const labelLines = Object.entries(labels).map((label) => label.join('='));
  const observed = isObject(status) ? status['observedGeneration'] : undefined;
  return (
    <Section title={t('object.metadata')}>
      <PropertyList
        rows={[
          ...(labelLines.length > 0 ? [{ name: 'labels', value: lines(labelLines) }] : []),
          ...(finalizers.length > 0 ? [{ name: 'finalizers', value: lines(finalizers) }] : []),
          { name: 'apiVersion', value: apiVersion },
          { name: 'key', value: id },
          { name: 'resourceVersion', value: resourceVersion },
          ...(generation === undefined ? [] : [{ name: 'generation', value: generation }]),
          ...(typeof observed === 'number' ? [{ name: 'observedGeneration', value: observed }] : []),
        ]}
      />
    </Section>
  );
}

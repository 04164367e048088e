import { type ReactNode, useMemo } from 'react';
import { isObject, type KubeObject, parseApiVersion } from '../../../../kube/json/value.ts';
import { printerOf } from '../../../../kube/printers/printers.ts';
import { resourceOfKey } from '../../../../kube/relations/object-index.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { useText } from '../../../kit/i18n.ts';
import { useObjects, usePermits, useSessionState } from '../../../session/hooks.ts';
import { SelectionBar } from '../../faults/selection-bar.tsx';
import { ActionBar } from '../action-bar.tsx';
import { ConditionList } from '../condition-list.tsx';
import { IngressFacts } from '../ingress-facts.tsx';
import { logSourcesOf, podsOwnedBy } from '../../../widgets/listings/log-lines.ts';
import { LogView } from '../log-view.tsx';
import { OpenRows } from '../open-rows.tsx';
import { PodFacts } from '../pod-facts.tsx';
import { RelatedObjects, useRelatedGroups } from '../related-objects.tsx';
import { PropertyList, Section } from '../section.tsx';
import { RequestsByNode, RequestsToPod } from '../send-requests.tsx';
import { ServiceFacts } from '../service-facts.tsx';

interface ObjectProps {
  readonly id: string;
  readonly object: KubeObject;
}

/** Kinds whose Pods have logs. */
const OWNERS = /^(deployments|replicasets|statefulsets|daemonsets|jobs)\b/;

interface ObjectDetailsProps extends ObjectProps {
  readonly exists: boolean;
  /** Its line, unless it has a tab. */
  readonly diagnosis: ReactNode;
}

/** The rows below an object's fields: its status, commands, related objects, traffic and logs. */
export function ObjectDetails({ id, object, exists, diagnosis }: ObjectDetailsProps) {
  const t = useText();
  const canBreak = usePermits('faults');
  const hasRelated = useRelatedGroups(id).length > 0;
  const isPod = id.startsWith('pods/');
  const conditions = isObject(object['status']) ? object['status']['conditions'] : undefined;
  const network = networkOf({ id, object });
  const status = (
    <>
      {diagnosis}
      {isPod ? <PodFacts pod={object as Pod} /> : <Summary object={object} />}
      {Array.isArray(conditions) && conditions.length > 0 && (
        <Section title={t('inspector.conditions')}>
          <ConditionList conditions={conditions} />
        </Section>
      )}
      {isPod && <RequestsToPod id={id} />}
      <Metadata id={id} object={object} />
    </>
  );
  const commands = (
    <>
      <Section>
        <ActionBar id={id} object={object} />
      </Section>
      {canBreak && <SelectionBar isDocked />}
    </>
  );
  return (
    <OpenRows
      rows={[
        {
          id: 'status',
          title: t(isPod ? 'evidence.row.containers' : 'evidence.row.status'),
          content: status,
        },
        (isPod || OWNERS.test(id)) && {
          id: 'logs',
          title: t('inspector.logs'),
          content: <Logs id={id} object={object} />,
          repeatsTitle: true,
        },
        network !== undefined && { id: 'network', title: t('evidence.row.traffic'), content: network },
        hasRelated && {
          id: 'related',
          title: t('object.related'),
          content: <RelatedObjects id={id} />,
          repeatsTitle: true,
        },
        exists && { id: 'commands', title: t('evidence.row.commands'), content: commands },
      ]}
    />
  );
}

/** How requests reach an object or pass through it. */
function networkOf({ id, object }: ObjectProps): ReactNode {
  switch (resourceOfKey(id)) {
    case 'nodes':
      return <RequestsByNode />;
    case 'services':
      return <ServiceFacts id={id} service={object} />;
    case 'ingresses.networking.k8s.io':
      return <IngressFacts id={id} ingress={object} />;
    default:
      return undefined;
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

import { ChevronLeft, ChevronRight } from 'lucide-react';
import { useMemo, useState } from 'react';
import { outputObject, printYaml } from '../../../kube/printers/yaml-json.ts';
import { isObject, type KubeObject } from '../../../kube/json/value.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { ObjectAt } from '../../../protocol/update.ts';
import { IconButton } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { SegmentedControl } from '../../kit/tabs.tsx';
import { formatClock } from '../../kit/template.ts';
import { useObjects, useSession, useSessionState } from '../../session/hooks.ts';
import { DiffBody, PlainBody } from './body-view.tsx';
import { CauseChainView } from './cause-chain-view.tsx';
import { ConditionList } from './condition-list.tsx';
import { diffLines } from '../../widgets/diff/diff-lines.ts';
import css from './inspector.module.css';
import { podsOwnedBy, logSourcesOf } from './log-lines.ts';
import { IngressFacts } from './ingress-facts.tsx';
import { LogView } from './log-view.tsx';
import { ObjectEvents } from './object-events.tsx';
import { type ObjectVersions, objectVersionsAt, findWriteEvent } from './object-history.ts';
import { PodFacts } from './pod-facts.tsx';
import { PropertyList, Section } from './section.tsx';
import { RequestsByNode } from './send-requests.tsx';
import { ServiceFacts } from './service-facts.tsx';

/** An API object as the store holds it at the playhead; when it is gone, its last version. */
export function ObjectView({ id }: { readonly id: string }) {
  const t = useText();
  const session = useSession();
  const us = useSessionState((state) => state.playheadUs);
  const standing = objectVersionsAt(session.trace.objectHistory(id), us);
  const { shown } = standing;
  if (shown === null) return <p className={`${css.note} ${css.facts}`}>{t('inspector.object.unknown')}</p>;
  const write = findWriteEvent(
    session.trace,
    id,
    standing.deletedAtUs >= 0 ? standing.deletedAtUs : shown.atUs,
  );
  return (
    <>
      <div className={css.facts}>
        {id.startsWith('pods/') ? (
          <PodFacts id={id} pod={shown.object as Pod} />
        ) : (
          <ObjectFacts id={id} object={shown.object} />
        )}
        <Network id={id} object={shown.object} />
        {OWNERS.test(id) && <OwnersLogs owner={shown.object as KubeObject} />}
        <Section title={t('inspector.events')}>
          <ObjectEvents id={id} />
        </Section>
      </div>
      <div className={css.middle}>
        <Versions standing={standing} />
      </div>
      <div className={css.chain}>{write !== undefined && <CauseChainView event={write.id} />}</div>
    </>
  );
}

/** How requests come to an object, or by way of it. */
function Network({ id, object }: { readonly id: string; readonly object: unknown }) {
  switch (id.slice(0, id.indexOf('/'))) {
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

/** Kinds whose Pods print. */
const OWNERS = /^(deployments|replicasets|statefulsets|daemonsets|jobs)\b/;

/** What all Pods of a Deployment have printed, by time. */
function OwnersLogs({ owner }: { readonly owner: KubeObject }) {
  const pods = useObjects('pods/');
  const replicaSets = useObjects('replicasets');
  const sources = useMemo(
    () =>
      podsOwnedBy(owner, pods, replicaSets).flatMap(({ key, object }) => logSourcesOf(key, object as Pod)),
    [owner, pods, replicaSets],
  );
  return <LogView sources={sources} named />;
}

function ObjectFacts({ id, object }: { readonly id: string; readonly object: unknown }) {
  const t = useText();
  if (!isObject(object)) return null;
  const metadata = isObject(object['metadata']) ? object['metadata'] : {};
  const status = isObject(object['status']) ? object['status'] : {};
  const text = (value: unknown) => (typeof value === 'string' ? value : '');
  const counts = ['replicas', 'readyReplicas', 'availableReplicas', 'observedGeneration'].filter(
    (name) => typeof status[name] === 'number',
  );
  return (
    <>
      <Section>
        <PropertyList
          rows={[
            { name: 'kind', value: `${text(object['kind'])} ${text(object['apiVersion'])}` },
            { name: 'key', value: id },
            { name: 'resourceVersion', value: text(metadata['resourceVersion']) },
            ...counts.map((name) => ({ name, value: String(status[name]) })),
          ]}
        />
      </Section>
      {Array.isArray(status['conditions']) && status['conditions'].length > 0 && (
        <Section title={t('inspector.conditions')}>
          <ConditionList conditions={status['conditions']} />
        </Section>
      )}
    </>
  );
}

type BodyKind = 'yaml' | 'diff';

/** YAML of the shown version, or what it changed; and the way to the versions before and after. */
function Versions({ standing }: { readonly standing: ObjectVersions }) {
  const t = useText();
  const [view, setView] = useState<BodyKind>('yaml');
  const { shown, before } = standing;
  const shownView = before === null ? 'yaml' : view;
  const text = useMemo(() => yamlOf(shown), [shown]);
  const diff = useMemo(() => (before === null ? [] : diffLines(yamlOf(before), text)), [before, text]);
  const changed = diff.filter((line) => line.sign !== ' ').length;
  const options = [
    { id: 'yaml' as const, label: t('inspector.object.yaml') },
    ...(before === null ? [] : [{ id: 'diff' as const, label: t('inspector.body.diff', { n: changed }) }]),
  ];
  return (
    <Section
      title={t('inspector.object.version', { at: standing.at, of: standing.of })}
      end={
        <SegmentedControl
          small
          label={t('inspector.body')}
          options={options}
          value={shownView}
          onChange={setView}
        />
      }
    >
      <VersionSteps standing={standing} />
      {shownView === 'yaml' ? <PlainBody text={text} /> : <DiffBody lines={diff} />}
    </Section>
  );
}

/** As `kubectl get -o yaml` prints it. */
function yamlOf(version: ObjectAt | null): string {
  return version !== null && isObject(version.object) ? printYaml(outputObject([version.object], false)) : '';
}

function VersionSteps({ standing }: { readonly standing: ObjectVersions }) {
  const t = useText();
  const session = useSession();
  const { shown, before } = standing;
  if (shown === null) return null;
  const to = (us: number) => {
    session.playhead.pause();
    session.playhead.seek(us);
  };
  return (
    <div className={css.line}>
      <IconButton
        size="small"
        icon={ChevronLeft}
        label={t('inspector.object.older')}
        disabled={before === null}
        onClick={() => before !== null && to(before.atUs)}
      />
      <span className={css.aside}>{t('inspector.object.since', { clock: formatClock(shown.atUs) })}</span>
      <NextVersion standing={standing} to={to} />
    </div>
  );
}

function NextVersion({
  standing,
  to,
}: {
  readonly standing: ObjectVersions;
  readonly to: (us: number) => void;
}) {
  const t = useText();
  const session = useSession();
  const key = standing.shown?.key ?? '';
  const next = session.trace.objectHistory(key).find((entry) => entry.atUs > (standing.shown?.atUs ?? 0));
  return (
    <IconButton
      size="small"
      icon={ChevronRight}
      label={t('inspector.object.newer')}
      disabled={next === undefined}
      onClick={() => next !== undefined && to(next.atUs)}
    />
  );
}

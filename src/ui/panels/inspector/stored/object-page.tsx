/** The pages of an API object. */
import { Code, List } from 'lucide-react';
import { type ReactNode, useMemo, useState } from 'react';
import type { KubeObject } from '../../../../kube/json/value.ts';
import { stored } from '../../../../protocol/evidence.ts';
import { useText } from '../../../kit/i18n.ts';
import { formatClock } from '../../../kit/template.ts';
import { useIsPhone } from '../../../kit/use-is-phone.ts';
import { useObjects, useSession, useSessionState } from '../../../session/hooks.ts';
import type { Selection } from '../../../session/state.ts';
import { eventsAbout } from '../../../widgets/listings/events-about.ts';
import { DecisionButton } from '../../../widgets/decision-button.tsx';
import { ActionsMenuButton } from '../action-bar.tsx';
import inspector from '../inspector.module.css';
import { ObjectEvents } from '../object-events.tsx';
import { findWriteEvent } from '../object-history.ts';
import { TracePage } from '../observed/trace-page.tsx';
import { Page, ViewButton } from '../page-parts.tsx';
import { usePanel } from '../panel-context.ts';
import css from '../panel.module.css';
import { RelatedObjects } from '../related-objects.tsx';
import { SourceList } from '../sources/source-list.tsx';
import { FoldedView, VersionChooser } from './folded-view.tsx';
import { FullYaml } from './full-yaml.tsx';
import { ObjectDetails } from './object-details.tsx';
import { ObjectHead } from './object-head.tsx';
import { type ShownVersion, shownVersionOf } from './shown-version.ts';
import { type Version, writeOfVersion } from '../versions/writes.ts';

function useEvents(object: KubeObject) {
  const stored = useObjects('events');
  return useMemo(() => eventsAbout(object, stored), [object, stored]);
}

/** The user's choice among the versions lasts until the selection changes. */
function useChosenVersion(selection: Selection, instant: ShownVersion) {
  const [chosen, setChosen] = useState<{ readonly selection: Selection; readonly version: unknown }>();
  const index =
    chosen?.selection === selection ? instant.versions.findIndex((one) => one === chosen.version) : -1;
  const choose = (next: number) =>
    setChosen(next === instant.index ? undefined : { selection, version: instant.versions[next] });
  return [index < 0 ? instant : { ...instant, index }, choose] as const;
}

interface ObjectPageProps {
  readonly diagnosis: ReactNode;
  /** Without a tab of its own, the diagnosis is a line of the status. */
  readonly hasDiagnosis: boolean;
  readonly hasProblem: boolean;
  readonly notice: ReactNode;
}

interface HeadedProps {
  readonly shown: ShownVersion;
  readonly head: ReactNode;
}

function AbsentPage({ shown, head }: HeadedProps) {
  const t = useText();
  const { trace } = useSession();
  const { id } = usePanel().selection;
  const absent = trace.imported ? 'object.missing' : 'evidence.absent.lead';
  // A misspelled name is easiest to see beside the real ones.
  const others = trace
    .objectsAt(shown.atUs, id.slice(0, id.lastIndexOf('/') + 1))
    .map(({ key, object }) => stored(key, object as KubeObject));
  const related = (
    <div className={inspector.middle}>
      <RelatedObjects id={id} />
    </div>
  );
  return (
    <Page sections={related}>
      {head}
      <p className={css.lead}>
        {t(shown.state === 'forgotten' ? 'evidence.forgotten.all' : absent, {
          key: id,
          clock: formatClock(shown.atUs),
        })}
      </p>
      {shown.state === 'absent' && (
        <SourceList title={t('evidence.absent.others')} sources={others} atUs={shown.atUs} />
      )}
    </Page>
  );
}

/** The messages behind a version, or behind the deletion. */
function WritePage({ shown, head, version }: HeadedProps & { readonly version: Version }) {
  const t = useText();
  const { trace } = useSession();
  const isGone = shown.state === 'deleted' && version === shown.versions.at(-1);
  const write = isGone ? findWriteEvent(trace, version.key, shown.atUs) : writeOfVersion(trace, version);
  if (write !== undefined)
    return <TracePage event={write} name={t('evidence.version', { version: write.resourceVersion })} />;
  return (
    <Page>
      {head}
      <p className={css.lead}>{t('evidence.missing.old')}</p>
    </Page>
  );
}

interface VersionPageProps extends HeadedProps {
  readonly version: Version;
  /** The index of the instant's version. */
  readonly latest: number;
  readonly actions: ReactNode;
  readonly details: ReactNode;
  readonly onChoose: (index: number) => void;
}

function VersionPage({
  shown: { versions, index, state },
  head,
  version,
  latest,
  actions,
  details,
  onChoose,
}: VersionPageProps) {
  const t = useText();
  const { trace } = useSession();
  const { tab } = usePanel();
  const events = useEvents(version.object);
  const isPhone = useIsPhone();
  const buttons = (
    <>
      <ViewButton view="yaml" icon={Code}>
        {t(isPhone ? 'inspector.object.yaml' : 'evidence.yaml.full')}
      </ViewButton>
      <ViewButton view="events" icon={List}>
        {t('object.tab.events')}
        {events.length > 0 && ` (${events.length})`}
      </ViewButton>
      {actions}
    </>
  );
  return (
    <Page buttons={tab === 'evidence' && buttons}>
      {head}
      {tab === 'yaml' && <FullYaml {...{ versions, index, onChoose }} />}
      {tab === 'events' && <ObjectEvents events={events} />}
      {tab === 'evidence' && (
        <>
          {state === 'forgotten' && <p className={css.lead}>{t('evidence.forgotten.lead')}</p>}
          <FoldedView versions={versions.slice(0, index + 1)} version={version} />
          {!trace.imported && <VersionChooser {...{ versions, index, latest, onChoose }} />}
          {details}
        </>
      )}
    </Page>
  );
}

export function ObjectPage({ diagnosis, hasDiagnosis, hasProblem, notice }: ObjectPageProps) {
  const { trace } = useSession();
  const { selection, tab, isReadOnly } = usePanel();
  const { id } = selection;
  const us = useSessionState((state) => state.playheadUs);
  const instant = shownVersionOf(trace, selection, us);
  const [shown, choose] = useChosenVersion(selection, instant);
  const version = shown.versions[shown.index];
  const head = (
    <>
      <ObjectHead shown={shown} isChosen={shown !== instant} hasProblem={hasProblem} />
      {notice}
    </>
  );
  if (tab === 'diagnosis') return <Page sections={diagnosis}>{head}</Page>;
  if (version === undefined) return <AbsentPage {...{ shown, head }} />;
  if (tab === 'trace') return <WritePage {...{ shown, head, version }} />;
  const { object } = version;
  const current = trace.objectAt(id, us)?.object as KubeObject | undefined;
  const exists = current !== undefined && current.metadata.uid === object.metadata.uid;
  const actions = exists && !isReadOnly && (
    <>
      <ActionsMenuButton id={id} object={current} />
      <DecisionButton pod={id} size="medium" />
    </>
  );
  const details = !isReadOnly && (
    <ObjectDetails key={id} {...{ id, object, exists }} diagnosis={!hasDiagnosis && exists && diagnosis} />
  );
  return (
    <VersionPage {...{ shown, head, version, actions, details }} latest={instant.index} onChoose={choose} />
  );
}

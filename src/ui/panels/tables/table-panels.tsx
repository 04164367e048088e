/** The panels that show tables: Resources for any kind, and Events. */
import { useMemo } from 'react';
import { useText } from '../../kit/i18n.ts';
import { useLogs, useObjects, useSession, useSessionState } from '../../session/hooks.ts';
import { FirstPodButton } from '../../widgets/kubectl/first-pod-button.tsx';
import { listedResources } from '../../widgets/listings/listed-resources.ts';
import { ResourcePicker } from './resource-picker.tsx';
import { ResourceTable } from './resource-table.tsx';

function useListedResources() {
  const definitions = useObjects('customresourcedefinitions.apiextensions.k8s.io/');
  return useMemo(() => listedResources(definitions), [definitions]);
}

export function ResourcesTable() {
  const t = useText();
  const session = useSession();
  const listed = useListedResources();
  const name = useSessionState((state) => state.tableResource);
  // A custom resource disappears when the playhead is before its definition.
  const resource = listed.get(name) ?? listed.get('customresourcedefinitions.apiextensions.k8s.io');
  if (resource === undefined) return null;
  const pick = (tableResource: string) => session.set({ tableResource });
  return (
    <ResourceTable
      resource={resource}
      listed={listed}
      label={t('tables.label', { kind: resource.kind })}
      picker={<ResourcePicker listed={listed} value={resource} onChange={pick} />}
      empty={name === 'pods' ? <NoPods /> : undefined}
    />
  );
}

function NoPods() {
  const t = useText();
  // A second command would interrupt the one that may be creating the Pod.
  const isBusy = (useLogs('t1').at(-1)?.stream ?? 'exit') !== 'exit';
  return (
    <>
      <p>{t(isBusy ? 'panels.pods.soon' : 'panels.pods.none')}</p>
      {!isBusy && <FirstPodButton />}
    </>
  );
}

export function EventsTable() {
  const t = useText();
  const listed = useListedResources();
  const resource = listed.get('events');
  if (resource === undefined) return null;
  const empty = (
    <>
      <p>{t('panels.events.none')}</p>
      <FirstPodButton />
    </>
  );
  return <ResourceTable resource={resource} listed={listed} label={t('panels.events')} empty={empty} />;
}

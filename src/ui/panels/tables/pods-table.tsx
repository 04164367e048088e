import { useMemo, useState } from 'react';
import { podView } from '../../map/view/pod-view.ts';
import { useText } from '../../kit/i18n.ts';
import { FirstPodButton } from '../../widgets/kubectl/first-pod-button.tsx';
import { useLogs, useObjects } from '../../session/hooks.ts';
import { FlagToggle, KubeTable } from './kube-table.tsx';
import { NetworkTable } from './network-table.tsx';
import { type TableResource, ResourceSelect } from './resource-select.tsx';
import { useListing } from './use-listing.ts';

/** `kubectl get pods` at the playhead, or of what leads requests to them. */
export function PodsTable() {
  const [resource, setResource] = useState<TableResource>('pods');
  return resource === 'pods' ? (
    <Pods onResource={setResource} />
  ) : (
    <NetworkTable key={resource} resource={resource} onResource={setResource} />
  );
}

function Pods({ onResource }: { readonly onResource: (resource: TableResource) => void }) {
  const t = useText();
  const [wide, setWide] = useState(false);
  const [all, setAll] = useState(false);
  const pods = useObjects(all ? 'pods/' : 'pods/default/');
  const listing = useListing('Pod', pods, wide, all);
  const shapeOf = useMemo(() => {
    const statuses = new Map(
      pods.map(({ key, object }) => [key, podView(key, object, undefined, true).status] as const),
    );
    return (key: string, header: string) => (header === 'STATUS' ? (statuses.get(key) ?? null) : null);
  }, [pods]);
  // Another line in the terminal would interrupt the one that makes the Pod.
  const isOnItsWay = (useLogs('t1').at(-1)?.stream ?? 'exit') !== 'exit';
  const line = `kubectl get pods${all ? ' -A' : ''}${wide ? ' -o wide' : ''}`;
  return (
    <KubeTable
      label={t('panels.pods')}
      line={line}
      listing={listing}
      shapeOf={shapeOf}
      toggles={
        <>
          <ResourceSelect value="pods" onChange={onResource} />
          <FlagToggle flag="-A" label={t('panels.allNamespaces')} on={all} onChange={setAll} />
          <FlagToggle flag="-o wide" label={t('panels.wide')} on={wide} onChange={setWide} />
        </>
      }
      empty={
        <>
          <p>{t(isOnItsWay ? 'panels.pods.soon' : 'panels.pods.none')}</p>
          {!isOnItsWay && <FirstPodButton />}
        </>
      }
    />
  );
}

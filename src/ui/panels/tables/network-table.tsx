import { useState } from 'react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { CommandButton } from '../../widgets/kubectl/command-button.tsx';
import { useObjects, useSession } from '../../session/hooks.ts';
import { SendRequests } from '../inspector/send-requests.tsx';
import { FlagToggle, KubeTable } from './kube-table.tsx';
import { type TableResource, ResourceSelect } from './resource-select.tsx';
import { useListing } from './use-listing.ts';

const KINDS = {
  services: { group: '', kind: 'Service', plural: 'services' },
  endpointslices: {
    group: 'discovery.k8s.io',
    kind: 'EndpointSlice',
    plural: 'endpointslices.discovery.k8s.io',
  },
  ingresses: { group: 'networking.k8s.io', kind: 'Ingress', plural: 'ingresses.networking.k8s.io' },
} as const;

/** An example of what is missing most; the other two are written by the cluster itself. */
const CREATE_INGRESS = 'kubectl create ingress web --rule=web.example/*=web:80';

interface NetworkTableProps {
  readonly resource: keyof typeof KINDS;
  readonly onResource: (resource: TableResource) => void;
}

/** `kubectl get services`, or what else leads requests to Pods, at the playhead. */
export function NetworkTable({ resource, onResource }: NetworkTableProps) {
  const t = useText();
  const session = useSession();
  const [wide, setWide] = useState(false);
  const [all, setAll] = useState(false);
  const { group, kind, plural } = KINDS[resource];
  const objects = useObjects(all ? `${plural}/` : `${plural}/default/`);
  const listing = useListing(kind, objects, wide, all, group);
  return (
    <KubeTable
      label={t('panels.network', { resource })}
      line={`kubectl get ${resource}${all ? ' -A' : ''}${wide ? ' -o wide' : ''}`}
      listing={listing}
      toggles={
        <>
          {resource === 'services' && <SendRequests />}
          <ResourceSelect value={resource} onChange={onResource} />
          <FlagToggle flag="-A" label={t('panels.allNamespaces')} on={all} onChange={setAll} />
          <FlagToggle flag="-o wide" label={t('panels.wide')} on={wide} onChange={setWide} />
        </>
      }
      empty={
        <>
          <p>{t('panels.network.none', { resource })}</p>
          {resource === 'ingresses' ? (
            <>
              <Button onClick={() => void session.kubectl(CREATE_INGRESS)}>
                {t('panels.network.create')}
              </Button>
              <CommandButton commands={[{ line: CREATE_INGRESS }]} />
            </>
          ) : (
            !all && <Button onClick={() => setAll(true)}>{t('panels.allNamespaces')}</Button>
          )}
        </>
      }
    />
  );
}

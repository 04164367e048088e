/** What kube-proxy watches. Models Run in cmd/kube-proxy/app/server.go and NewNodeManager in pkg/proxy/node.go. */
import type { InformerConfig } from '../../client-go/informer.ts';

/** A Service that another proxy looks after. */
const OTHER_PROXY_LABEL = 'service.kubernetes.io/service-proxy-name';
/** Endpoints of a Service without an address: they are for DNS alone. */
const HEADLESS_LABEL = 'service.kubernetes.io/headless';

export const SERVICES: InformerConfig = {
  name: 'services',
  path: '/api/v1/services',
  labelSelector: `!${OTHER_PROXY_LABEL}`,
  fieldSelector: 'spec.clusterIP!=None',
};

export const ENDPOINT_SLICES: InformerConfig = {
  name: 'endpointslices',
  path: '/apis/discovery.k8s.io/v1/endpointslices',
  labelSelector: `!${HEADLESS_LABEL}`,
};

/** Ranges from which Services get their addresses. */
export const SERVICE_CIDRS: InformerConfig = {
  name: 'servicecidrs',
  path: '/apis/networking.k8s.io/v1/servicecidrs',
};

export const ownNode = (nodeName: string): InformerConfig => ({
  name: 'nodes',
  path: '/api/v1/nodes',
  fieldSelector: `metadata.name=${nodeName}`,
});

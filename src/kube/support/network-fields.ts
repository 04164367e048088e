import type { SupportRow } from './support.ts';

/** Services and Ingresses, by schema name. */
export const NETWORK_FIELDS: Readonly<Record<string, SupportRow>> = {
  'core/v1.Service': { modelled: 'spec' },
  'core/v1.ServiceSpec': {
    modelled: `allocateLoadBalancerNodePorts clusterIP clusterIPs externalIPs externalName externalTrafficPolicy
      internalTrafficPolicy ipFamilies ipFamilyPolicy loadBalancerClass loadBalancerIP loadBalancerSourceRanges
      ports publishNotReadyAddresses selector sessionAffinity sessionAffinityConfig trafficDistribution type`,
    noEffect: 'healthCheckNodePort',
  },
  'core/v1.ServicePort': {
    modelled: 'name nodePort port protocol targetPort',
    noEffect: 'appProtocol',
    exceptValues: { protocol: ['SCTP'] },
  },
  'core/v1.SessionAffinityConfig': { modelled: 'clientIP' },
  'core/v1.ClientIPConfig': { modelled: 'timeoutSeconds' },

  'networking/v1.Ingress': { modelled: 'spec' },
  'networking/v1.IngressSpec': { modelled: 'defaultBackend ingressClassName rules tls' },
  'networking/v1.IngressRule': { modelled: 'host http' },
  'networking/v1.HTTPIngressRuleValue': { modelled: 'paths' },
  'networking/v1.HTTPIngressPath': { modelled: 'backend path pathType' },
  'networking/v1.IngressBackend': { modelled: 'service', notModelled: 'resource' },
  'networking/v1.IngressServiceBackend': { modelled: 'name port' },
  'networking/v1.ServiceBackendPort': { modelled: 'name number' },
  'networking/v1.IngressTLS': { modelled: 'hosts secretName' },
  'networking/v1.IngressClass': { modelled: 'spec' },
  'networking/v1.IngressClassSpec': { modelled: 'controller', noEffect: 'parameters' },
};

export const INGRESS_NGINX_PREFIX = 'nginx.ingress.kubernetes.io/';

/** The common annotations. Any other one with the prefix counts as not modelled. */
export const INGRESS_NGINX_ANNOTATIONS: SupportRow = {
  modelled: `app-root backend-protocol canary canary-by-cookie canary-by-header canary-by-header-pattern
    canary-by-header-value canary-weight canary-weight-total force-ssl-redirect preserve-trailing-slash
    proxy-connect-timeout proxy-next-upstream proxy-next-upstream-tries proxy-read-timeout rewrite-target
    service-upstream ssl-redirect upstream-vhost use-regex`,
  noEffect: `client-body-buffer-size http2-push-preload proxy-buffer-size proxy-buffering proxy-buffers-number
    proxy-http-version proxy-max-temp-file-size proxy-request-buffering proxy-send-timeout ssl-ciphers
    ssl-prefer-server-ciphers`,
  notModelled: `affinity affinity-mode auth-realm auth-secret auth-signin auth-tls-secret auth-tls-verify-client
    auth-type auth-url configuration-snippet cors-allow-headers cors-allow-methods cors-allow-origin
    custom-headers custom-http-errors default-backend denylist-source-range enable-access-log enable-cors
    from-to-www-redirect limit-connections limit-rpm limit-rps load-balance mirror-target permanent-redirect
    proxy-body-size server-alias server-snippet session-cookie-max-age session-cookie-name ssl-passthrough
    temporal-redirect upstream-hash-by whitelist-source-range x-forwarded-prefix`,
  exceptValues: { 'backend-protocol': ['GRPC', 'GRPCS', 'FCGI'] },
};

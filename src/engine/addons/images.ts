/** Images of what is installed into clusters: names alone, so that who only needs a name need not load the add-on. */

/** Every node has it from the start, as every node that ever ran a Pod does. */
export const PAUSE_IMAGE = 'registry.k8s.io/pause:3.10';
export const COREDNS_IMAGE = 'registry.k8s.io/coredns/coredns:v1.14.2';
export const ELASTICSEARCH_IMAGE = 'docker.elastic.co/elasticsearch/elasticsearch:9.2.3';
export const PROMETHEUS_OPERATOR_IMAGE = 'quay.io/prometheus-operator/prometheus-operator:v0.87.0';
export const CURL_IMAGE = 'curlimages/curl:8.17.0';
/** Where every node answers for the dashboard. */
export const DASHBOARD_PORT = 30_466;
export const INGRESS_VERSION = '1.15.1';
export const INGRESS_IMAGE = `registry.k8s.io/ingress-nginx/controller:v${INGRESS_VERSION}`;

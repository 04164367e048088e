import type { TextCode } from '../../../kit/i18n.ts';

/** Expressions that show something in any cluster, from the simplest on. */
export const PROMQL_EXAMPLES: readonly { readonly query: string; readonly why: TextCode }[] = [
  { query: 'up', why: 'metrics.example.up' },
  { query: 'sum by (job) (up)', why: 'metrics.example.sum' },
  { query: 'sum by (verb) (rate(apiserver_request_total[1m]))', why: 'metrics.example.rate' },
  { query: 'apiserver_resource_objects{resource=~"pods|nodes|services"}', why: 'metrics.example.objects' },
  { query: 'kubelet_running_pods', why: 'metrics.example.pods' },
  { query: 'topk(5, workqueue_depth)', why: 'metrics.example.queues' },
  { query: 'scrape_duration_seconds', why: 'metrics.example.scrape' },
  { query: 'ALERTS', why: 'metrics.example.alerts' },
];

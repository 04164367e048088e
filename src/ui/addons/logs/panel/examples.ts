import type { TextCode } from '../../../kit/i18n.ts';

/** Queries in KQL that find something in any cluster whose logs are collected, from the simplest on. */
export const KQL_EXAMPLES: readonly { readonly query: string; readonly why: TextCode }[] = [
  { query: 'error', why: 'discover.example.word' },
  { query: 'message: "GET /"', why: 'discover.example.phrase' },
  { query: 'kubernetes.namespace: default', why: 'discover.example.field' },
  { query: 'kubernetes.pod.name: web-*', why: 'discover.example.pattern' },
  { query: 'not kubernetes.namespace: (logging or kube-system)', why: 'discover.example.not' },
  { query: '@timestamp >= now-30s', why: 'discover.example.range' },
];

import { declareForm } from '../../declare.ts';

export const declaration = declareForm({
  name: 'balancer',
  place: 'kube-apiserver',
  summary: "Each client's connection through the load balancer to a replica",
  appliesTo: ['kube-apiserver'],
  alsoDraws: 'An object, Pods',
  options: [],
  keyFor: ({ key }) => /^(?:kubectl|kube-apiserver|load-balancer)/.test(key) && 'kube-apiserver',
});

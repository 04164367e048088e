import { partName, podNameOfProcess } from './captions/caption-names.ts';

const GENERATED_SUFFIX = /(-[bcdf4-9]{6,10})?-[bcdfghjklmnpqrstvwxz2456789]{5}$/;

/** `scheduler`, `kube-proxy (node-1)`, or for a Pod its name without the generated suffix: `coredns`. */
export function clientName(part: string): string {
  const pod = podNameOfProcess(part);
  if (pod !== undefined) return pod.replace(GENERATED_SUFFIX, '');
  return part.startsWith('kube-proxy/') ? `kube-proxy (${part.split('/')[1]})` : partName(part);
}

/** The entry point of this folder, which is loaded lazily. */
export { aptCache, aptGet, aptMark } from './apt.ts';
export { kubeadm, kubelet } from './kubeadm.ts';
export { openssl } from './openssl.ts';

import { expect, test, vi } from 'vitest';
import type { AdmissionReview } from '../../../../kube/types/webhook.ts';
import type { IncomingReview } from '../../../wires/admission.ts';
import { answerReview } from './admission.ts';
import { readFlags } from './flags.ts';
import { readAnnotations } from './table/annotations.ts';
import { cachesOf, ingressOf, NGINX_CLASS } from './testing/cluster.ts';

type Strings = Readonly<Record<string, string>>;

function denialOf(annotations: Strings, config: Strings = {}, args: readonly string[] = []) {
  const respond = vi.fn<(response: { readonly body: AdmissionReview }) => void>();
  const request = { body: { request: { object: ingressOf('web', { annotations }) } } };
  const known = { ...cachesOf([NGINX_CLASS]), config };
  answerReview({ request, respond } as unknown as IncomingReview, known, readFlags(args, '', '').flags);
  expect(respond).toHaveBeenCalledOnce();
  return respond.mock.lastCall?.[0].body.response?.status?.message;
}

test.each([
  ['upstream-vhost', ' $host:80 ', 'a.test,b.test'],
  ['client-body-buffer-size', '16 K', '1Mi'],
  ['http2-push-preload', 'True', 'on'],
  ['ssl-ciphers', 'ALL:!aNULL:@SECLEVEL=2', 'ECDHE-RSA-AES128-GCM-SHA256:ECDHE-RSA-AES256-GCM-SHA384,HIGH'],
])('%s accepts "%s" and denies "%s"', (name, valid, invalid) => {
  expect(denialOf({ [name]: invalid })).toBe(
    `annotation nginx.ingress.kubernetes.io/${name} contains invalid value`,
  );
  expect(denialOf({ [name]: valid })).toBeUndefined();
  expect(denialOf({ [name]: '' })).toBeUndefined();
  expect(denialOf({ [name]: invalid }, {}, ['--enable-annotation-validation=false'])).toBeUndefined();
});

test.each([
  ['backend-protocol', 'TCP'],
  ['rewrite-target', '/$2 '],
  ['canary-by-cookie', 'canary\n'],
  ['proxy-next-upstream', ' error'],
])('%s: %j is admitted, logged and ignored', (name, value) => {
  const read = (annotations: Strings) =>
    readAnnotations(ingressOf('web', { annotations: { canary: 'true', ...annotations } }), {});
  const text = `validation error on ingress default/web: annotation ${name} contains invalid value ${value}`;
  expect(denialOf({ [name]: value })).toBeUndefined();
  expect(read({ [name]: value })).toMatchObject({ ...read({}), complaints: [{ text }] });
});

test('a canary header value may contain spaces', () => {
  const annotations = { canary: 'true', 'canary-by-header-value': 'eu west' };
  expect(readAnnotations(ingressOf('web', { annotations }), {}).canary?.headerValue).toBe('eu west');
});

test.each([
  ['rewrite-target', '/', 'Rewrite'],
  ['canary-by-header', 'Region', 'Canary'],
  ['proxy-next-upstream', 'off', 'Proxy'],
])('%s needs the risk level Medium', (name, value, group) => {
  expect(denialOf({ [name]: value }, { 'annotations-risk-level': 'Low' })).toBe(
    `annotation group ${group} contains risky annotation based on ingress configuration`,
  );
  expect(denialOf({ [name]: value }, { 'annotations-risk-level': 'Medium' })).toBeUndefined();
});

import { beforeAll, expect, test } from 'vitest';
import { textOfBase64 } from '../../base/encoding/base64.ts';
import { parseCertificate } from '../../kube/api/x509.ts';
import type { Secret } from '../../kube/types/config.ts';
import type { Pod } from '../../kube/types/pod.ts';
import { terminal } from './testing/terminal.ts';

const { type, apply, get } = terminal('nodes-1+single-cp');
let runs = 0;

function certgen(args: string) {
  runs += 1;
  const image = 'registry.k8s.io/ingress-nginx/kube-webhook-certgen:v1.6.9';
  type(`kubectl run run-${runs} --restart=Never --image=${image} -- ${args}`, 6);
  const { status } = get<Pod>(`pod run-${runs}`);
  return {
    code: status?.containerStatuses?.[0]?.state?.terminated?.exitCode,
    log: type(`kubectl logs run-${runs}`),
  };
}

const OWN = '--namespace=default --secret-name=tls';
const result = (code: number, text: string) => ({ code, log: expect.stringContaining(text) });

beforeAll(() => {
  type('kubectl create rolebinding edit --clusterrole=edit --serviceaccount=default:default');
  type('kubectl create clusterrole hooks --verb=get,update --resource=mutatingwebhookconfigurations');
  type('kubectl create clusterrolebinding hooks --clusterrole=hooks --serviceaccount=default:default');
  type('kubectl create secret generic empty');
  certgen(`create ${OWN} --host a.test,10.0.0.1 --cert-name=tls.crt`);
});

test('create writes a certificate for the hosts, and keeps an existing one', () => {
  expect(certgen(`create ${OWN} --host=b.test`)).toEqual(result(0, 'secret already exists'));
  const { data = {} } = get<Secret>('secret tls');
  expect(Object.keys(data)).toEqual(['ca', 'key', 'tls.crt']);
  expect(parseCertificate(textOfBase64(data['tls.crt'] ?? ''))?.altNames).toMatchObject({
    DNS: ['a.test'],
    IP: ['10.0.0.1'],
  });
});

test('patch sets the CA and the failure policy', () => {
  apply(`
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: hook}
webhooks:
- {name: a.b.test, admissionReviewVersions: [v1], sideEffects: None, failurePolicy: Ignore, clientConfig: {url: 'https://a.test'}}`);
  expect(
    certgen(`patch ${OWN} --webhook-name=hook --patch-validating=false --patch-failure-policy=Fail`),
  ).toEqual(result(0, 'Patched hook(s)'));
  expect(get('mutatingwebhookconfiguration hook')['webhooks']).toMatchObject([
    { failurePolicy: 'Fail', clientConfig: { caBundle: get<Secret>('secret tls').data?.['ca'] } },
  ]);
});

test.each([
  ['create --namespace=default', 'required flag(s) "host", "secret-name" not set'],
  [`patch ${OWN} --host=a`, 'unknown flag: --host'],
  [`create ${OWN} --host=a --namespace=kube-system`, 'is forbidden'],
  [`patch ${OWN} --secret-name=none`, "no secret with 'none' in 'default'"],
  [`patch ${OWN} --secret-name=empty`, "did not contain a 'ca' key"],
  [
    `patch ${OWN} --webhook-name=hook --log-format=text`,
    'level=fatal msg="failed getting validating webhook"',
  ],
])('%s fails', (args, text) => expect(certgen(args)).toEqual(result(1, text)));

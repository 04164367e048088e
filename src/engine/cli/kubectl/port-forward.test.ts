import { describe, expect, it } from 'vitest';
import { cluster } from './testing/cluster.ts';

const ON_NODE = `--overrides='{"spec":{"nodeName":"node-1"}}'`;

/** What real kubectl v1.36.3 printed for the same lines before the same objects. */
describe('kubectl port-forward', () => {
  const { type } = cluster();
  type(`kubectl run web --image=nginx:1.27 --port=80 --labels=app=web ${ON_NODE}`);
  type('kubectl run late --image=nginx:1.27');
  type('kubectl expose pod web --port=80 --target-port=http');
  type('kubectl expose pod web --port=53 --protocol=UDP --name=dns');
  type('kubectl expose pod web --port=8080 --target-port=80 --name=good');

  it.each([
    [
      '',
      "error: TYPE/NAME and list of ports are required for port-forward\nSee 'kubectl port-forward -h' for help and examples",
    ],
    ['nosuch 80', 'Error from server (NotFound): pods "nosuch" not found'],
    ['late 80', 'error: unable to forward port because pod is not running. Current status=Pending'],
    ['web http', "error: Pod 'web' does not have a named port 'http'"],
    ['web 8080:', 'error: remote port cannot be empty'],
    ['web 0:0', 'error: remote port must be > 0'],
    [
      'web 99999',
      'error: error parsing local port \'99999\': strconv.ParseUint: parsing "99999": value out of range',
    ],
    ['web 80 --address=1.2.3.400', 'error: 1.2.3.400 is not a valid IP'],
    ['svc/web 81', 'error: Service web does not have a service port 81'],
    ['svc/web 80', "error: Pod 'web' does not have a named port 'http'"],
    ['svc/dns 53', 'error: UDP protocol is not supported for 53'],
    [
      'cm/kube-root-ca.crt 80',
      'error: cannot attach to *v1.ConfigMap: selector for *v1.ConfigMap not implemented',
    ],
  ])('%s', (words, error) => {
    expect(type(`kubectl port-forward ${words}`)).toMatchObject({ out: '', err: error, code: '1' });
  });

  it('says that a cluster without a Pod network cannot forward', () => {
    const { err, requests } = type('kubectl port-forward svc/good :8080');
    expect(requests.at(-1)).toContain('/pods/web/portforward');
    expect(err).toBe(
      'error: error upgrading connection: unable to upgrade connection: the Pod network is not simulated in this cluster',
    );
  });
});

describe('--overrides', () => {
  const { type } = cluster();
  type('kubectl create deployment shop --image=nginx:1.27');
  const expose = (flags: string) =>
    type(`kubectl expose deploy shop --port=80 --dry-run=client -o yaml ${flags}`);

  it.each([
    [`'{"spec":{"type":"NodePort"}}'`, 'type: NodePort'],
    [`'[{"op":"add","path":"/metadata/labels/x","value":"z"}]' --override-type=json`, 'x: z'],
    [`'{"metadata":{"labels":{"x":"z"}}}' --override-type=strategic`, 'app: shop\n    x: z'],
  ])('%s changes what is made', (overrides, line) => {
    expect(expose(`--overrides=${overrides}`).out).toContain(line);
  });

  it.each([
    [`'{x'`, 'error: Invalid JSON Patch'],
    [`'{x' --override-type=strategic`, 'error: invalid JSON document'],
    [`'{}' --override-type=odd`, 'error: invalid override type: odd'],
    [
      `'{}' --override-type=json`,
      'error: json: cannot unmarshal object into Go value of type jsonpatch.Patch',
    ],
    [
      `'[]'`,
      'error: couldn\'t get version/kind; json parse error: json: cannot unmarshal array into Go value of type struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }',
    ],
  ])('%s is refused', (overrides, error) => {
    expect(expose(`--overrides=${overrides}`).err).toBe(error);
  });
});

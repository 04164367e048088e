import { beforeAll, describe, expect, test } from 'vitest';
import type { KubeObject } from '../../../kube/json/value.ts';
import { terminal } from '../../world/testing/terminal.ts';

const CONTROLLERS = 'kube-controller-manager/cp-1';

const version = (name: string, storage: boolean) =>
  `{name: ${name}, served: true, storage: ${storage}, schema: {openAPIV3Schema: {type: object}}}`;
const DEFINITION = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: widgets, singular: widget, kind: Widget}
  versions: [${version('v1', true)}, ${version('v1beta1', false)}]
`;

/** A cluster, and how often its controllers have asked for a path since an event. */
function cluster() {
  const { timeline, ...rest } = terminal();
  const { trace } = timeline.simulator;
  const asked = (path: RegExp, from = 0) =>
    trace
      .events(from)
      .filter((e) => e.kind === 'hop' && e.from === CONTROLLERS && e.role === 'request' && path.test(e.label))
      .length;
  return { ...rest, trace, asked };
}

/** An object in the default namespace; `owner` is a Widget's uid. */
const object = (kind: string, name: string, owner?: string, namespace = 'default') =>
  JSON.stringify({
    apiVersion: kind === 'ConfigMap' ? 'v1' : 'example.com/v1',
    kind,
    metadata: {
      name,
      namespace,
      ...(owner === undefined
        ? {}
        : {
            ownerReferences: [
              // Owners may be named in any version that is served.
              { apiVersion: 'example.com/v1beta1', kind: 'Widget', name: 'boss', uid: owner },
            ],
          }),
    },
  });

test('nobody asks for kinds where there are only built-in ones', () => {
  const { asked, wait, type } = cluster();
  type('kubectl create namespace shop');
  type('kubectl delete namespace shop', 10);
  wait(60);
  expect(type('kubectl get namespace shop')).toContain('not found');
  expect(asked(/^\/apis$/)).toBe(0);
});

describe('a cluster with a custom kind', () => {
  const { trace, type, apply, asked, wait } = cluster();

  beforeAll(() => {
    expect(apply(DEFINITION)).toContain('created');
    wait(31);
    expect(asked(/^\/apis\/example.com\/v1\/widgets\?/)).toBe(1);
  });

  /** What is left of a Widget's Widget and ConfigMap after it was deleted in one of the three ways. */
  const leftAfter = (cascade: string): readonly KubeObject[] => {
    apply(object('Widget', 'boss'));
    const { metadata } = JSON.parse(type('kubectl get widget boss -o json')) as KubeObject;
    apply(object('ConfigMap', 'paper', metadata.uid));
    apply(object('Widget', 'hand', metadata.uid));
    expect(type(`kubectl delete widget boss --cascade=${cascade}`, 4)).toContain('deleted');
    const text = type('kubectl get widgets,configmaps -o json');
    const { items } = JSON.parse(text) as { readonly items: readonly KubeObject[] };
    return items.filter(({ metadata: { name } }) => name !== 'kube-root-ca.crt');
  };

  test('loses what belonged to a custom object, custom or not', () => {
    expect(leftAfter('background')).toEqual([]);
    expect(leftAfter('foreground')).toEqual([]);
  });

  test('keeps it without its owner when it is to be an orphan', () => {
    const left = leftAfter('orphan');
    expect(left.map(({ kind }) => kind)).toEqual(['Widget', 'ConfigMap']);
    expect(left.map(({ metadata }) => metadata.ownerReferences)).toEqual([undefined, undefined]);
  });

  test('counts custom objects for quotas', () => {
    type('kubectl delete widgets --all');
    expect(apply(object('Widget', 'first'))).toContain('created');
    type('kubectl create quota few --hard=count/widgets.example.com=1');
    expect(apply(object('Widget', 'second'))).toContain('exceeded quota: few');
    type('kubectl delete widget first');
    expect(apply(object('Widget', 'second'))).toContain('created');
    expect(type('kubectl get quota few')).toContain('count/widgets.example.com: 1/1');
    type('kubectl delete quota few');
    type('kubectl delete widget second');
  });

  test('loses the custom objects of a namespace with it', () => {
    type('kubectl create namespace shop');
    apply(object('Widget', 'wheel', undefined, 'shop'));
    type('kubectl delete namespace shop', 10);
    expect(type('kubectl get widgets -A')).not.toContain('wheel');
    expect(type('kubectl get namespace shop')).toContain('not found');
  });

  test('is watched no longer when the definition is gone, and asked no more', () => {
    type('kubectl delete crd widgets.example.com', 35);
    wait(35);
    const from = trace.size;
    wait(90);
    expect(asked(/^\/apis$|example/, from)).toBe(0);
  });
});

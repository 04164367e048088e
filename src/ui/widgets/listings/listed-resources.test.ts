import { describe, expect, it } from 'vitest';
import { listingOf } from './kube-rows.ts';
import {
  eventSubject,
  listedResources,
  printerFor,
  searchResources,
  tableScope,
} from './listed-resources.ts';

function stored(key: string, kind: string, rest: object = {}) {
  const [, ...path] = key.split('/');
  const metadata = { name: path.at(-1), ...(path.length > 1 ? { namespace: path[0] } : {}) };
  return { key, atUs: 0, object: { apiVersion: 'v1', kind, metadata, ...rest } };
}

const names = { kind: 'Widget', plural: 'widgets' };
const columns = [{ name: 'Size', type: 'integer', jsonPath: '.spec.size' }];
const listed = listedResources([
  stored('customresourcedefinitions.apiextensions.k8s.io/widgets.example.com', 'CustomResourceDefinition', {
    spec: {
      group: 'example.com',
      names,
      scope: 'Namespaced',
      versions: [{ name: 'v1', served: true, storage: true, additionalPrinterColumns: columns }],
    },
    status: { acceptedNames: names, conditions: [{ type: 'Established', status: 'True' }] },
  }),
]);
const widget = stored('widgets.example.com/default/big', 'Widget', { spec: { size: 7 } });
const web = stored('pods/default/web', 'Pod');
const dns = stored('pods/kube-system/coredns', 'Pod', {
  metadata: { name: 'coredns', namespace: 'kube-system', labels: { 'k8s-app': 'kube-dns' } },
});

describe('the kind picker', () => {
  const search = (text: string, showSystem = false) =>
    searchResources(listed, [web, dns, widget], text, showSystem).map(
      ({ resource, count }) => `${resource.kind} ${count}`,
    );

  it('lists kinds with objects first, and counts system objects only on request', () => {
    expect(search('').slice(0, 3)).toEqual(['Pod 1', 'Widget 1', 'APIService 0']);
    expect(search('', true)[0]).toBe('Pod 2');
  });

  it('finds kinds by short name, and lists each once', () => {
    expect(search('pv')[0]).toBe('PersistentVolume 0');
    expect(search('hpa')).toEqual(['HorizontalPodAutoscaler 0']);
    expect(search('events')).toEqual(['Event 0']);
  });
});

describe('a resource table', () => {
  it('prints the columns of a CustomResourceDefinition', () => {
    const resource = listed.get('widgets.example.com');
    expect(resource && listingOf(printerFor(resource), [widget], 0, {}).text).toBe('NAME   SIZE\nbig    7\n');
  });

  it('shows all namespaces once there are visible objects outside default', () => {
    const dev = stored('pods/dev/api', 'Pod');
    expect(tableScope('pods', [web, dns], null, false)).toMatchObject({ namespace: 'default', shown: [web] });
    expect(tableScope('pods', [web, dev, dns], null, false)).toEqual({
      namespace: '*',
      shown: [web, dev],
      systemCount: 1,
    });
    expect(tableScope('pods', [web, dev, dns], 'kube-system', true).shown).toEqual([dns]);
  });

  it('never folds Nodes', () => {
    const node = stored('nodes/node-1', 'Node');
    expect(tableScope('nodes', [node], null, false).shown).toEqual([node]);
  });

  it('links an Event to a custom resource', () => {
    const involvedObject = {
      apiVersion: 'example.com/v1',
      kind: 'Widget',
      name: 'big',
      namespace: 'default',
    };
    const { object } = stored('events/default/big.1', 'Event', { involvedObject });
    expect(eventSubject(object, listed)).toBe(widget.key);
  });
});
